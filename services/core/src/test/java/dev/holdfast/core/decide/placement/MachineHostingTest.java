package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.state.GuestPhase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A virtual machine goes only where it can run. */
class MachineHostingTest {

    private static final long GIB = 1L << 30;
    private static final MachineHost ABLE = new MachineHost("7.2", true, 16 * GIB, List.of("br0"));

    private final Cluster cluster = Cluster.ofThree();

    @Test
    void aMachineIsPromotedWhereItsNodeHasAllThatItNeeds() {
        has("a", ABLE);
        has("b", new MachineHost("7.2", false, 16 * GIB, List.of("br0")));
        has("c", ABLE);
        cluster.declare(machine("shop", 4));
        cluster.orders.carryOutAll();
        cluster.replicated("shop", "b", "c");

        cluster.crashUntilFenced("a");

        assertThat(cluster.last(GuestEvent.PromoteReplica.class).node()).isEqualTo("c");
    }

    @Test
    void whatANodeLacksIsSaidOfEach() {
        has("a", new MachineHost(null, true, 16 * GIB, List.of("br0")));
        has("b", new MachineHost("5.2", true, 16 * GIB, List.of("br0")));
        has("c", new MachineHost("8.0", true, 16 * GIB, List.of()));

        cluster.declare(machine("shop", 4));

        assertThat(cluster.events(GuestEvent.StartGuest.class)).isEmpty();
        assertThat(cluster.last(GuestEvent.GuestWaiting.class).refused()).containsExactly(
                "a has no QEMU", "b has QEMU 5.2, which does not know pc-q35-7.2", "c has no bridge br0");
    }

    @Test
    void machinesShareTheMemoryOfTheirNode() {
        has("a", ABLE);
        has("b", new MachineHost("7.2", true, 2 * GIB, List.of("br0")));
        has("c", new MachineHost("7.2", true, 2 * GIB, List.of("br0")));

        cluster.declare(machine("one", 12));
        cluster.orders.carryOutAll();
        cluster.declare(machine("two", 8));

        assertThat(cluster.events(GuestEvent.StartGuest.class)).extracting(GuestEvent.StartGuest::guest).containsExactly("one");
        assertThat(cluster.last(GuestEvent.GuestWaiting.class).refused()).contains(
                "a has 16GiB of memory, machines take 12GiB of it, and this one needs 8GiB");
    }

    @Test
    void machinesDoNotGetWhatTheirHostKeepsBack() {
        has("a", new MachineHost("7.2", true, 16 * GIB, List.of("br0"), List.of(), MachineHost.reserveOf(16 * GIB, false)));
        has("b", new MachineHost(null, true, 16 * GIB, List.of("br0")));
        has("c", new MachineHost(null, true, 16 * GIB, List.of("br0")));
        cluster.declare(machine("one", 8));
        cluster.orders.carryOutAll();

        cluster.declare(machine("two", 7));

        assertThat(cluster.events(GuestEvent.StartGuest.class)).extracting(GuestEvent.StartGuest::guest).containsExactly("one");
        assertThat(cluster.last(GuestEvent.GuestWaiting.class).refused()).contains(
                "a has 14080MiB of memory for machines, and keeps 2304MiB for itself; machines take 8GiB, and this one needs 7GiB");
    }

    @Test
    void aDrainWithRoomForOneOfTwoMachinesLeavesTheOtherRunning() {
        drainTwoMachines(1);

        assertThat(cluster.events(GuestEvent.StopGuest.class)).extracting(GuestEvent.StopGuest::guest).containsExactly("one");
        assertThat(cluster.state().guests().get("two").phase()).isInstanceOf(GuestPhase.Running.class);
        assertThat(cluster.last(GuestEvent.GuestWaiting.class).reason()).contains("no node can take");
    }

    @Test
    void aDrainWithRoomForOneMachineOnEachNodeMovesBoth() {
        drainTwoMachines(5);

        assertThat(cluster.state().guestsOn("a")).isEmpty();
        assertThat(cluster.state().guestsOn("b")).hasSize(1);
        assertThat(cluster.state().guestsOn("c")).hasSize(1);
    }

    private void drainTwoMachines(int gibibytesOfC) {
        has("a", ABLE);
        has("b", new MachineHost("7.2", true, GIB, List.of("br0")));
        has("c", new MachineHost("7.2", true, GIB, List.of("br0")));
        for (String name : List.of("one", "two")) {
            cluster.declare(machine(name, 4));
            cluster.orders.carryOutAll();
            cluster.replicated(name, "b", "c");
        }
        has("b", new MachineHost("7.2", true, 5 * GIB, List.of("br0")));
        has("c", new MachineHost("7.2", true, gibibytesOfC * GIB, List.of("br0")));
        NodeReports.ready(cluster);
        cluster.ask("drain", new OperatorCommand.DrainNode("a"));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Cluster.TIMING.beat());
        cluster.orders.carryOutAll();
    }

    @Test
    void aNodeOfWhichNothingIsKnownMayTry() {
        cluster.declare(machine("shop", 4));

        assertThat(cluster.startedOn()).isEqualTo("a");
    }

    private void has(String node, MachineHost host) {
        cluster.machine(node).host = host;
        cluster.beat(node);
    }

    private static GuestSpec machine(String name, int gibibytes) {
        return Guests.named(name).toBuilder()
                .set(GuestSpec::command, List.of())
                .set(GuestSpec::machine, MachineSpec.builder()
                        .set(MachineSpec::memoryBytes, gibibytes * GIB)
                        .set(MachineSpec::cpus, 2)
                        .set(MachineSpec::type, "pc-q35-7.2")
                        .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, "system.raw").build()))
                        .set(MachineSpec::network, List.of(MachineNetwork.builder().set(MachineNetwork::bridge, "br0").build()))
                        .build())
                .build();
    }
}
