package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.TransferUnderWay;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Observation;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.overview.BranchLines;
import dev.holdfast.view.overview.ClusterLines;
import dev.holdfast.view.overview.CopyLine;
import dev.holdfast.view.overview.CopyLines;
import dev.holdfast.view.overview.DiskReadings;
import dev.holdfast.view.overview.GuestLines;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.overview.ScrubLines;
import dev.holdfast.view.overview.TransfersUnderWay;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.Notice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The copies of a guest as a person and a program see them. All times are the owner's. */
class ReplicaLinesTest {

    private static final Incarnation LIFE = new Incarnation(1, 1);
    private static final Duration NOW = Duration.ofSeconds(1000);
    private static final ClusterSettings SETTINGS = new ClusterSettings(
            1, "cluster", "topic", List.of("a", "b", "c"), Timing.DEFAULT, Duration.ofSeconds(180), 3, "jo", "");

    @Test
    void aNodeThatIsNoTargetHasNoLineAndItsReplicaDoesNotCount() {
        GuestState guest = guest(null, new SpecEdit(SpecEditTest.example()).set("replication.targets=[a,c]").done());

        assertThat(copies(OutputFormat.TSV, guest)).hasSize(2).last().asString().startsWith("db\ta\tc\t");
        assertThat(overview(guest).recoveryPoint(guest)).isEmpty();
    }

    @Test
    void aLineForEachTargetSaysWhatItHoldsAndWhatComesNext() {
        assertThat(copies(OutputFormat.TSV, guest(null))).containsExactly(
                "GUEST\tOWNER\tTARGET\tSNAPSHOT\tAGE\tLAST SUCCESS\tBYTES\tRATE\tNEXT\tSENDING\tFAILURES\tNOTE\tPROVEN",
                "db\ta\tb\t7.5 0123abcd\t30.0 s\t29.0 s ago\t2.0 MiB\t4.0 MiB/s\tin 30.0 s\t-\t0\t2 snapshots missed\tnever",
                "db\ta\tc\t-\t-\t-\t-\t-\tin 4.0 s\t-\t3\tno route; 2 snapshots missed\t-");
    }

    @Test
    void eachCopySaysWhenItWasProvenOrThatItIsDamaged() {
        GuestState proven = guest(null).edited(edit -> edit.replication = edit.replication.withCheck(
                new CopyCheck("b", false, Instant.EPOCH, 1, null)));
        GuestState damaged = proven.edited(edit -> edit.replication = edit.replication.withCheck(
                new CopyCheck("b", false, Instant.EPOCH, 1, "its standby is damaged")));

        assertThat(ScrubLines.listing(overview(proven), Instant.EPOCH.plusSeconds(7_200)).lines(OutputFormat.TSV, List.of(proven)))
                .contains("db\ta never, b 2 h ago (1 healed)");
        assertThat(copies(OutputFormat.JSON, proven).getFirst())
                .contains("\"provenAt\":\"1970-01-01T00:00:00Z\",\"healedBlocks\":1,\"damage\":null");
        assertThat(copies(OutputFormat.TSV, damaged).get(1)).contains("its standby is damaged").endsWith("\tDAMAGED");
    }

    @Test
    void aCopyOnZfsIsProvenByTheScrubOfItsPool() {
        GuestState guest = guest(null);
        ClusterState state = overview(guest).state();
        PoolHealth pool = new PoolHealth("tank", PoolState.ONLINE, 2, 1, 0, Instant.EPOCH, "");
        Heartbeat beat = new Heartbeat(
                "b", "topic", LIFE, "boot", 1, Map.of(), 0, -1, NOW, Duration.ZERO, Duration.ZERO, "process", 1, Map.of(), pool);
        Overview onZfs = new Overview(Observation.beat(state, beat, 1), overview(guest).beats(), Map.of());

        assertThat(ScrubLines.listing(onZfs, Instant.EPOCH.plusSeconds(86_400)).lines(OutputFormat.TSV, List.of(guest)))
                .contains("db\ta never, b 1 d ago");
    }

    @Test
    void aProgramGetsMillisecondsAndBytes() {
        assertThat(copies(OutputFormat.JSON, guest(null)).getFirst()).contains(
                "\"kind\":\"copy\"", "\"snapshot\":\"7-5-0123abcdef\"", "\"ageMs\":30000", "\"lastSuccessMs\":29000",
                "\"bytes\":2097152", "\"bytesPerSecond\":4194304", "\"nextRunMs\":30000", "\"failures\":0",
                "\"paused\":false");
    }

    @Test
    void aPausedGuestSaysByWhomAndHasNoNextRun() {
        GuestState paused = guest(new Replication.Hold("jo", "pool is full"));

        assertThat(copies(OutputFormat.TSV, paused).get(1))
                .contains("\tpaused\t").contains("replication paused by jo: pool is full");
        assertThat(GuestLines.listing(overview(paused)).lines(OutputFormat.TSV, List.of(paused)).get(1))
                .endsWith("replication paused by jo: pool is full, RPO grows");
        assertThat(ClusterLines.text("x", overview(paused), "now")).anySatisfy(line -> assertThat(line)
                .contains("NOT COPIED: db, replication paused by jo"));
    }

    @Test
    void aGuestOnANodeThatIsNotLiveIsNotSaidToAnswer() {
        GuestState guest = guest(null);

        assertThat(GuestLines.listing(overview(guest)).lines(OutputFormat.TSV, List.of(guest)).get(1)).contains("\tdid so\t");
        assertThat(GuestLines.listing(overview(guest)).lines(OutputFormat.JSON, List.of(guest)).getFirst())
                .contains("\"answering\":null");
    }

    @Test
    void theRecoveryPointIsTheAgeOfTheFreshestCopyOfThisRun() {
        GuestState guest = guest(null);

        assertThat(overview(guest).recoveryPoint(guest)).contains(Duration.ofSeconds(30));
    }

    @Test
    void theReplicaOnTheNodeThatRunsTheGuestIsNotListed() {
        GuestState onA = guest(null);
        GuestState onB = guest(null, SpecEditTest.example(), "b");

        assertThat(GuestLines.listing(overview(onA)).lines(OutputFormat.TSV, List.of(onA)).get(1)).contains("\tb 30.0 s\t");
        assertThat(GuestLines.listing(overview(onB)).lines(OutputFormat.TSV, List.of(onB)).get(1)).doesNotContain("b 30.0 s");
    }

    @Test
    void aBranchSaysWhereItIsAndWhatItHolds() {
        GuestState guest = guest(null);

        assertThat(BranchLines.listing(overview(guest)).lines(OutputFormat.TSV, BranchLines.of(List.of(guest))))
                .containsExactly(
                        "GUEST\tNODE\tDIVERGENT BRANCH\tBYTES\tSINCE SNAPSHOT\tKEPT FOR\tNOTE",
                        "db\tc\t7-superseded\t1.5 KiB\t6.2 fedcba98\t0 ms\t-");
    }

    @Test
    void aLongTransferIsShownUntilItsEndIsReported() {
        GuestState guest = guest(null);
        TransferUnderWay toB = underWay("b", 12L << 20, NOW.minusSeconds(3));
        TransferUnderWay toC = underWay("c", 0, NOW.minusSeconds(3));
        Snapshot newest = guest.replication().taken();

        assertThat(copies(OutputFormat.TSV, guest, toB, toC)).satisfiesExactly(
                head -> { },
                b -> assertThat(b).contains("\t3.0 MiB of 12 MiB, 512 KiB/s, for 6.0 s\t"),
                c -> assertThat(c).contains("\t3.0 MiB, 512 KiB/s, for 6.0 s\t"));
        assertThat(copies(OutputFormat.JSON, guest, toB).getFirst()).contains(
                "\"sendingBytes\":3145728", "\"sendingTotalBytes\":12582912", "\"sendingBytesPerSecond\":524288",
                "\"sendingForMs\":6000");
        assertThat(copies(OutputFormat.TSV, guest, toB, toC,
                        new ReplicaReport.Replicated("db", "b", LIFE, newest, 1, Duration.ofSeconds(7)),
                        new ReplicaReport.ReplicationFailed("db", "a", LIFE, "c", "cut", 1)))
                .noneMatch(line -> line.contains("MiB, ") || line.contains("MiB of"));
    }

    @Test
    void aTransferOfWhichNothingWasHeardForLongIsNotShown() {
        assertThat(copies(OutputFormat.TSV, guest(null), underWay("b", 0, NOW.minusSeconds(21))).get(1))
                .doesNotContain("for 6.0 s");
    }

    @Test
    void statusSaysHowLongTheDisksOfAMachineAreStillRead() {
        GuestState guest = machineWithoutReplica();
        TransferUnderWay reading = underWay("a", 33 << 20, NOW.minusSeconds(3));
        ReplicaReport dropped = new ReplicaReport.SnapshotDropped("db", "a", LIFE, 7, 0, "no room", null, null);

        assertThat(readings(guest, reading)).singleElement().asString()
                .contains("a reads the disks of db whole (3.0 MiB of 33 MiB), which takes about 1 m more");
        assertThat(readings(guest, reading, dropped)).isEmpty();
        assertThat(readings(guest, underWay("a", 33 << 20, NOW.minusSeconds(21)))).isEmpty();
        assertThat(readings(guest, underWay("b", 33 << 20, NOW.minusSeconds(3)))).isEmpty();
    }

    private static List<Notice> readings(GuestState guest, ReplicaReport... reports) {
        return DiskReadings.notices(overview(guest), () -> TransfersUnderWay.of(List.of(reports)));
    }

    private static GuestState machineWithoutReplica() {
        GuestState running = guest(null);
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 1L << 30)
                .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, "system.raw").build()))
                .build();
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, "db")
                .set(GuestSpec::port, 80)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::machine, machine)
                .build();
        return new GuestState(
                "db", spec, RequestedState.STARTED, false, running.phase(), running.runners(), List.of(), running.lastWriter(),
                Map.of(), List.of("a"), null, Map.of(), null, null, 0, Attempts.NONE, null, null, false, Replication.NONE);
    }

    private static TransferUnderWay underWay(String target, long total, Duration at) {
        return new TransferUnderWay(
                "db", "a", LIFE, target, guest(null).replication().taken(), 3 << 20, total, Duration.ofSeconds(6), at);
    }

    private static List<String> copies(OutputFormat format, GuestState guest, ReplicaReport... reports) {
        return CopyLines.listing(Instant.EPOCH.plusSeconds(7_200)).lines(
                format, CopyLine.of(overview(guest), List.of(guest), TransfersUnderWay.of(List.of(reports))));
    }

    private static Overview overview(GuestState guest) {
        LastBeats beats = LastBeats.of(List.of(new LastBeats.Beat(new Heartbeat(
                "a", "topic", LIFE, "boot", 9, Map.of(), 8, 8, NOW, Duration.ofSeconds(7), Duration.ofSeconds(3), "process",
                1, Map.of("db", 7L), null), 9)));
        Map<String, NodeState> nodes = Map.of(
                "a", NodeState.absent("a"), "b", NodeState.absent("b"), "c", NodeState.absent("c"));
        return new Overview(
                new ClusterState(SETTINGS, 10, false, null, null, 7, 0, List.of(), nodes, Map.of("db", guest)), beats,
                Map.of());
    }

    private static GuestState guest(Replication.Hold hold) {
        return guest(hold, SpecEditTest.example());
    }

    private static GuestState guest(Replication.Hold hold, GuestSpec spec) {
        return guest(hold, spec, "a");
    }

    private static GuestState guest(Replication.Hold hold, GuestSpec spec, String node) {
        Runner runner = new Runner(node, LIFE, 7);
        Snapshot newest = new Snapshot("7-5-0123abcdef", 7, 5, NOW.minusSeconds(30), "a", LIFE);
        Replication replication = new Replication(
                hold, newest, NOW.plusSeconds(30), 2, 0, null,
                Map.of(
                        "b", new Replication.Target(
                                2 * 1024 * 1024, Duration.ofMillis(500), NOW.minusSeconds(29), 0, null, null),
                        "c", new Replication.Target(0, Duration.ZERO, null, 3, "no route", NOW.plusSeconds(4))),
                List.of(new Replication.Branch(
                        "c", "7-superseded", 1536, 7, "6-2-fedcba9876", LogTimer.startingAfter(3), null, null, null)));
        return new GuestState(
                "db", spec, RequestedState.STARTED, false,
                new GuestPhase.Running(runner, true, LogTimer.startingAfter(1)), List.of(runner), List.of(),
                new LastWriter("a", LIFE, 7, null, true), Map.of("b", newest), List.of("a"), null, Map.of(), null, null, 0,
                Attempts.NONE, null, null, false, replication);
    }
}
