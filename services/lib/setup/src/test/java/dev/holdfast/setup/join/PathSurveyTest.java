package dev.holdfast.setup.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.setup.join.PathSurvey.Host;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PathSurveyTest {
    private final PathSurvey survey = new PathSurvey();

    @Test
    void aNetworkOfAllNodesIsNamedOnce() {
        survey.compare(host("a", 1, "10.88.0.1/24"), host("b", 2, "10.88.0.2/24"));
        survey.compare(host("a", 1, "10.88.0.1/24"), host("c", 3, "10.88.0.3/24"));

        assertThat(survey.lines("the nodes")).containsExactly("Second path between the nodes: 10.88.0.0/24.");
    }

    @Test
    void aPairWithoutACableIsNamed() {
        survey.compare(host("a", 1, "10.99.1.1/30"), host("b", 2, "10.99.1.2/30"));
        survey.compare(host("a", 1, "10.99.1.1/30"), host("c", 3));

        assertThat(survey.lines("the nodes"))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("Second path between a and b: 10.99.1.0/30."),
                        line -> assertThat(line)
                                .startsWith("There is only one path between a and c. Guests stop if it fails"));
    }

    @Test
    void aNetworkThatIsClosedOneWayIsNoPath() {
        Host b = new Host(
                "b", "10.77.0.2", new HostNetworks(List.of("10.88.0.2/24")), address -> !address.equals("10.88.0.1"));
        survey.compare(host("a", 1, "10.88.0.1/24"), b);

        assertThat(survey.lines("the nodes"))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains(
                                        "UDP port 19088 does not answer on a (10.88.0.1).",
                                        "udp dport",
                                        "ufw allow 19088/udp"),
                        line -> assertThat(line).startsWith("There is only one path between the nodes."));
    }

    @Test
    void theGuardsPortAnswersOnlyWhereAndWhileItIsHeld() throws IOException {
        int port;
        try (DatagramSocket stranger = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = stranger.getLocalPort();
            assertThatThrownBy(() -> new GuardPortCheck(stranger.getLocalPort()).listen("127.0.0.1"))
                    .hasMessageContaining("UDP port " + port + " is taken");
        }
        try (GuardPortCheck check = new GuardPortCheck(port)) {
            check.listen("127.0.0.1");

            assertThat(check.answers("127.0.0.1")).isTrue();
        }
        assertThat(new GuardPortCheck(port).answers("127.0.0.1")).isFalse();
    }

    @Test
    void aMachineOfAnOlderReleaseNamesNoNetworks() {
        Member old = new Member(
                "b", "10.77.0.2", (_, _) -> Map.of("time", Instant.now().toString()));

        assertThat(old.check(Optional.empty(), false, List.of(), 0)).isEmpty();
    }

    private static Host host(String node, int number, String... networks) {
        return new Host(node, "10.77.0." + number, new HostNetworks(List.of(networks)), _ -> true);
    }
}
