package dev.holdfast.operations.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.operations.guest.RemovedGuest;
import dev.holdfast.qemu.command.QemuProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Guests of a cluster that is gone come back in a new one. */
class DisasterRestoreTest {

    private static final Choice.Wish NEWEST = new Choice.Wish(null, null);
    private static final GuestSpec SHOP = SmallCluster.shop("address: 127.81.100.1");

    @TempDir
    private Path folder;

    private SmallCluster cluster;
    /** The present node b has the address of the old one. */
    private final Set<String> answering = new HashSet<>(Set.of("127.80.0.2"));

    @BeforeEach
    void anEmptyCluster() throws IOException {
        cluster = new SmallCluster(folder);
    }

    private DisasterRestores comebacks(boolean confirmed, Map<String, GuestSpec> saved) {
        return new DisasterRestores(
                new DisasterRestore(cluster.site(), "safe", List.of(), place -> answering.contains(place.host())),
                new Told(),
                (guest, wish) ->
                        SmallCluster.backup(wish.id() == null ? "id" + cluster.fetches : wish.id(), saved.get(guest)),
                clusters -> {
                    if (!confirmed) {
                        throw new CancellationException(clusters.toString());
                    }
                });
    }

    @Test
    void aGuestRunsAgainWithoutWhatTheNewClusterLacksAndItsBackupsGoOn() throws Exception {
        GuestSpec saved = SmallCluster.shop("volume: zfs\nnodes: {allowed: [a, x]}\nreplication: {targets: [a, x]}");

        assertThat(comebacks(true, Map.of("shop", saved)).all(List.of("shop"), NEWEST, false))
                .as("" + cluster.said)
                .isEmpty();

        GuestSpec spec = cluster.guest("shop").orElseThrow().spec();
        assertThat(cluster.row("shop")).hasContent("id0");
        assertThat(spec.backup().to()).isEqualTo("safe");
        assertThat(spec.volume()).isEqualTo(VolumeKind.ANY);
        assertThat(spec.nodes().allowed()).isEmpty();
        assertThat(cluster.said.toString()).contains("nodes that this cluster lacks", "volume: zfs");
    }

    @Test
    void nothingIsRestoredWithoutAnAnswerOrWhileAnOldNodeOrGuestAnswers() {
        assertThatThrownBy(() -> comebacks(false, Map.of("shop", SHOP)).one("shop", NEWEST, false))
                .hasMessage("[old]");
        answering.add("127.81.100.1");
        assertThatThrownBy(() -> comebacks(true, Map.of("shop", SHOP)).all(List.of("shop"), NEWEST, false))
                .hasMessageContaining("guest shop answers at 127.81.100.1:5432");
        answering.add("127.81.0.1");
        assertThatThrownBy(() -> comebacks(true, Map.of("shop", SHOP)).one("shop", NEWEST, false))
                .hasMessageContaining("old node a answers")
                .hasMessageNotContaining("old node b");
        assertThat(cluster.fetches).isZero();
    }

    @Test
    void anOldNodeThatWakesDuringTheRestoreKeepsTheGuestFromStarting() {
        cluster.atChange = () -> answering.add("127.81.0.1");

        assertThatThrownBy(() -> comebacks(true, Map.of("shop", SHOP)).one("shop", NEWEST, false))
                .hasMessageContaining("is not gone");
        assertThat(cluster.state().guests()).isEmpty();
    }

    @Test
    void aCutAfterTheFirstStartGoesOnAndDoesNotTakeTheGuestForItsOldSelf() throws Exception {
        AtomicInteger left = new AtomicInteger(3);
        cluster.atChange = () -> {
            if (left.decrementAndGet() == 0) {
                throw new CancellationException();
            }
        };
        assertThatThrownBy(() -> comebacks(true, Map.of("shop", SHOP)).one("shop", NEWEST, false))
                .isInstanceOf(CancellationException.class);
        answering.add("127.81.100.1");

        comebacks(false, Map.of("shop", SHOP)).one("shop", NEWEST, false);

        assertThat(cluster.fetches).isOne();
        assertThat(cluster.guest("shop").orElseThrow().spec().nodes().allowed()).isEmpty();
        assertThatThrownBy(() -> comebacks(true, Map.of("shop", SHOP)).one("shop", NEWEST, false))
                .hasMessageContaining("shop exists");
    }

    @Test
    void aMissingPasswordFileIsNamedAndHoldsUpNoOtherGuest() throws Exception {
        GuestSpec lab = SmallCluster.spec(
                "name: lab\ncommand: [/bin/lab]\nport: 80\nprobe: {kind: tcp}\nenvironment: {P: 'secret-file:" + folder
                        + "/none'}");

        List<String> failed =
                comebacks(true, Map.of("shop", SHOP, "lab", lab)).all(List.of("lab", "shop"), NEWEST, false);

        assertThat(failed).containsExactly("lab");
        assertThat(cluster.said.toString()).contains("lab reads passwords from " + folder + "/none", "lab FAILED");
        assertThat(cluster.state().guests()).containsOnlyKeys("shop");
    }

    @Test
    void theNewerReplicasOfARemovedGuestAndItsVolumeAreNamed() throws Exception {
        Incarnation life = new Incarnation(1, 1);
        Snapshot newest = new Snapshot("s", 4, 9, Duration.ZERO, "c", life);
        EarlierData left = new EarlierData("c", life, 4, null, List.of("c"), Map.of("a", newest, "b", newest), null);
        cluster.removed.put("shop", new RemovedGuest("shop", left, true));

        comebacks(true, Map.of("shop", SHOP)).one("shop", NEWEST, true);

        assertThat(cluster.said.toString())
                .contains(
                        "left replicas on a, b",
                        "newer than this backup",
                        "kept as branches",
                        "move the volume away on c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            memory: 64MiB, network: [{bridge: hf-none}] | has no bridge 'hf-none'
            memory: 64MiB, type: pc-q35-99.0            | does not know pc-q35-99.0
            memory: 64MiB, cpu: Westmare                | cannot give Westmare
            memory: 15TiB                               | the machine needs 15TiB
            """)
    void aMachineThatCouldNotStartIsRefusedBeforeAnythingIsFetched(String fields, String lack) {
        assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        GuestSpec machine = SmallCluster.spec(
                "{name: vm, port: 80, probe: {kind: http}, machine: {%s, accelerator: emulated, disks: [{file: a.raw}]}}"
                        .formatted(fields));

        for (boolean check : List.of(true, false)) {
            assertThatThrownBy(() -> comebacks(true, Map.of("vm", machine)).one("vm", NEWEST, check))
                    .hasMessageContainingAll("vm could not start on node a", lack, "--set");
        }
        assertThat(cluster.fetches).isZero();
    }

    @Test
    void aCheckChangesNothingAndAsksNothing() throws Exception {
        comebacks(false, Map.of("shop", SHOP)).one("shop", NEWEST, true);

        assertThat(cluster.said.toString()).contains("shop would start on a");
        assertThat(cluster.fetches).isZero();
    }

    @Test
    void aPlaceAnswersWhileItTakesConnections() throws IOException {
        OldCluster.Place place;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            place = new OldCluster.Place("guest", server.getInetAddress().getHostAddress(), server.getLocalPort());
            assertThat(OldCluster.connects(place)).isTrue();
        }
        assertThat(OldCluster.connects(place)).isFalse();
    }

    /** Keeps the results with what else was said. */
    private final class Told implements DisasterRestores.Results {
        @Override
        public void restored(RestoreResult result) {
            result.notes().forEach(cluster::say);
            cluster.say(result.sentence());
        }

        @Override
        public void exists(String guest) {
            cluster.say(guest + " exists");
        }

        @Override
        public void failed(String guest, String reason) {
            cluster.say(guest + " FAILED: " + reason);
        }
    }
}
