package dev.holdfast.core.agent;

import dev.holdfast.core.agent.IncarnationState.AskingGuard;
import dev.holdfast.core.agent.IncarnationState.AwaitingGuard;
import dev.holdfast.core.agent.IncarnationState.Current;
import dev.holdfast.core.agent.IncarnationState.Ended;
import dev.holdfast.core.agent.IncarnationState.Failed;
import dev.holdfast.core.agent.IncarnationState.ReadingLog;
import dev.holdfast.core.agent.IncarnationState.ReadingPast;
import dev.holdfast.core.agent.IncarnationState.Refused;
import dev.holdfast.core.agent.IncarnationState.Resuming;
import dev.holdfast.core.agent.IncarnationState.Running;
import dev.holdfast.core.agent.IncarnationState.Stopping;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How a node begins, resumes and ends an incarnation (rules R1, R3, R5 and R7). The heartbeat service and the simulator both run this.
 *
 * <pre>
 * state          input                                      next           actions
 * ReadingLog     LogRead                                    AskingGuard    ask to resume
 * AskingGuard    GuardHolds                                 Resuming       resume, check the guard
 *                the same, and the log has ended it (R7)    Failed         give up
 *                GuardHoldsNone                             ReadingPast    read the past
 * ReadingPast    PastRead                                   AwaitingGuard  check the guard
 *                the same, and rule R1 refuses              Refused
 *                DiskWentBack                               Failed         join anew
 * AwaitingGuard  GuardChecked: quiet                        Running        begin, start heartbeats
 *                GuardChecked: not quiet                    AwaitingGuard  wait, check the guard
 * Resuming       GuardChecked: armed                        Running        start heartbeats
 *                GuardChecked: not armed                    Failed         give up
 * Running        Stop                                       Stopping       end the guests and disarm
 * Stopping       GuestsEnded: disarmed                      Ended          stop heartbeats, report, give up
 *                GuestsEnded: not disarmed                  Ended          stop heartbeats, give up
 * current        LeaseLost, GuardExpired, GuardLost,        Ended          stop heartbeats, give up, report
 *                or Fenced for this incarnation
 * before that    Unfit                                      Refused
 *                GuardLost                                  Failed
 * </pre>
 *
 * <p>Resuming, Running and Stopping are the current states. Any other input changes nothing.
 */
@NullMarked
public final class IncarnationLifecycle {

    /** What the service has to do. It answers with an input where one is named. */
    public enum Action {
        /** Answer: GuardHolds or GuardHoldsNone. */
        ASK_TO_RESUME,
        /** Answer: PastRead, DiskWentBack or Unfit. */
        READ_PAST,
        /** Let a moment pass. */
        WAIT,
        /** Answer: GuardChecked. */
        CHECK_GUARD,
        /** Persist the incarnation. Then tell the guard of it, and from which offsets on orders may name it. */
        BEGIN,
        /** Take over the guard's clock and its number of the last heartbeat. */
        RESUME,
        START_HEARTBEATS,
        STOP_HEARTBEATS,
        /** Answer: GuestsEnded. */
        END_GUESTS_AND_DISARM,
        /** Have the guard kill the guests if it has not yet, and acknowledge that. */
        GIVE_UP,
        /** Write the end to the log, if it takes that soon. Nothing depends on it. */
        REPORT,
        /** End this process, and have the next one join the cluster with a new disk. */
        JOIN_ANEW
    }

    /** The actions are carried out in their order. */
    public record Step(IncarnationState state, List<Action> actions) {}

    private IncarnationLifecycle() {}

    public static Step decide(IncarnationState state, IncarnationInput input) {
        return switch (state) {
            case Current current -> whileCurrent(current, input);
            case Ended _, Failed _, Refused _ -> step(state);
            case IncarnationState _
            when input instanceof IncarnationInput.Unfit unfit -> step(new Refused(unfit.why(), unfit.isProvisional()));
            case IncarnationState _
            when input instanceof IncarnationInput.GuardLost lost -> step(new Failed(guardIsGone(lost)));
            case ReadingLog _ ->
                input instanceof IncarnationInput.LogRead read
                        ? step(new AskingGuard(read.known()), Action.ASK_TO_RESUME)
                        : step(state);
            case AskingGuard asking -> askingGuard(asking, input);
            case ReadingPast reading -> readingPast(reading, input);
            case AwaitingGuard awaiting -> awaitingGuard(awaiting, input);
        };
    }

    private static Step askingGuard(AskingGuard state, IncarnationInput input) {
        if (input instanceof IncarnationInput.GuardHolds(Incarnation held)) {
            return IncarnationRule.isOver(held, state.known())
                    ? step(new Failed("incarnation " + held + " ended while its services were away"), Action.GIVE_UP)
                    : step(new Resuming(held), Action.RESUME, Action.CHECK_GUARD);
        }
        return input instanceof IncarnationInput.GuardHoldsNone
                ? step(new ReadingPast(), Action.READ_PAST)
                : step(state);
    }

    private static Step readingPast(ReadingPast state, IncarnationInput input) {
        if (input instanceof IncarnationInput.PastRead past) {
            return switch (IncarnationRule.next(past.host(), past.onLog(), past.replaced())) {
                case IncarnationRule.Next.Begin begin ->
                    step(new AwaitingGuard(begin.incarnation()), Action.CHECK_GUARD);
                case IncarnationRule.Next.Refuse refuse -> step(new Refused(refuse.reason(), false));
            };
        }
        return input instanceof IncarnationInput.DiskWentBack back
                ? step(new Failed(back.why()), Action.JOIN_ANEW)
                : step(state);
    }

    private static Step awaitingGuard(AwaitingGuard state, IncarnationInput input) {
        if (!(input instanceof IncarnationInput.GuardChecked guard)) {
            return step(state);
        }
        return guard.isQuiet()
                ? step(new Running(state.next()), Action.BEGIN, Action.START_HEARTBEATS)
                : step(state, Action.WAIT, Action.CHECK_GUARD);
    }

    private static Step whileCurrent(Current state, IncarnationInput input) {
        return switch (input) {
            case IncarnationInput.LeaseLost lost -> lapse(lost.reason(), lost.detail());
            case IncarnationInput.GuardExpired expired ->
                lapse(
                        expired.cause() == Lapse.LEASE_OVER ? Lapsed.Reason.LEASE_EXPIRED : Lapsed.Reason.GUARD_EXPIRED,
                        expired.detail());
            case IncarnationInput.GuardLost lost -> lapse(Lapsed.Reason.GUARD_LOST, guardIsGone(lost));
            case IncarnationInput.Fenced(NodeFenced fence)
            when fence.ends(fence.node(), state.incarnation()) ->
                lapse(Lapsed.Reason.LEASE_EXPIRED, "the log says that it is fenced: " + fence.proof());
            case IncarnationInput.GuardChecked guard
            when state instanceof Resuming ->
                guard.isArmed()
                        ? step(new Running(state.incarnation()), Action.START_HEARTBEATS)
                        : step(
                                new Failed("incarnation " + state.incarnation() + " ended while it was resumed"),
                                Action.GIVE_UP);
            case IncarnationInput.Stop stop
            when state instanceof Running ->
                step(new Stopping(state.incarnation(), stop.why()), Action.END_GUESTS_AND_DISARM);
            case IncarnationInput.GuestsEnded guests
            when state instanceof Stopping stopping -> stopped(stopping, guests.isDisarmed());
            case IncarnationInput _ -> step(state);
        };
    }

    /** While the guard may still have a guest, the log must not hear of an orderly stop. */
    private static Step stopped(Stopping state, boolean isDisarmed) {
        Ended ended = new Ended(Lapsed.Reason.STOPPED, state.why());
        return isDisarmed
                ? step(ended, Action.STOP_HEARTBEATS, Action.REPORT, Action.GIVE_UP)
                : step(ended, Action.STOP_HEARTBEATS, Action.GIVE_UP);
    }

    private static Step lapse(Lapsed.Reason reason, String detail) {
        return step(new Ended(reason, detail), Action.STOP_HEARTBEATS, Action.GIVE_UP, Action.REPORT);
    }

    private static String guardIsGone(IncarnationInput.GuardLost lost) {
        return "the guard is gone: " + lost.why();
    }

    private static Step step(IncarnationState state, Action... actions) {
        return new Step(state, List.of(actions));
    }
}
