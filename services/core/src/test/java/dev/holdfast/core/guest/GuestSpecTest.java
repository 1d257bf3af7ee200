package dev.holdfast.core.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GuestSpecTest {

    private static final ProbeSpec TCP = ProbeSpec.Tcp.DEFAULT;

    @Test
    void aSpecWithDefaultsIsAccepted() {
        GuestSpec spec = spec("shop-db", List.of("${java}", "-version"), Map.of("B", "2", "A", "${node}"), null, 9092);

        assertThat(spec.environment().keySet()).containsExactly("A", "B");
        assertThat(spec.nodes().allows("anything")).isTrue();
    }

    @Test
    void everyBrokenRuleIsNamedWithFieldValueAndRule() {
        InvalidGuestSpec refused = catchThrowableOfType(InvalidGuestSpec.class,
                () -> spec("Shop_DB", List.of(), Map.of("1X", "v", "HOLDFAST_NODE", "b"), "localhost", 0));

        assertThat(refused.violations()).extracting(Violation::field).contains(
                "name", "command", "environment.1X", "environment.HOLDFAST_NODE", "address", "port");
        assertThat(refused).hasMessageContaining("port '0' must be 1 to 65535");
    }

    @Test
    void onlyOneIpv4AddressIsAnAddress() {
        Stream.of("127.77.100.1", "10.0.0.1", "255.255.255.255").forEach(good ->
                assertThat(spec("g", List.of("x"), Map.of(), good, 1).address()).isEqualTo(good));
        Stream.of("", "1.2.3", "1.2.3.4.5", "1.2.3.", "256.1.1.1", "01.2.3.4", "::1", "0.0.0.0", "a.b.c.d", "1.2.3.4 ")
                .forEach(bad -> assertThatThrownBy(() -> spec("g", List.of("x"), Map.of(), bad, 1))
                        .isInstanceOf(InvalidGuestSpec.class).hasMessageContaining("address"));
    }

    @Test
    void anAddressThatIsAddedToAnInterfaceIsOneThatAMachineCanHave() {
        GuestNetwork network = GuestNetwork.builder()
                .set(GuestNetwork::interfaceName, "eth1")
                .set(GuestNetwork::prefix, 24)
                .build();
        GuestSpec moves = spec("g", List.of("x"), Map.of(), "10.77.0.50", 1).with(GuestSpec::network, network);

        assertThat(moves.network()).isEqualTo(network);
        assertThat(moves.with(GuestSpec::requestedState, RequestedState.STOPPED).with(GuestSpec::drill, DrillPolicy.PULL).network()).isEqualTo(network);
        for (String bad : List.of("127.0.0.1", "239.1.1.1", "10.77.0.0", "10.77.0.255")) {
            assertThatThrownBy(() -> moves.with(GuestSpec::address, bad)).isInstanceOf(InvalidGuestSpec.class)
                    .hasMessageContaining("address '" + bad);
        }
        assertThatThrownBy(() -> moves.with(GuestSpec::address, null)).hasMessageContaining("address must be given with an interface");
        assertThatThrownBy(() -> GuestNetwork.builder().set(GuestNetwork::interfaceName, "a name").build())
                .hasMessageContaining("interface 'a name' must name a network interface")
                .hasMessageContaining("address '/0' must end in the length of its network");
    }

    @Test
    void anUnknownPlaceholderIsRefusedWhenTheSpecIsMade() {
        assertThatThrownBy(() -> spec("g", List.of("run", "--dir=${volumes}"), Map.of("D", "${node"), null, 1))
                .hasMessageContaining("command[1] '--dir=${volumes}' uses the unknown placeholder ${volumes}")
                .hasMessageContaining("environment.D '${node' opens a placeholder");
    }

    @Test
    void aSpecTooLargeForOneRecordIsRefused() {
        assertThatThrownBy(() -> spec("g", List.of("x", "y".repeat(9_000), "z".repeat(9_000)), Map.of(), null, 1))
                .hasMessageContaining("at most 16384 characters together");
    }

    @Test
    void durationsOutsideTheirRangeAreRefusedInTheirOwnUnit() {
        assertThatThrownBy(() -> ReplicationPolicy.builder()
                .set(ReplicationPolicy::interval, Duration.ofMillis(999))
                .set(ReplicationPolicy::maxPause, Duration.ofSeconds(3))
                .set(ReplicationPolicy::keep, 0)
                .set(ReplicationPolicy::keepTargets, 0)
                .build())
                .hasMessage("interval '999 ms' must be 1 s to 24 h; maxPause '3 s' must be 10 ms to 2 s; "
                        + "keep '0' must be 1 to 100; keepTargets '0' must be 1 to 100");
    }

    @Test
    void aPreferredNodeMustBeAllowed() {
        assertThatThrownBy(() -> NodeRules.builder()
                .set(NodeRules::allowed, List.of("a", "b"))
                .set(NodeRules::preferred, List.of("c"))
                .build())
                .hasMessageContaining("preferred 'c' must also be in allowed [a, b]");
        assertThat(NodeRules.builder()
                .set(NodeRules::allowed, List.of("a"))
                .set(NodeRules::preferred, List.of("a"))
                .build().allows("b")).isFalse();
    }

    @Test
    void theBackOffMayNotBeginAboveItsLimit() {
        assertThatThrownBy(() -> RestartPolicy.builder()
                .set(RestartPolicy::maxRestarts, 1)
                .set(RestartPolicy::window, Duration.ofMinutes(1))
                .set(RestartPolicy::backOff, Duration.ofSeconds(5))
                .set(RestartPolicy::maxBackOff, Duration.ofSeconds(4))
                .build()).hasMessageContaining("maxBackOff '4 s' must be 5 s to 1 h");
    }

    @Test
    void aPasswordIsNotPrinted() {
        assertThat(ProbeSpec.Sql.builder()
                .set(ProbeSpec.Sql::url, "jdbc:hsqldb:mem:x")
                .set(ProbeSpec.Sql::user, "sa")
                .set(ProbeSpec.Sql::password, "secret")
                .set(ProbeSpec.Sql::query, "SELECT 1")
                .build().toString())
                .doesNotContain("secret");
    }

    private static GuestSpec spec(String name, List<String> command, Map<String, String> environment, String address,
                                  int port) {
        return GuestSpec.builder()
                .set(GuestSpec::name, name)
                .set(GuestSpec::command, command)
                .set(GuestSpec::environment, environment)
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::address, address)
                .set(GuestSpec::port, port)
                .set(GuestSpec::probe, TCP)
                .build();
    }
}
