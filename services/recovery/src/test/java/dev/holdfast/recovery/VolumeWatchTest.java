package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.copy.VolumeStatus;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.recovery.machine.DiskFault;
import dev.holdfast.recovery.machine.StartedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When node b reports damage of a real folder, and its end. Time is what the test says it is. */
class VolumeWatchTest {

    private static final GuestSpec PROGRAM = CheckedNode.spec("db", "command: [run]\n");
    private static final GuestSpec MACHINE = CheckedNode.spec(
            "db", "machine: {memory: 256MiB, tpm: true, disks: [{file: system.raw}, {file: /a.iso, kind: cdrom}]}\n");
    private static final GuestPhase RUNNING =
            new GuestPhase.Running(new Runner("b", CheckedNode.NOW, 1), true, LogTimer.startingAfter(0));

    @TempDir
    private Path folder;

    private Path live;
    private NodeFacts node;
    private GuestSpec spec;
    private Mirror mirror;
    private Replication replication = Replication.NONE;
    private VolumeStatus volumes = VolumeStatus.NONE;
    private Duration now = Duration.ZERO;
    private final List<String> reports = new ArrayList<>();
    private final Program program = new Program();
    private RunWatch watch;

    @BeforeEach
    void makeVolume() throws IOException {
        live = Files.createDirectory(folder.resolve("live"));
        Files.writeString(live.resolve("system.raw"), "data");
        new FolderNote(folder, "db", 1).write(live);
        node = new NodeFacts(
                "b",
                CheckedNode.NOW,
                folder,
                new PromotedVolumes(1, snapshot(5), live),
                folder,
                "machine",
                folder,
                _ -> null,
                _ -> Optional.of(known(RUNNING, "b")),
                List::of,
                () -> true);
    }

    @Test
    void aMovedFolderIsReportedAtTheSecondLookAndAgainUntilTheLogShowsIt() throws IOException {
        givenARunOf(PROGRAM);
        Files.move(live, folder.resolve("x"));

        look(1);
        assertThat(reports).isEmpty();
        look(3);
        assertThat(reports).containsExactly(live + " is missing");

        Files.createDirectory(live);
        look(15);
        assertThat(reports).hasSize(2).last().asString().contains("was replaced or unmounted");
        logDamage();
        look(60);
        assertThat(reports).hasSize(2);
    }

    @Test
    void theNextProcessOfTheNodeFindsTheFolderReplacedToo() throws IOException {
        givenARunOf(PROGRAM);
        Files.move(live, folder.resolve("x"));
        Files.createDirectory(live);

        givenARunOf(PROGRAM);
        look(1);

        assertThat(reports).singleElement().asString().contains("was replaced or unmounted");
    }

    @Test
    void theNoteOfAnotherRunSaysNothingAboutThisOne() throws IOException {
        givenARunOf(PROGRAM);
        Files.move(live, folder.resolve("x"));
        Files.createDirectory(live);

        StartGuest later = new StartGuest("db", 2, "b", CheckedNode.NOW, false, spec);
        watch = new RunWatch(later, node, program, new ReturnPace(), () -> now, reports::add);
        look(3);

        assertThat(reports).isEmpty();
    }

    @Test
    void aProgramMayEmptyItsFolder() throws IOException {
        givenARunOf(PROGRAM);
        Files.delete(live.resolve("system.raw"));

        look(3);

        assertThat(reports).isEmpty();
    }

    @Test
    void aMachineThatLostItsDiskIsNotGivenTimeToShutDown() throws IOException {
        givenARunOf(MACHINE);
        Files.move(live.resolve("system.raw"), folder.resolve("x"));
        Files.writeString(live.resolve("system.raw"), "another");

        look(2);

        assertThat(reports).singleElement().asString().contains("system.raw was replaced or cut short");
        assertThat(program.writesFail).isTrue();
    }

    @Test
    void theStateOfATpmMustStayOnceItIsThere() throws IOException {
        givenARunOf(MACHINE);
        look(2);
        Path state =
                Files.writeString(Files.createDirectory(live.resolve("tpm")).resolve("tpm2-00.permall"), "keys");
        look(1);
        Files.delete(state);
        Files.createDirectory(state);

        look(2);

        assertThat(reports).containsExactly(state + " is not a file");
    }

    @Test
    void anUnreadableSectorInASnapshotCountsOnlyWithAMirrorAndOneOfTheStoreNever() {
        givenARunOf(MACHINE);
        Replication unreadable = dropped("QEMU could not copy the disks: Input/output error");
        replication = unreadable;
        look(2);
        mirror = new Mirror(
                1, 1, Mirror.Stage.IN_SYNC, "c", new Snapshot("s", 1, 1, now, "b", CheckedNode.NOW), null, 0);
        replication = dropped("No space left on device");
        look(2);
        replication = dropped("'images/system.raw/0/data': Input/output error");
        look(2);
        assertThat(reports).isEmpty();

        replication = unreadable;
        look(2);

        assertThat(reports).containsExactly("a snapshot of " + live + " fails: Input/output error");
        assertThat(program.writesFail).isFalse();
    }

    private static Replication dropped(String reason) {
        return new Replication(null, null, null, 0, 1, reason, Map.of(), List.of());
    }

    @Test
    void aReadErrorCountsOnlyWithAMirrorAndThatOfADiscNever() {
        givenARunOf(MACHINE);
        program.faults = List.of(new DiskFault(DiskFault.Kind.READ, "disk0", "Input/output error"));
        look(2);
        Snapshot base = new Snapshot("s", 1, 1, now, "b", CheckedNode.NOW);
        mirror = new Mirror(1, 1, Mirror.Stage.IN_SYNC, "c", base, null, 0);
        program.faults = List.of(new DiskFault(DiskFault.Kind.READ, "disk1", "Input/output error"));
        look(2);
        assertThat(reports).isEmpty();

        program.faults = List.of(new DiskFault(DiskFault.Kind.READ, "disk0", "Input/output error"));
        look(2);

        assertThat(reports).containsExactly(live.resolve("system.raw") + " cannot be read: Input/output error");
        assertThat(program.writesFail).isFalse();
    }

    @Test
    void afterAWriteErrorTheVolumeIsCalledSoundOnlyAfterAPauseThatDoubles() {
        givenARunOf(MACHINE);
        program.faults = List.of(new DiskFault(DiskFault.Kind.WRITE, "disk0", "Input/output error"));
        look(2);
        assertThat(reports).singleElement().asString().contains("system.raw cannot be written");
        logDamage();
        program.faults = List.of();
        reports.clear();

        look(29);
        assertThat(reports).isEmpty();
        look(1);
        assertThat(reports).singleElement().isNull();
        look(30 + 59);
        assertThat(reports).hasSize(2);
    }

    @Test
    void aVolumeIsSaidToBeBackAtTheSecondLookAndNotWhileItsGuestLeaves() throws InterruptedException {
        givenARunOf(PROGRAM);
        logDamage();
        GuestState runs = known(RUNNING, "b");
        GuestState leaves = known(new GuestPhase.Promoting(2, "c", CheckedNode.NOW), "b");
        GuestState waits = known(new GuestPhase.Idle(), "b");
        GuestState unknown = known(RUNNING, "c");

        assertThat(returns(leaves, leaves, runs, runs)).isEmpty();
        assertThat(returns(waits)).isEmpty();
        assertThat(returns(waits, waits)).containsExactly("db");
        assertThat(returns(unknown, unknown)).containsExactly("db");
    }

    @Test
    void aVolumeThatIsOlderThanAReplicaIsNotSaidToBeBack() throws InterruptedException {
        givenARunOf(PROGRAM);
        logDamage();

        assertThat(returns(waitingWithReplica(6), waitingWithReplica(6))).isEmpty();
        assertThat(returns(waitingWithReplica(5), waitingWithReplica(5))).containsExactly("db");
    }

    @Test
    void aFolderThatTookThePlaceOfALostOneIsNotSaidToBeTheVolume() throws IOException, InterruptedException {
        givenARunOf(PROGRAM);
        Path away = Files.move(live, folder.resolve("x"));
        watch.failed();
        logDamage();
        Files.writeString(Files.createDirectory(live).resolve("pid"), "made anew by the program");

        assertThat(returns(waitingWithReplica(5), waitingWithReplica(5))).isEmpty();
        Files.move(live, folder.resolve("y"));
        Files.move(away, live);
        assertThat(returns(waitingWithReplica(5), waitingWithReplica(5))).containsExactly("db");
    }

    @Test
    void aVolumeThatWasCopiedToALargerDiskAfterItsRunIsSaidToBeBack() throws IOException, InterruptedException {
        givenARunOf(PROGRAM);
        logDamage();
        Path away = Files.move(live, folder.resolve("x"));
        Files.copy(away.resolve("system.raw"), Files.createDirectory(live).resolve("system.raw"));

        assertThat(returns(waitingWithReplica(5), waitingWithReplica(5))).containsExactly("db");
    }

    @Test
    void aPreviousCopyMayReturnWithoutTheDataOfTheRunThatFollowed() throws InterruptedException {
        givenARunOf(PROGRAM);
        logDamage();
        Runner next = new Runner("a", CheckedNode.NOW, 2);
        volumes = volumes.withPrevious(new PreviousCopy("b", 1, null, next, Duration.ZERO, 0));
        GuestState waits = known(new GuestPhase.Idle(), "b").edited(edit -> {
            edit.lastWriter = new LastWriter("a", CheckedNode.NOW, 2, null, true);
            edit.replicas = Map.of("c", new Snapshot("of-a", 2, 1, Duration.ZERO, "a", CheckedNode.NOW));
        });

        assertThat(returns(waits, waits)).containsExactly("db");
    }

    private GuestState waitingWithReplica(long sequence) {
        return known(new GuestPhase.Idle(), "b").edited(edit -> edit.replicas = Map.of("c", snapshot(sequence)));
    }

    private static Snapshot snapshot(long sequence) {
        return new Snapshot("s" + sequence, 1, sequence, Duration.ZERO, "b", CheckedNode.NOW);
    }

    private List<String> returns(GuestState... looks) throws InterruptedException {
        List<String> returned = new ArrayList<>();
        try (ReturnWatch returns = new ReturnWatch(node, returned::add)) {
            for (GuestState guest : looks) {
                returns.look(List.of(guest));
            }
        }
        return returned;
    }

    private GuestState known(GuestPhase phase, String writer) {
        List<Runner> runners = phase == RUNNING ? List.of(new Runner(writer, CheckedNode.NOW, 1)) : List.of();
        return new GuestState(
                "db",
                spec,
                spec.requestedState(),
                false,
                phase,
                runners,
                List.of(),
                new LastWriter(writer, CheckedNode.NOW, 1, null, true),
                Map.of(),
                List.of(writer),
                null,
                Map.of(),
                null,
                null,
                0,
                Attempts.NONE,
                null,
                null,
                false,
                replication,
                null,
                null,
                Map.of(),
                null,
                null,
                List.of(),
                mirror,
                null,
                Map.of(),
                null,
                volumes,
                List.of());
    }

    private void givenARunOf(GuestSpec guest) {
        spec = guest;
        StartGuest start = new StartGuest("db", 1, "b", CheckedNode.NOW, false, spec);
        watch = new RunWatch(start, node, program, new ReturnPace(), () -> now, reports::add);
        look(1);
    }

    private void logDamage() {
        volumes = volumes.withDamage("b", "gone");
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            now = now.plusSeconds(2);
            watch.look();
        }
    }

    /** Stands for QEMU's word on its drives. */
    private static final class Program implements StartedProgram {
        private List<DiskFault> faults = List.of();
        private boolean writesFail;

        @Override
        public List<DiskFault> faults() {
            return faults;
        }

        @Override
        public void writesFail(boolean fail) {
            writesFail = fail;
        }

        @Override
        public Answer<Exit> end(Duration grace, Function<Duration, Answer<Exit>> guard) {
            return guard.apply(grace);
        }

        @Override
        public String ending(Exit exit) {
            return exit.toString();
        }

        @Override
        public boolean hasShutDown(Exit exit) {
            return false;
        }

        @Override
        public void answers() {}

        @Override
        public void close() {}
    }
}
