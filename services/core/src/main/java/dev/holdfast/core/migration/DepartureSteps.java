package dev.holdfast.core.migration;

import static dev.holdfast.core.migration.DepartureAction.CHECK_MACHINE;
import static dev.holdfast.core.migration.DepartureAction.COMPARE_TARGET;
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
import static dev.holdfast.core.migration.DepartureAction.TAKE_TURN;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.migration.DepartureState.Checking;
import dev.holdfast.core.migration.DepartureState.Comparing;
import dev.holdfast.core.migration.DepartureState.HandingOver;
import dev.holdfast.core.migration.DepartureState.Left;
import dev.holdfast.core.migration.DepartureState.Linking;
import dev.holdfast.core.migration.DepartureState.Ordered;
import dev.holdfast.core.migration.DepartureState.Paused;
import dev.holdfast.core.migration.DepartureState.Preparing;
import dev.holdfast.core.migration.DepartureState.Queued;
import dev.holdfast.core.migration.DepartureState.Quitting;
import dev.holdfast.core.migration.DepartureState.Refusing;
import dev.holdfast.core.migration.DepartureState.Replicating;
import dev.holdfast.core.migration.DepartureState.Sending;
import dev.holdfast.core.migration.DepartureState.Snapshotting;
import dev.holdfast.core.migration.DepartureState.Stays;
import dev.holdfast.core.mirror.Delivery;
import dev.holdfast.core.mirror.MirrorDuty;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The source's part of one live migration.
 *
 * <pre>
 * state         when                                      next          actions
 * Ordered                                                 Checking      check the machine
 * Checking      done                                      Queued        take the turn, until that is done
 * Queued        done                                      Linking
 * Linking       a mirror on the target takes writes       Snapshotting  take the last snapshot
 * Snapshotting  done                                      Replicating
 * Replicating   it is there, and the log says "in sync"   Preparing     prepare the target
 * Preparing     done                                      Comparing     report "prepared", compare the target
 * Comparing     done                                      Sending       send the memory; measure each second
 * Sending       done                                      Paused        settle
 * Paused        done                                      HandingOver   hand over
 * HandingOver   done                                      Quitting      follow the target (L4), end the machine
 * all these     anything fails                            Stays         hang up, report, resume
 * Comparing     the target differs                        Refusing      report "impossible", resume
 * Refusing      the log has ended it, or after 1 min      Stays         hang up
 * Quitting      done                                      Left          say RUN (L2), hang up
 *               it fails                                  Left          hang up
 * </pre>
 *
 * <p>It fails too if the log or the mirror gives it up, the mirror ends or is not recorded, or the memory does not get across.
 * Rule L2 holds because no way leads from Refusing or Stays to RUN, and none from Quitting to a report. If RUN is lost, the run's mirror
 * repeats it.
 */
public final class DepartureSteps {
    private static final Duration MEASURE_EVERY = Duration.ofSeconds(1);
    private static final Duration LONGEST_STALL = Duration.ofSeconds(30);
    /** No snapshot is taken meanwhile, so the mirror's write log grows. */
    private static final Duration RECORDED_WITHIN = Duration.ofMinutes(1);

    /** How often its whole memory may be sent. */
    private static final int MOST_ROUNDS = 10;

    /** The next state, and what to do now. */
    public record Step(DepartureState state, List<DepartureAction> actions) {}

    private DepartureSteps() {}

    /**
     * The target to which that run is to depart now. Each migration is tried once.
     *
     * @param last the target of its last departure; null for none
     */
    public static Optional<Runner> due(GuestState guest, MirrorDuty mirror, Runner last) {
        return guest.openMigration()
                .filter(open -> open.source().equals(mirror.run()) && open.stage() == Migration.Stage.PREPARING)
                .map(Migration::target)
                .filter(target -> !target.equals(last) && mirror.state().mayDepart());
    }

    /** @param now by the node's witness clock */
    public static Step decide(DepartureState state, DepartureFacts facts, Duration now) {
        TaskResult task = facts.task();
        String failure = failure(state, facts);
        return switch (state) {
            case Left _, Stays _ -> step(state);
            case Quitting _ when task.isDone() -> step(new Left(), SAY_RUN, HANG_UP);
            case Quitting _ -> task.failure() == null ? step(state) : step(new Left(), HANG_UP);
            case HandingOver _
            when task.failure() == null ->
                task.isDone() ? step(new Quitting(), FOLLOW_TARGET, END_MACHINE) : step(state);
            case HandingOver _ -> stays(state, facts, failure);
            case Comparing _
            when task.isImpossible() -> step(new Refusing(task.failure(), now), REPORT_IMPOSSIBLE, RESUME_SNAPSHOTS);
            case Refusing refusing ->
                failure == null && now.minus(refusing.since()).compareTo(RECORDED_WITHIN) <= 0
                        ? step(state)
                        : step(new Stays(Outcome.IMPOSSIBLE, refusing.reason()), HANG_UP);
            case DepartureState _ when failure != null -> stays(state, facts, failure);
            case Ordered _ -> step(new Checking(), CHECK_MACHINE);
            case Queued _ -> task.isDone() ? step(new Linking()) : step(state, TAKE_TURN);
            case Linking _ ->
                facts.generation() == 0 ? step(state) : step(new Snapshotting(facts.generation()), TAKE_LAST_SNAPSHOT);
            case Replicating replicating -> replicating(replicating, facts, now);
            case Sending sending when !task.isDone() -> sending(sending, facts, now);
            case DepartureState _ when !task.isDone() -> step(state);
            case Checking _ -> step(new Queued(), TAKE_TURN);
            case Snapshotting _ -> step(new Replicating(state.generation(), now));
            case Preparing _ -> step(new Comparing(state.generation()), REPORT_PREPARED, COMPARE_TARGET);
            case Comparing _ -> step(new Sending(state.generation(), 0, now, now), SEND_MEMORY);
            case Sending _ -> step(new Paused(state.generation()), SETTLE);
            case Paused _ -> step(new HandingOver(state.generation()), HAND_OVER);
        };
    }

    private static Step replicating(Replicating state, DepartureFacts facts, Duration now) {
        String to = facts.target().node();
        if (facts.lastSnapshot() == Delivery.FAILED) {
            return stays(state, facts, "its disks do not reach " + to + "; see 'replicas'");
        }
        if (facts.lastSnapshot() != Delivery.ARRIVED) {
            return step(new Replicating(state.generation(), now));
        }
        if (facts.guest().isMirroredOn(to)) {
            return step(new Preparing(state.generation()), PREPARE_TARGET);
        }
        return now.minus(state.sentAt()).compareTo(RECORDED_WITHIN) > 0
                ? stays(state, facts, "the log has not recorded its mirror on " + to)
                : step(state);
    }

    private static Step sending(Sending state, DepartureFacts facts, Duration now) {
        Duration movedAt = facts.sentBytes() > state.sentBytes() ? now : state.movedAt();
        if (facts.sentBytes() > MOST_ROUNDS * facts.memoryBytes()) {
            return stays(state, facts, "it writes to its memory faster than that can be sent");
        }
        if (now.minus(movedAt).compareTo(LONGEST_STALL) > 0) {
            return stays(state, facts, "its memory does not get through");
        }
        return now.minus(state.measuredAt()).compareTo(MEASURE_EVERY) < 0
                ? step(new Sending(state.generation(), facts.sentBytes(), movedAt, state.measuredAt()))
                : step(new Sending(state.generation(), facts.sentBytes(), movedAt, now), MEASURE);
    }

    /** Null while nothing speaks against going on. */
    private static String failure(DepartureState state, DepartureFacts facts) {
        if (facts.givenUp() != null) {
            return facts.givenUp();
        }
        if (facts.task().failure() != null) {
            return facts.task().failure();
        }
        Migration open =
                facts.guest() == null ? null : facts.guest().openMigration().orElse(null);
        if (open == null || open.target().epoch() != facts.target().epoch() || open.failure() != null) {
            return "it is given up";
        }
        return state.generation() == 0 || state.generation() == facts.generation()
                ? null
                : "its disks no longer reach " + facts.target().node();
    }

    private static Step stays(DepartureState state, DepartureFacts facts, String why) {
        Stays stays = new Stays(facts.task().isImpossible() ? Outcome.IMPOSSIBLE : Outcome.FAILED, why);
        boolean mayBePaused = state instanceof Sending || state instanceof Paused || state instanceof HandingOver;
        return mayBePaused
                ? step(stays, HANG_UP, REPORT_FAILURE, RESUME_MACHINE, RESUME_SNAPSHOTS)
                : step(stays, HANG_UP, REPORT_FAILURE, RESUME_SNAPSHOTS);
    }

    private static Step step(DepartureState state, DepartureAction... actions) {
        return new Step(state, List.of(actions));
    }
}
