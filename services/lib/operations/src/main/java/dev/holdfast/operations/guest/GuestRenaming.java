package dev.holdfast.operations.guest;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Gives a guest another name. It keeps its data, addresses, history and backups. */
public record GuestRenaming(OperationContext context, String guest, String to) {

    private static final Duration LOOK = Duration.ofMillis(250);

    /**
     * Returns when the guest has its new name, or the cluster has refused it.
     *
     * @param mayRestart whether the person has agreed that a running guest is stopped and started again
     * @param confirm is run if the guest runs and they have not; it throws unless they agree
     */
    public Operator.Answer run(boolean mayRestart, Runnable confirm) {
        StateReader states = new StateReader(context.access());
        ClusterState state = states.stateOrEmpty();
        GuestState known = KnownGuest.named(state.guests(), guest);
        requireNothingLeft(state);
        if (GuestSpecText.yaml(known.spec()).contains("${guest}")) {
            context.say("warning: ${guest} will stand for " + to + ". If it names a file of the guest, write " + guest
                    + " in its place first");
        }
        boolean runs = !known.runners().isEmpty();
        if (runs && !mayRestart) {
            confirm.run();
        }
        var request = new OperatorCommand.RenameGuest(guest, to, runs || mayRestart);
        Operator.Answer answer = context.operator().ask(UUID.randomUUID().toString(), request, null);
        if (!answer.accepted()) {
            return answer;
        }
        finish(known, states);
        return answer.withText(guest + " is renamed to " + to + (known.isWanted() ? ", and starts again" : "")
                + "; its data stays in volumes/" + known.spec().storageName());
    }

    /** Under one name, nobody could tell that data from the guest's own, or delete it alone. */
    private void requireNothingLeft(ClusterState state) {
        boolean isLeft;
        try {
            isLeft = !state.guests().containsKey(to)
                    && LeftData.of(to, state, context.access(), context::journal)
                            .isPresent();
        } catch (Failure tooLongAgo) {
            isLeft = false;
        }
        if (isLeft) {
            throw Failure.failed(
                    "a removed guest " + to + " has left data on the nodes. Delete it with './holdfast guest remove "
                            + to + " --delete-data', or choose another name");
        }
    }

    /** The cluster needs none of this: it only brings {@code guest.specs} up to date for its other readers. */
    private void finish(GuestState known, StateReader states) {
        Supplier<Optional<GuestState>> renamed = () -> Optional.ofNullable(
                        states.state().guests().get(to))
                .filter(now -> now.spec().storageName().equals(known.spec().storageName()));
        Duration within = known.spec().stopGrace().plus(context.patience());
        if (!Waiting.until(() -> renamed.get().isPresent(), within, LOOK)) {
            throw Failure.noAnswer(
                    guest + " has not stopped yet. The cluster renames it when it has. See './holdfast status'");
        }
        renamed.get()
                .filter(now -> !now.removing())
                .ifPresent(now -> context.operator().change(now.specInForce(), now.specInForce()));
        if (!states.state().guests().containsKey(guest)) {
            context.operator().withdraw(guest);
        }
    }
}
