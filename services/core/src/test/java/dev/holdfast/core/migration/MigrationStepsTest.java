package dev.holdfast.core.migration;

import static dev.holdfast.core.migration.DepartureAction.END_MACHINE;
import static dev.holdfast.core.migration.DepartureAction.FOLLOW_TARGET;
import static dev.holdfast.core.migration.DepartureAction.HAND_OVER;
import static dev.holdfast.core.migration.DepartureAction.HANG_UP;
import static dev.holdfast.core.migration.DepartureAction.MEASURE;
import static dev.holdfast.core.migration.DepartureAction.PREPARE_TARGET;
import static dev.holdfast.core.migration.DepartureAction.REPORT_FAILURE;
import static dev.holdfast.core.migration.DepartureAction.REPORT_IMPOSSIBLE;
import static dev.holdfast.core.migration.DepartureAction.REPORT_PREPARED;
import static dev.holdfast.core.migration.DepartureAction.RESUME_MACHINE;
import static dev.holdfast.core.migration.DepartureAction.RESUME_SNAPSHOTS;
import static dev.holdfast.core.migration.DepartureAction.SAY_RUN;
import static dev.holdfast.core.migration.DepartureAction.SEND_MEMORY;
import static dev.holdfast.core.migration.DepartureAction.SETTLE;
import static dev.holdfast.core.migration.DepartureAction.TAKE_LAST_SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.mirror.Delivery;
import dev.holdfast.core.mirror.MirrorOwner;
import dev.holdfast.core.node.Runner;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationStepsTest {
    private static final long MEMORY = 1L << 30;

    private final MirrorOwner owner = MirrorOwner.inSync();
    private final Runner target = owner.migrate();
    private DepartureState source = new DepartureState.Ordered();
    private ArrivalState arrival = new ArrivalState.Asked(owner.now);
    private long generation = owner.duty.generationTo(target.node());
    private Delivery snapshot = Delivery.ARRIVED;
    private ArrivalFacts.Start start = ArrivalFacts.Start.AWAITS_MEMORY;
    private long sent;

    @Test
    void theSourceSaysRunOnlyAfterItsMachineHasEnded() {
        assertThat(departUntil(DepartureState.Left.class))
                .containsSubsequence(
                        TAKE_LAST_SNAPSHOT,
                        PREPARE_TARGET,
                        REPORT_PREPARED,
                        SEND_MEMORY,
                        SETTLE,
                        HAND_OVER,
                        FOLLOW_TARGET,
                        END_MACHINE,
                        SAY_RUN)
                .doesNotContain(REPORT_FAILURE, RESUME_MACHINE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void aFailureAtAnyStepBeforeTheHandoverLetsTheMachineRunOn(int steps) {
        List<DepartureAction> done = new ArrayList<>();
        for (int step = 0; step < steps; step++) {
            done.addAll(depart(TaskResult.DONE));
        }

        List<DepartureAction> after = depart(TaskResult.failed("broken"));

        assertThat(source).isEqualTo(new DepartureState.Stays(Outcome.FAILED, "broken"));
        assertThat(after).contains(REPORT_FAILURE, RESUME_SNAPSHOTS);
        assertThat(after.contains(RESUME_MACHINE)).isEqualTo(done.contains(SEND_MEMORY));
        assertThat(depart(TaskResult.DONE)).isEmpty();
    }

    @Test
    void afterTheHandoverNeitherACancelNorAFailureIsReported() {
        departUntil(DepartureState.HandingOver.class);
        owner.cluster.ask(new OperatorCommand.CancelMove("db"));
        generation = 0;

        assertThat(depart(TaskResult.DONE)).contains(END_MACHINE);
        assertThat(depart(TaskResult.failed("QEMU does not answer"))).containsExactly(HANG_UP);
    }

    @Test
    void aCancelStopsItUntilTheLastMoment() {
        departUntil(DepartureState.Paused.class);
        owner.prepare(target);
        owner.cluster.ask(new OperatorCommand.CancelMove("db"));

        assertThat(depart(TaskResult.DONE)).contains(RESUME_MACHINE).doesNotContain(HAND_OVER);
    }

    @Test
    void anotherGenerationOfItsMirrorIsOfNoUse() {
        departUntil(DepartureState.Paused.class);
        generation++;

        assertThat(depart(TaskResult.DONE)).contains(REPORT_FAILURE).doesNotContain(HAND_OVER);
    }

    @Test
    void itWaitsForItsLastSnapshotUnlessThatFails() {
        departUntil(DepartureState.Replicating.class);
        snapshot = Delivery.SENDING;
        assertThat(depart(TaskResult.DONE)).isEmpty();

        snapshot = Delivery.FAILED;
        assertThat(depart(TaskResult.DONE)).contains(REPORT_FAILURE);
    }

    @Test
    void itGoesWithoutSnapshotsForAMinuteAtMostWhileTheLogRecordsNoMirror() {
        departUntil(DepartureState.Replicating.class);
        owner.cluster.report(new ReplicaReport.MirrorReport(
                "db",
                "a",
                owner.duty.run().incarnation(),
                new Mirror(
                        owner.duty.run().epoch(), ++generation, Mirror.Stage.SYNCING, target.node(), null, null, 0)));
        source = new DepartureState.Replicating(generation, owner.now);
        snapshot = Delivery.SENDING;
        owner.pass(600);
        assertThat(depart(TaskResult.DONE)).isEmpty();
        snapshot = Delivery.ARRIVED;
        owner.pass(60);
        assertThat(depart(TaskResult.DONE)).isEmpty();

        owner.pass(1);

        assertThat(depart(TaskResult.DONE)).contains(REPORT_FAILURE, RESUME_SNAPSHOTS);
    }

    @Test
    void aTargetThatDiffersIsKeptWaitingUntilTheLogHasEndedTheMigration() {
        departUntil(DepartureState.Comparing.class);
        owner.prepare(target);

        assertThat(depart(TaskResult.impossible("another processor")))
                .containsExactly(REPORT_IMPOSSIBLE, RESUME_SNAPSHOTS);
        assertThat(depart(TaskResult.DONE)).isEmpty();
        owner.cluster.report(new ReplicaReport.MigrationReport(
                "db", "a", owner.duty.run().incarnation(), target.epoch(), Outcome.IMPOSSIBLE, "another processor"));

        assertThat(depart(TaskResult.DONE)).containsExactly(HANG_UP);
        assertThat(source).isEqualTo(new DepartureState.Stays(Outcome.IMPOSSIBLE, "another processor"));
    }

    @Test
    void aTargetThatDiffersWaitsForTheLogAMinuteAtMost() {
        departUntil(DepartureState.Comparing.class);
        depart(TaskResult.impossible("another processor"));
        owner.pass(60);
        assertThat(depart(TaskResult.DONE)).isEmpty();

        owner.pass(1);

        assertThat(depart(TaskResult.DONE)).containsExactly(HANG_UP);
    }

    @Test
    void memoryMayTakeLongButMustNotStall() {
        departUntil(DepartureState.Sending.class);
        owner.pass(100);
        sent = 1;
        assertThat(depart(TaskResult.PENDING)).containsExactly(MEASURE);
        assertThat(depart(TaskResult.PENDING)).isEmpty();

        owner.pass(31);
        depart(TaskResult.PENDING);
        assertThat(source).isEqualTo(new DepartureState.Stays(Outcome.FAILED, "its memory does not get through"));
    }

    @Test
    void memoryIsSentTenTimesAtMost() {
        departUntil(DepartureState.Sending.class);
        sent = 10 * MEMORY + 1;

        assertThat(depart(TaskResult.PENDING)).contains(RESUME_MACHINE);
    }

    @Test
    void eachMigrationIsTriedOnce() {
        assertThat(DepartureSteps.due(owner.cluster.db(), owner.duty, null)).contains(target);
        assertThat(DepartureSteps.due(owner.cluster.db(), owner.duty, target)).isEmpty();
    }

    @Test
    void theTargetIsMirroredToItsSourceAndRunsOnlyOnItsWord() {
        assertThat(arriveUntil(ArrivalState.Loaded.class))
                .containsSubsequence(
                        ArrivalAction.PREPARE_VOLUME, ArrivalAction.MIRROR_TO_SOURCE, ArrivalAction.LOAD_MEMORY)
                .doesNotContain(ArrivalAction.RUN_MACHINE);
        owner.pass(3600);

        assertThat(arrive(TaskResult.PENDING)).isEmpty();
        assertThat(arrive(TaskResult.DONE)).containsExactly(ArrivalAction.RUN_MACHINE);
    }

    @Test
    void aTargetThatHasLostItsSourceNeverRuns() {
        arriveUntil(ArrivalState.Loaded.class);

        assertThat(arrive(TaskResult.failed("the connection ended"))).containsExactly(ArrivalAction.REFUSE);
        assertThat(arrive(TaskResult.DONE)).isEmpty();
    }

    @Test
    void noVolumeIsMadeForAMigrationThatTheLogDoesNotShow() {
        owner.cluster.ask(new OperatorCommand.CancelMove("db"));
        assertThat(arrive(TaskResult.DONE)).isEmpty();

        owner.pass(60);
        arrive(TaskResult.DONE);
        assertThat(arrival).isEqualTo(new ArrivalState.Refused("the log does not show it"));
    }

    @Test
    void theTargetWaitsAMinuteForItsQemu() {
        start = ArrivalFacts.Start.ORDERED;
        arriveUntil(ArrivalState.Starting.class);
        owner.pass(59);
        assertThat(arrive(TaskResult.DONE)).isEmpty();

        owner.pass(1);
        assertThat(arrive(TaskResult.DONE)).containsExactly(ArrivalAction.REFUSE);
    }

    private List<DepartureAction> depart(TaskResult task) {
        DepartureSteps.Step step = DepartureSteps.decide(
                source,
                new DepartureFacts(owner.cluster.db(), target, task, null, generation, snapshot, MEMORY, sent),
                owner.now);
        source = step.state();
        return step.actions();
    }

    private List<ArrivalAction> arrive(TaskResult task) {
        ArrivalSteps.Step step = ArrivalSteps.decide(
                arrival, new ArrivalFacts(owner.cluster.db(), owner.duty.run(), target, task, start, false), owner.now);
        arrival = step.state();
        return step.actions();
    }

    private List<DepartureAction> departUntil(Class<? extends DepartureState> state) {
        List<DepartureAction> actions = new ArrayList<>();
        for (int step = 0; step < 20 && !state.isInstance(source); step++) {
            actions.addAll(depart(TaskResult.DONE));
        }
        assertThat(source).isInstanceOf(state);
        return actions;
    }

    private List<ArrivalAction> arriveUntil(Class<? extends ArrivalState> state) {
        List<ArrivalAction> actions = new ArrayList<>();
        for (int step = 0; step < 20 && !state.isInstance(arrival); step++) {
            actions.addAll(arrive(TaskResult.DONE));
        }
        assertThat(arrival).isInstanceOf(state);
        return actions;
    }
}
