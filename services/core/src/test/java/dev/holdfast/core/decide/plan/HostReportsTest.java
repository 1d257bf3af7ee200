package dev.holdfast.core.decide.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostReportsTest {

    private final Cluster cluster = Cluster.withDbOnA();

    @Test
    void aGuestHasTheAddressesThatItsOwnNodeNamedLast() {
        name("a", Map.of("db", List.of("10.0.0.23", "<script>", "2001:db8::7")));
        name("b", Map.of("db", List.of("10.9.9.9")));
        assertThat(addresses()).containsExactly("10.0.0.23", "2001:db8::7");

        name("a", Map.of());
        assertThat(addresses()).isEmpty();
    }

    private void name(String node, Map<String, List<String>> addresses) {
        HostFacts facts = new HostFacts(new Usage(1000, 1L << 30), false, false, List.of(), UpsStatus.ONLINE, null);
        cluster.report(
                new HostReport(node, cluster.machine(node).incarnation, facts, null, Map.of(), 0, null, addresses));
    }

    private List<String> addresses() {
        return cluster.state().guests().get("db").plan().addresses();
    }
}
