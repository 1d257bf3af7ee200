package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.agent.AddressConflict;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestNetwork;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What cables, interfaces and addresses of nodes mean for a guest with an address of its own. */
class GuestLinksTest {

    private static final String ADDRESS = "10.88.0.50";
    private static final GuestSpec DB = Guests.db().with(GuestSpec::address, ADDRESS).with(GuestSpec::network, GuestNetwork.builder()
            .set(GuestNetwork::interfaceName, "eth1")
            .set(GuestNetwork::prefix, 24)
            .build());

    private final Cluster cluster = Cluster.ofThree();

    @BeforeEach
    void runOnA() {
        link(Carrier.UP, "a", "b", "c");
        cluster.declare(DB);
        cluster.orders.carryOutAll();
        cluster.replicated("db", "b", "c");
        cluster.mark();
    }

    @Test
    void aGuestLeavesAnInterfaceThatIsDownWithoutLossForANodeThatHasALink() {
        link(Carrier.DOWN, "b", "a");
        cluster.orders.carryOutAll();

        String reason = cluster.last(GuestEvent.StopGuest.class).reason();
        assertThat(Move.plannedTarget(reason)).contains("c");
        assertThat(Move.cause(reason)).contains("a has no carrier on eth1");
        assertThat(cluster.startedOn()).isEqualTo("c");
        assertThat(cluster.last(GuestEvent.GuestRecovered.class).dataLoss()).isZero();
        assertThat(headline()).contains("Guest db cannot run on a: a has no carrier on eth1");
    }

    @Test
    void aSwitchThatRestartsMovesNothing() {
        link(Carrier.DROPPED, "a", "b", "c");
        link(Carrier.DOWN, "a", "b", "c");
        assertThat(headline()).contains("Guest db is cut off from its clients: a has no carrier on eth1");
        link(Carrier.RETURNED, "b", "c");
        cluster.beatsFor(Duration.ofSeconds(5));
        link(Carrier.RETURNED, "a");

        assertThat(cluster.events()).isEmpty();
        assertThat(headline()).startsWith("All is well");
    }

    @Test
    void aGuestThatStayedLeavesOnceAnotherLinkIsSteady() {
        link(Carrier.DOWN, "b", "c", "a");
        link(Carrier.UP, "c");
        cluster.beat("a");
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("c");
    }

    @Test
    void heartbeatsThatWaitedBehindTheSameCableMoveNothing() {
        cluster.beatUnread("a");
        link(Carrier.DOWN, "a");
        link(Carrier.RETURNED, "a");

        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void aFailoverWaitsForALinkAndSaysSo() {
        link(Carrier.DOWN, "b", "c");
        cluster.crashUntilFenced("a");
        assertThat(cluster.db().waiting().reason()).endsWith("has a link to the guest's network");

        link(Carrier.RETURNED, "c");
        cluster.orders.carryOutAll();
        assertThat(cluster.startedOn()).isEqualTo("c");
    }

    @Test
    void aFailoverWaitsForTheNewestReplicaOnlyWhileLinksAreChanging() {
        cluster.replicated("db", "c");
        link(Carrier.DROPPED, "c");
        cluster.crashUntilFenced("a");
        link(Carrier.RETURNED, "b");
        link(Carrier.DOWN, "c");
        assertThat(cluster.db().waiting().reason()).startsWith("c holds a newer replica than b");

        link(Carrier.UP, "b");
        assertThat(cluster.last(GuestEvent.PromoteReplica.class).node()).isEqualTo("b");
    }

    @Test
    void noStartIsTriedWhereTheInterfaceIsMissing() {
        cluster.declare(Guests.named("web").with(GuestSpec::address, "10.88.0.51").with(GuestSpec::network, GuestNetwork.builder()
                .set(GuestNetwork::interfaceName, "eth2")
                .set(GuestNetwork::prefix, 24)
                .build()));

        assertThat(cluster.events(GuestEvent.StartGuest.class)).isEmpty();
        assertThat(cluster.guest("web").waiting().refused())
                .containsExactly("a has no interface eth2", "b has no interface eth2", "c has no interface eth2");
    }

    @Test
    void anAddressOutsideTheNetworkOfItsInterfaceIsDoubted() {
        assertThat(GuestLinks.doubt(DB, cluster.node("a"))).isEmpty();
        assertThat(GuestLinks.doubt(DB.with(GuestSpec::address, "10.88.1.50"), cluster.node("a")))
                .contains("10.88.1.50 is outside the network of eth1 on a (10.88.0.10/24)");
    }

    @Test
    void anAddressIsRefusedIfAStrangerOrANodeOwnsItButNotIfItsFormerNodeStillAnswers() {
        cluster.crashUntilFenced("a");
        Collection<NodeState> nodes = cluster.state().nodes().values();

        assertThat(AddressConflict.of(ADDRESS, List.of(hardware("a")), nodes)).isEmpty();
        assertThat(AddressConflict.of(ADDRESS, List.of(hardware("a"), hardware("f")), nodes).orElseThrow()).contains(hardware("f"));
        assertThat(AddressConflict.of("10.88.0.11", List.of(hardware("b")), nodes).orElseThrow()).contains("node b");
        assertThat(AddressConflict.of(ADDRESS, List.of(hardware("a")), List.of(NodeState.absent("a"), cluster.node("b")))).isEmpty();
    }

    @Test
    void aCarrierCountsAsDownOrUpOnlyAfterItHasLasted() {
        assertThat(Carrier.UP.next(false, Duration.ofDays(1), Carrier.BRIDGE_DOWN_AFTER)).isEqualTo(Carrier.DROPPED);
        assertThat(Carrier.DROPPED.next(false, Duration.ofMillis(1_199), Carrier.BRIDGE_DOWN_AFTER)).isEqualTo(Carrier.DROPPED);
        assertThat(Carrier.DROPPED.next(false, Duration.ofMillis(1_200), Carrier.BRIDGE_DOWN_AFTER)).isEqualTo(Carrier.DOWN);
        assertThat(Carrier.DOWN.next(true, Duration.ofDays(1), Carrier.BRIDGE_DOWN_AFTER)).isEqualTo(Carrier.RETURNED);
        assertThat(Carrier.RETURNED.next(true, Duration.ofSeconds(9), Carrier.BRIDGE_DOWN_AFTER)).isEqualTo(Carrier.RETURNED);
        assertThat(Carrier.RETURNED.next(true, Duration.ofSeconds(10), Carrier.BRIDGE_DOWN_AFTER)).isEqualTo(Carrier.UP);
    }

    private void link(Carrier carrier, String... nodes) {
        for (String node : nodes) {
            cluster.machine(node).host = new MachineHost(null, false, 1, List.of(), List.of(
                    new HostInterface(List.of("eth1"), hardware(node), carrier, List.of("10.88.0." + Integer.parseInt(node, 16) + "/24"))));
            cluster.beat(node);
        }
    }

    private static String hardware(String node) {
        return "02:00:00:00:00:0" + node;
    }

    private String headline() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO)).headline();
    }
}
