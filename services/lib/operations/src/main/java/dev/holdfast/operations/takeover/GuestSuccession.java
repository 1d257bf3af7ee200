package dev.holdfast.operations.takeover;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.restore.AdaptedSpec;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts the guests of a takeover on the new cluster's log. Each step skips what the log has already.
 *
 * @param guests in the order in which they start
 */
public record GuestSuccession(OperationContext context, List<GuestSpecChange> guests) {

    private static final Duration POLL = Duration.ofMillis(500);

    /** Raises the epochs above those on the disks, and turns alerts on if the old cluster had them on. */
    public void record(ClusterState old, long epochs) {
        Waiting.until(() -> state().hasRules(RulesVersion.V5), context.patience(), POLL);
        if (state().epochs() < epochs) {
            context.operator()
                    .ask(new OperatorCommand.TakeOver(old.settings().clusterId(), epochs))
                    .orFailed();
        }
        if (old.attention().alertsOn() && !state().attention().alertsOn()) {
            context.operator()
                    .ask(new OperatorCommand.EnableAlerts(old.attention().settle()))
                    .orFailed();
        }
    }

    /** Those that the log does not have yet with their data. */
    public List<GuestSpecChange> undeclared() {
        ClusterState state = state();
        return guests.stream().filter(guest -> !isDeclared(state, guest)).toList();
    }

    /** A guest of that name that a person has added knows nothing of the data. */
    private static boolean isDeclared(ClusterState state, GuestSpecChange guest) {
        GuestState known = state.guests().get(guest.spec().name());
        return known != null && (guest.earlier() == null || known.lastWriter() != null);
    }

    /** One that is refused does not hold up the others. The options are those of this attempt, and may mend that. */
    public void declare(TakeoverOptions options) {
        List<String> refusals = new ArrayList<>();
        for (GuestSpecChange guest : undeclared()) {
            String name = guest.spec().name();
            if (state().guests().containsKey(name) && !isDeclared(state(), guest)) {
                refusals.add(name + ": it was added by hand, without its data. Run 'guest remove " + name
                        + "', without --delete-data");
                continue;
            }
            GuestSpec spec = new AdaptedSpec(guest.spec())
                    .set(options.assignmentsOf(name))
                    .spec();
            if (options.except().contains(name) && spec.requestedState() == RequestedState.STARTED) {
                spec = spec.with(GuestSpec::requestedState, RequestedState.STOPPED);
            }
            Operator.Answer answer = context.because(context.why() + "; " + guest.why())
                    .operator()
                    .add(spec, guest.earlier(), false);
            if (answer.accepted() || isDeclared(state(), guest)) {
                context.say(name + " goes on with: " + guest.why());
            } else {
                refusals.add(name + ": " + answer.text());
            }
        }
        if (!refusals.isEmpty()) {
            throw Failure.failed("the cluster has refused " + String.join("; ", refusals)
                    + ". Then run 'takeover' again. To change a key, add --set GUEST.KEY=VALUE");
        }
    }

    /** Returns the guests that are meant to run and do not answer within that time. */
    public List<String> awaitAnswers(Duration within) {
        List<String> silent = new ArrayList<>(guests.stream()
                .filter(guest -> guest.spec().requestedState() == RequestedState.STARTED)
                .map(guest -> guest.spec().name())
                .toList());
        Waiting.until(
                () -> {
                    ClusterState state = state();
                    silent.removeIf(name -> isSettled(state, name));
                    return silent.isEmpty();
                },
                within,
                POLL);
        return silent;
    }

    private boolean isSettled(ClusterState state, String name) {
        GuestState guest = state.guests().get(name);
        if (guest != null && GuestFindings.answers(guest)) {
            context.say(name + " answers");
            return true;
        }
        return guest == null || guest.requested() != RequestedState.STARTED;
    }

    private ClusterState state() {
        return new StateReader(context.access()).stateOrEmpty();
    }
}
