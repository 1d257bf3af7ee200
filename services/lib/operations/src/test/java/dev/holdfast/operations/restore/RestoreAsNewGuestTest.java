package dev.holdfast.operations.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code backup restore --as}. */
class RestoreAsNewGuestTest {

    private static final Addresses MACHINES = new Addresses(Map.of("a", "10.77.0.11", "b", "10.77.0.12"));
    private static final GuestSpec SHOP = SmallCluster.shop("address: 127.80.100.1");

    @TempDir
    private Path folder;

    @Test
    void theCopyIsAddedOnlyWhenWholeStoppedAtItsOwnAddressAndWithoutBackups() throws Exception {
        SmallCluster cluster = new SmallCluster(folder);
        cluster.declare(SHOP);
        RestoreAsNewGuest beside = new RestoreAsNewGuest(cluster.site(), "old", null, List.of());
        cluster.atChange = () -> {
            throw new CancellationException();
        };
        assertThatThrownBy(() -> beside.run(SmallCluster.backup("first", SHOP), false))
                .isInstanceOf(CancellationException.class);
        assertThat(cluster.state().guests()).containsOnlyKeys("shop");
        cluster.atChange = () -> {};

        beside.run(SmallCluster.backup("first", SHOP), false);
        beside.run(SmallCluster.backup("first", SHOP), false);

        GuestSpec copy = cluster.guest("old").orElseThrow().spec();
        assertThat(cluster.fetches).isEqualTo(2);
        assertThat(copy.requestedState()).isEqualTo(RequestedState.STOPPED);
        assertThat(copy.address()).isEqualTo("127.80.100.2");
        assertThat(copy.backup()).isNull();
        assertThat(copy.nodes().allowed()).containsExactly("a");
        assertThatThrownBy(() -> beside.run(SmallCluster.backup("second", SHOP), false))
                .hasMessageContaining("old already exists");
        cluster.declare(copy.with(GuestSpec::requestedState, RequestedState.STARTED));
        assertThat(cluster.row("old")).hasContent("first");
    }

    @Test
    void aCloudImageIsFetchedAgainBecauseItsDiscHasTheAddressOfTheEarlierAttempt() throws Exception {
        SmallCluster cluster = new SmallCluster(folder);
        GuestSpec image = SmallCluster.spec("name: web\nport: 8080\nprobe: {kind: http}\nmachine: {memory: 1GiB, "
                + "disks: [{file: system.raw}, {file: cloud-init.iso, kind: cdrom, bus: scsi}], "
                + "network: [{forward: {8080: 80}}]}\n");
        Chosen backup = SmallCluster.backup("first", image);
        try (Staging earlier = new Staging(cluster.node, "old")) {
            earlier.stage(RestoreNote.Purpose.COPY, backup, null, _ -> {});
        }

        RestoreResult result = new RestoreAsNewGuest(cluster.site(), "old", null, List.of()).run(backup, false);

        assertThat(cluster.fetches).isOne();
        assertThat(result.notes()).anyMatch(note -> note.contains("cloud-init"));
        assertThat(MachineUser.assigned(cluster.state().guests().get("old").spec()))
                .as("the copy has a user of its own")
                .isPresent();
    }

    @Test
    void whatAnImportBroughtIsNotDeleted() throws Exception {
        SmallCluster cluster = new SmallCluster(folder);
        cluster.node.staged("old").open();

        assertThatThrownBy(() -> new RestoreAsNewGuest(cluster.site(), "old", null, List.of())
                        .run(SmallCluster.backup("first", SHOP), false))
                .hasMessageContaining("'guest import' brought");
    }

    @Test
    void atTheAddressOfItsNodeTheCopyGetsOtherPortsAndMacs() {
        GuestSpec machine = machine("{forward: {8080: 80, 18080: 81}, mac: '52:54:00:3a:91:07'}", "");

        GuestSpec copy =
                new CopySpec(machine, MACHINES, List.of()).named("old", null).spec();

        assertThat(copy.port()).isEqualTo(18_081);
        assertThat(copy.machine().network().getFirst().forward()).isEqualTo(Map.of("18081", 80, "28080", 81));
        assertThat(copy.machine().network()).extracting(MachineNetwork::mac).containsOnlyNulls();
    }

    @Test
    void anAddressThatMovesIsNotTakenOverAndOneThatIsWrittenOutIsNamed() {
        GuestSpec original =
                SmallCluster.shop("address: 10.77.0.50/24\ninterface: eth1\nenvironment: {LISTEN: 10.77.0.50}");

        AdaptedSpec copy = new CopySpec(original, MACHINES, List.of()).named("old", null);

        assertThat(copy.spec().address()).isNull();
        assertThat(copy.spec().network()).isNull();
        assertThat(copy.notes()).anyMatch(note -> note.contains("names 10.77.0.50 of the original"));
        assertThat(new CopySpec(original, MACHINES, List.of())
                        .named("old", "10.77.0.51")
                        .spec()
                        .network())
                .isEqualTo(original.network());
    }

    @Test
    void aMachineOnABridgeNeedsAnAddressOfItsOwn() {
        CopySpec copy = new CopySpec(machine("{bridge: br0}", "address: 10.77.0.50"), MACHINES, List.of());

        assertThatThrownBy(() -> copy.named("old", null)).hasMessageContaining("--address IP");
        assertThatThrownBy(() -> copy.named("old", "10.77.0.50")).hasMessageContaining("belongs to another guest");
        assertThat(copy.named("old", "10.77.0.51").notes())
                .singleElement()
                .asString()
                .contains("fixed inside the machine");
    }

    @Test
    void aMachineOnABridgeWithAnotherProbeNeedsAnAddressEvenIfTheOriginalHasNone() {
        GuestSpec original = machine("{bridge: br0}", "address: 10.77.0.50").with(GuestSpec::address, null);

        assertThatThrownBy(() -> new CopySpec(original, MACHINES, List.of()).named("old", null))
                .hasMessageContaining("--address IP");
    }

    @Test
    void aMachineThatIsAskedThroughItsAgentNeedsNoAddress() {
        GuestSpec addressed = machine("{bridge: br0}", "address: 10.77.0.50");
        GuestSpec original = addressed.toBuilder()
                .set(GuestSpec::machine, addressed.machine().with(MachineSpec::agent, true))
                .set(GuestSpec::probe, ProbeSpec.Agent.builder().build())
                .set(GuestSpec::address, null)
                .build();

        AdaptedSpec copy = new CopySpec(original, MACHINES, List.of()).named("old", null);

        assertThat(copy.spec().address()).isNull();
        assertThat(copy.spec().port()).isEqualTo(original.port());
        assertThat(copy.notes()).singleElement().asString().contains("with a new MAC");
    }

    private static GuestSpec machine(String card, String more) {
        return SmallCluster.spec("name: office\nport: 8080\nprobe: {kind: http}\n"
                + "machine: {memory: 1GiB, disks: [{file: system.raw}], network: [" + card + "]}\n" + more);
    }
}
