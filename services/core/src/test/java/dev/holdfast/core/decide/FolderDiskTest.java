package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.FillingDisk;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.core.node.RoomUse;
import dev.holdfast.core.node.RoomUse.Kind;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The file systems of a node: what they mean for guests, and what people are told. The alerts' texts are stored. */
class FolderDiskTest {

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final String VOLUMES = "/srv/volumes";
    private static final PoolHealth WELL =
            new PoolHealth(VOLUMES, PoolState.ONLINE, 30 * GIB, 3 * GIB, 0, null, "", List.of());
    private static final PoolHealth FAILED =
            new PoolHealth(VOLUMES, PoolState.FAULTED, 0, 0, 0, null, "Input/output error", List.of());
    private static final List<RoomUse> USES =
            List.of(new RoomUse(Kind.BRANCHES, 12 * GIB), new RoomUse(Kind.WRITE_LOGS, 1536 * MIB));

    private final Cluster cluster = Cluster.withDbOnA();

    @BeforeEach
    void newestRules() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
    }

    @Test
    void aLargeDiskAtNinetySixPercentKeepsItsGuestsAndTakesAFailover() {
        Stream.of("a", "b", "c").forEach(node -> diskIs(node, filling(10_000 * GIB, 400 * GIB)));
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(cluster.orders.open()).isEmpty();

        cluster.crashUntilFenced("a");
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("b");
    }

    @Test
    void aFolderIsFullOnlyWhenRoomRunsOutAndUntilAReplicaFitsAgain() {
        List<PoolStanding> standings = Stream.of(900, 256, 255, 639, 640, 300)
                .map(free -> {
                    diskIs("b", filling(30 * GIB, free * MIB));
                    return cluster.node("b").poolStanding();
                })
                .toList();

        assertThat(standings).hasToString("[WARNS, WARNS, FULL, FULL, WARNS, WARNS]");
    }

    @Test
    void aSmallDiskIsNotFullForBeingSmall() {
        diskIs("b", filling(300 * MIB, 50 * MIB));

        assertThat(cluster.node("b").takesGuests()).isTrue();
    }

    @Test
    void aGuestLeavesAFailedDiskForANodeWhoseDiskWorks() {
        diskIs("b", FAILED);
        diskIs("a", FAILED);
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("c");
        assertThat(health().headline()).contains("Node a: its disk /srv/volumes has failed: Input/output error");
        assertThat(health().findings()).extracting(Finding::advice).noneMatch(advice -> advice.contains("zpool"));
    }

    @Test
    void whatAHeartbeatSaidOfAFolderHoldsUntilAnotherSaysSomethingElse() {
        diskIs("b", FAILED);
        cluster.mark();
        cluster.machine("b").pool = null;

        while (cluster.machine("b").seq <= 2 * NodeState.BEATS_UNTIL_LOOKED) {
            cluster.beatsFor(Duration.ofSeconds(1));
        }

        assertThat(cluster.events(NodeEvent.PoolChanged.class)).isEmpty();
        assertThat(cluster.node("b").takesGuests()).isFalse();
    }

    @Test
    void theFindingHasTheNewestFiguresWithWhatTakesTheRoomAndHowToFreeIt() {
        diskIs("b", WELL);
        assertThat(health().isWell()).isTrue();

        diskIs("b", filling(30 * GIB, 6 * GIB));
        diskIs("b", filling(30 * GIB, 900 * MIB));

        assertThat(health().findings())
                .extracting(Finding::fails, Finding::says, Finding::advice)
                .containsExactly(tuple(
                        false,
                        "Node b: its disk /srv/volumes needs a look: 97 % used, 900 MiB free; "
                                + "branches take 12 GiB, write logs take 1.5 GiB",
                        "list branches with 'replicas --divergent', and delete one with 'replicas drop GUEST b NAME'; "
                                + "trim a write log with 'replicate now GUEST'"));
    }

    @Test
    void aFillingDiskIsToldOnceAndAgainWhenItFails() {
        AlertedCluster world = new AlertedCluster(cluster);
        cluster.machine("c").pool = filling(30 * GIB, 6 * GIB);
        world.passes(65);
        cluster.machine("c").pool = filling(30 * GIB, 5 * GIB);
        world.passes(65);
        cluster.machine("c").pool = FAILED;
        world.passes(10);

        assertThat(world.subjects()).containsExactly("Trouble with a disk of node c", "Trouble with a disk of node c");
        assertThat(world.messages().getFirst().body()).startsWith("""
                Warning: node c: its disk /srv/volumes needs a look: 80 % used, 6.0 GiB free.
                On c, branches take 12 GiB: list branches with 'replicas --divergent', and delete one with \
                'replicas drop GUEST c NAME'.
                On c, write logs take 1.5 GiB: trim a write log with 'replicate now GUEST'.
                """);
        assertThat(world.messages().getLast().body())
                .startsWith("Node c: its disk /srv/volumes has failed: Input/output error.");
    }

    @Test
    void aDamagedVolumeIsToldThoughItsDiskHasWarnedBefore() {
        AlertedCluster world = new AlertedCluster(cluster);
        cluster.machine("a").pool = filling(30 * GIB, 6 * GIB);
        world.passes(65);

        long epoch = cluster.db().lastWriter().epoch();
        cluster.report(new GuestReport.VolumeChecked(
                "db", epoch, "a", cluster.machine("a").incarnation, Duration.ZERO, "it is gone"));
        world.passes(10);

        assertThat(world.messages()).hasSize(2);
        assertThat(world.messages().getLast().body().lines().findFirst().orElseThrow())
                .contains("it is gone");
    }

    @Test
    void aZfsPoolWarnsOfItsTrend() {
        AlertedCluster world = new AlertedCluster(cluster);
        cluster.machine("c").pool = new PoolHealth("tank", PoolState.ONLINE, 100 * GIB, 50 * GIB, 0, null, "")
                .withFilling(List.of(new FillingDisk("tank", 100 * GIB, 50 * GIB, 5, USES)));
        world.passes(65);

        assertThat(world.subjects()).containsExactly("Trouble with the pool of node c");
        assertThat(world.messages().getFirst().body())
                .startsWith(
                        "Warning: node c: its pool tank needs a look: 50 % used, 50 GiB free, full in 5 days at this rate.")
                .contains("branches take 12 GiB");
    }

    @Test
    void theDiskOfTheLogIsToldAndMovesNoGuest() {
        AlertedCluster world = new AlertedCluster(cluster);
        List<RoomUse> journal = List.of(new RoomUse(Kind.JOURNAL, 20 * GIB));
        cluster.machine("a").pool = WELL.withFilling(List.of(new FillingDisk("/log", 30 * GIB, 27 * GIB, 0, journal)));
        world.passes(65);
        assertThat(health().headline())
                .isEqualTo(
                        "NOT WELL: Node a: its disk /log needs a look: 90 % used, 3.0 GiB free; the journal takes 20 GiB.");

        cluster.machine("a").pool =
                WELL.withFilling(List.of(new FillingDisk("/log", 30 * GIB, 30 * GIB - 100 * MIB, 0, journal)));
        world.passes(10);

        assertThat(world.messages())
                .extracting(message -> message.body().lines().findFirst().orElseThrow())
                .containsExactly(
                        "Warning: node a: its disk /log needs a look: 90 % used, 3.0 GiB free.",
                        "Node a: its disk /log is full, which stops the node: 99 % used, 100 MiB free.");
        assertThat(cluster.node("a").takesGuests()).isTrue();
    }

    private ClusterHealth health() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO));
    }

    private void diskIs(String node, PoolHealth health) {
        cluster.machine(node).pool = health;
        cluster.beat(node);
    }

    private static PoolHealth filling(long size, long free) {
        return new PoolHealth(VOLUMES, PoolState.ONLINE, size, size - free, 0, null, "")
                .withFilling(List.of(new FillingDisk(VOLUMES, size, size - free, 0, USES)));
    }
}
