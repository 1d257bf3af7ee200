package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.ReplicationFailed;
import dev.holdfast.core.message.ReplicaReport.SnapshotDropped;
import dev.holdfast.core.message.ReplicaReport.SnapshotTaken;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One run of a guest, copied by the plan, on request, or not at all. Time is what the test says it is. */
class OwnedGuestTest {

    private static final Owner OWNER = new Owner("a", Store.LIFE);
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private Path folder;

    private final AtomicReference<Duration> now = new AtomicReference<>(Duration.ofSeconds(100));
    private final BlockingQueue<ReplicaReport> reports = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> sent = new LinkedBlockingQueue<>();
    private volatile SnapshotSender.Sent answer = new SnapshotSender.Sent.Arrived(7);
    private volatile OwnedProcess.State state = OwnedProcess.State.RUN;
    private final Semaphore takenUp = new Semaphore(0);
    private OwnedGuest guest;
    private Store store;
    private volatile Pause pause = Pause.NOT_RUNNING;
    private volatile Optional<GuestState> known = Optional.empty();

    @BeforeEach
    void begin() throws IOException {
        store = Store.open(folder.resolve("a"));
        store.driver.create(Store.GUEST);
        new FolderNote(folder, Store.GUEST, 1).write(store.live());
        takeUpRun();
    }

    private void takeUpRun() {
        SnapshotSender sender = (name, snapshot, target, progress) -> {
            sent.add(target + " " + snapshot.sequence());
            return answer;
        };
        OwnedProcess process = new OwnedProcess() {
            @Override
            public State state() {
                return state;
            }

            @Override
            public void takeUp() {
                takenUp.release();
            }

            @Override
            public FolderNote folderNote() {
                return new FolderNote(folder, Store.GUEST, 1);
            }

            @Override
            public Pause pause() {
                return pause;
            }
        };
        SnapshotTaker taker = new SnapshotTaker(start(), OWNER, process, store.driver, now::get, reports::add, () -> known);
        guest = new OwnedGuest(start(), OWNER, process, taker, now::get, reports::add,
                peer -> new TargetFeed(Store.GUEST, OWNER, peer, HOUR, sender, reports::add, now::get), () -> { });
        guest.replicateTo(List.of("b"));
    }

    @AfterEach
    void end() throws InterruptedException {
        guest.endSchedule(Duration.ofMinutes(1));
    }

    @Test
    void whatAPersonAsksForIsTakenBesideThePlanAndSaysForWhom() throws Exception {
        guest.replicateNow("command-1");

        SnapshotTaken taken = next(SnapshotTaken.class);
        assertThat(taken.command()).isEqualTo("command-1");
        assertThat(taken.next()).as("the first by the plan").isGreaterThan(now.get());
        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("b 1");
    }

    @Test
    void theNumbersGoOnAfterAPersonHasDeletedTheSnapshots() throws Exception {
        guest.replicateNow("command-1");
        Snapshot replica = next(SnapshotTaken.class).snapshot();
        known = Optional.of(GuestState.declared(start().spec()).edited(edit -> edit.replicas = Map.of("b", replica)));
        FileTree.delete(store.guestFolder().resolve("snapshots").resolve(replica.id()));

        guest.replicateNow("command-2");

        assertThat(next(SnapshotTaken.class).snapshot().sequence()).isEqualTo(2);
    }

    @Test
    void aVolumeThatWentBackUnderItsGuestDoesNotOutrankItsReplica() throws Exception {
        guest.replicateNow("command-1");
        next(SnapshotTaken.class);
        Snapshot replica = new Snapshot("later", 1, 9, HOUR, "a", Store.LIFE);
        known = Optional.of(GuestState.declared(start().spec()).edited(edit -> edit.replicas = Map.of("b", replica)));

        guest.replicateNow("command-2");

        assertThat(next(SnapshotTaken.class).snapshot().sequence()).isEqualTo(2);
    }

    @Test
    void whatIsTakenGoesToTheNodesThatThereAreThen() throws Exception {
        guest.replicateTo(List.of("c"));
        guest.replicateNow("command-1");

        next(SnapshotTaken.class);
        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("c 1");
        guest.replicateTo(List.of("c", "d"));
        guest.replicateNow("command-2");
        next(SnapshotTaken.class);
        assertThat(List.of(sent.poll(1, TimeUnit.MINUTES), sent.poll(1, TimeUnit.MINUTES)))
                .containsExactlyInAnyOrder("c 2", "d 2");
    }

    @Test
    void whatWasTakenBeforeAnyTargetWasKnownIsSentOnceOneIs() throws Exception {
        guest.replicateTo(List.of());
        guest.replicateNow("command-1");
        next(SnapshotTaken.class);

        guest.replicateTo(List.of("b"));

        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("b 1");
    }

    @Test
    void aMigrationLearnsThatItsSnapshotWillNeverArrive() throws Exception {
        answer = new SnapshotSender.Sent.Failed("no route");
        guest.replicateNow("command-1");
        next(SnapshotTaken.class);
        ReplicationFailed failed = next(ReplicationFailed.class);
        assertThat(guest.isDropped("b", failed.snapshot())).as("it is tried again").isFalse();

        guest.replicateTo(List.of("c"));

        assertThat(guest.isDropped("b", failed.snapshot())).isTrue();
    }

    @Test
    void aGuestThatIsHeldIsCopiedOnlyIfSomebodyAsks() throws Exception {
        guest.hold(true);
        now.updateAndGet(time -> time.plus(HOUR));
        guest.replicateNow("command-1");

        SnapshotTaken taken = next(SnapshotTaken.class);

        assertThat(taken.command()).isEqualTo("command-1");
        assertThat(taken.next()).isNull();
        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("b 1");
        assertThat(guest.status()).allSatisfy(status -> assertThat(status.paused()).isTrue());
    }

    @Test
    void aGuestThatIsHeldNoMoreIsCopiedAtOnceAndHasMissedNothing() throws Exception {
        guest.hold(true);
        guest.replicateNow("begun");
        next(SnapshotTaken.class);
        now.updateAndGet(time -> time.plus(HOUR.multipliedBy(5)));

        guest.hold(false);

        SnapshotTaken taken = next(SnapshotTaken.class);
        assertThat(taken.command()).isNull();
        assertThat(taken.missed()).isZero();
        assertThat(taken.next()).isGreaterThan(now.get());
    }

    @Test
    void aGuardThatDoesNotAnswerForAWhileIsNoEndOfTheCopies() throws Exception {
        guest.replicateNow("before");
        next(SnapshotTaken.class);
        state = OwnedProcess.State.UNKNOWN;
        guest.replicateNow("meanwhile");
        next(SnapshotTaken.class);
        state = OwnedProcess.State.RUN;

        guest.replicateNow("after");

        assertThat(next(SnapshotTaken.class).command()).isEqualTo("after");
    }

    @Test
    void whoAsksForACopyOfWhatHasEndedIsTold() throws Exception {
        state = OwnedProcess.State.DO_NOT_RUN;
        guest.replicateNow("command-1");
        guest.endSchedule(Duration.ofMinutes(1));

        assertThat(next(SnapshotDropped.class)).satisfies(dropped -> {
            assertThat(dropped.command()).isEqualTo("command-1");
            assertThat(dropped.reason()).isEqualTo("it does not run here any more");
        });
    }

    @Test
    void aFailureSaysWhenTheTargetIsTriedAgain() throws Exception {
        answer = new SnapshotSender.Sent.Failed("no route");
        guest.replicateNow("command-1");
        SnapshotTaken taken = next(SnapshotTaken.class);

        ReplicationFailed failed = next(ReplicationFailed.class);

        assertThat(failed.failures()).isEqualTo(1);
        assertThat(failed.reason()).isEqualTo("no route");
        assertThat(failed.snapshot()).isEqualTo(taken.snapshot());
        assertThat(failed.nextTry()).isEqualTo(now.get().plusSeconds(1));
    }

    @Test
    void aCopyThatNoGuestCouldRunOnIsAFailureAndNotSentAgain() throws Exception {
        answer = new SnapshotSender.Sent.Unusable("no key");
        guest.replicateNow("command-1");
        next(SnapshotTaken.class);
        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("b 1");

        ReplicationFailed failed = next(ReplicationFailed.class);

        assertThat(failed.failures()).isEqualTo(1);
        assertThat(failed.reason()).isEqualTo("no key");
        assertThat(failed.nextTry()).isNull();
        // Another try would be due, but no snapshot by the plan: that could overtake the second.
        now.updateAndGet(time -> time.plus(BackOff.after(1, HOUR)));
        guest.replicateNow("command-2");
        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("b 2");
    }

    @Test
    void aCopyThatAPersonWaitsForIsNotDelayedByFailuresBefore() throws Exception {
        answer = new SnapshotSender.Sent.Failed("no route");
        guest.replicateNow("command-1");
        next(SnapshotTaken.class);
        next(ReplicationFailed.class);
        answer = new SnapshotSender.Sent.Arrived(7);

        guest.replicateNow("command-2");

        assertThat(next(SnapshotTaken.class).command()).isEqualTo("command-2");
        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("b 1");
        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo("b 2");
    }

    @Test
    void aRunIsTakenUpEvenIfNoSnapshotIsDue() throws Exception {
        guest.hold(true);

        assertThat(takenUp.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void aFolderThatTookThePlaceOfItsVolumeIsNotCopied() throws Exception {
        assertThat(takenUp.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        swapVolume();

        guest.replicateNow("command-1");

        assertThat(next(SnapshotDropped.class).reason()).contains(store.live() + " was replaced or unmounted");
        assertThat(store.driver.snapshots(Store.GUEST)).isEmpty();
    }

    @Test
    void theNextProcessOfTheNodeDoesNotCopyThatFolderEither() throws Exception {
        assertThat(takenUp.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        guest.endSchedule(Duration.ofMinutes(1));
        swapVolume();
        takeUpRun();

        guest.replicateNow("command-1");

        assertThat(next(SnapshotDropped.class).reason()).contains(store.live() + " was replaced or unmounted");
        assertThat(store.driver.snapshots(Store.GUEST)).isEmpty();
    }

    @Test
    void aSnapshotDuringWhichTheVolumeWentAwayIsNotStored() throws Exception {
        pause = _ -> {
            swapVolume();
            return () -> true;
        };

        guest.replicateNow("command-1");

        assertThat(next(SnapshotDropped.class).reason()).contains("was replaced or unmounted");
        assertThat(store.driver.snapshots(Store.GUEST)).isEmpty();
        assertThat(sent).isEmpty();
    }

    @Test
    void nothingIsTakenAfterTheLastSnapshotOfAMigrationUntilItResumes() throws Exception {
        guest.take("b", true).get(1, TimeUnit.MINUTES);
        next(SnapshotTaken.class);

        guest.replicateNow("command-1");
        assertThat(reports.poll(300, TimeUnit.MILLISECONDS)).isNull();

        guest.resume();
        assertThat(next(SnapshotTaken.class).command()).isEqualTo("command-1");
    }

    private void swapVolume() throws IOException {
        Files.move(store.live(), store.live().resolveSibling("away"));
        Files.createDirectory(store.live());
    }

    private <R extends ReplicaReport> R next(Class<R> kind) throws InterruptedException {
        ReplicaReport report = reports.poll(1, TimeUnit.MINUTES);
        assertThat(report).isInstanceOf(kind);
        return kind.cast(report);
    }

    private static StartGuest start() {
        return new StartGuest(Store.GUEST, 1, "a", Store.LIFE, false, GuestSpec.builder()
                .set(GuestSpec::name, Store.GUEST)
                .set(GuestSpec::command, List.of("run"))
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, 9000)
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .set(GuestSpec::replication, ReplicationPolicy.builder()
                        .set(ReplicationPolicy::interval, HOUR)
                        .set(ReplicationPolicy::maxPause, Duration.ofSeconds(2))
                        .build())
                .build());
    }
}
