package dev.holdfast.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.operations.doctor.Check;
import dev.holdfast.operations.doctor.InstalledChecks;
import dev.holdfast.operations.doctor.Verdict;
import dev.holdfast.view.read.Notice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class NotesTest {

    @Test
    void onlyAClusterOfMachinesWithoutAccessControlIsCalledOpen() {
        Addresses addresses = new Addresses(Map.of("a", "127.99.99.1", "b", "127.99.99.2", "c", "127.99.99.3"));
        ClusterConfig open = new ClusterConfig(
                "clinic", Uuid.randomUuid().toString(), addresses, List.of("a", "b", "c"), "fast", Optional.empty(), Optional.empty());

        assertThat(Notice.ofAccess(open).orElseThrow().sentence())
                .contains("open to everyone who reaches port 19092", "holdfast security enable");
        assertThat(Notice.ofAccess(open.secured(true))).isEmpty();
    }

    @Test
    void aGuestThatCanReadTheKeysIsNamedAndWakesNobody() {
        List<Check> checks = InstalledChecks.of(Map.of("a", "keys\tdb\t\treadable\n"), false);

        assertThat(checks).extracting(Check::verdict).containsExactly(Verdict.OK);
        assertThat(String.join("\n", CheckText.lines(checks, 0))).startsWith("NOTE  keys db: ").contains("guest set db user=NAME");
    }
}
