package dev.holdfast.core.decide.stage;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.backup.BackupOrders;
import dev.holdfast.core.decide.backup.BackupRules;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.Map;

/**
 * A guest is renamed by one decision, taken when nothing can run it (rule R8). Its data keeps its storage name, so no
 * node has anything to do, and none has to be there.
 */
public final class Renames {

    private Renames() {}

    public static Answer answer(Turn turn, GuestState guest, OperatorCommand.RenameGuest rename) {
        String refusal = refusalOfName(turn.state(), guest, rename.to());
        refusal = refusal == null ? refusalOfMoment(turn.state(), guest, rename.restart()) : refusal;
        if (refusal != null) {
            return Answer.no(refusal);
        }
        turn.decide(Rule.OPERATOR, new StorageEvent.GuestRenaming(guest.name(), rename.to()));
        return Answer.yes(guest.name() + (guest.runners().isEmpty() ? " is" : " is stopped, and then") + " renamed to "
                + rename.to());
    }

    private static String refusalOfName(ClusterState state, GuestState guest, String to) {
        try {
            guest.spec().toBuilder()
                    .set(GuestSpec::name, to)
                    .set(GuestSpec::storedAs, null)
                    .build();
        } catch (InvalidGuestSpec invalid) {
            return "the new name '" + to
                    + "' must be 1 to 40 characters a-z, 0-9 or '-', not beginning or ending with '-'";
        }
        if (state.guests().containsKey(to)) {
            return "guest " + to + " already exists";
        }
        if (!state.guestsNaming(to).isEmpty()) {
            return namedBy(state, to);
        }
        Map<String, String> renames = state.storage().renames();
        return renames.containsValue(to) && !to.equals(renames.get(guest.name()))
                ? "another guest is being renamed to " + to
                : null;
    }

    private static String namedBy(ClusterState state, String name) {
        return "the order or the rules of " + String.join(", ", state.guestsNaming(name)) + " name " + name
                + "; remove it there first";
    }

    private static String refusalOfMoment(ClusterState state, GuestState guest, boolean restart) {
        if (guest.removing()) {
            return guest.name() + " is being removed";
        }
        if (!state.guestsNaming(guest.name()).isEmpty()) {
            return namedBy(state, guest.name());
        }
        if (guest.destination() != null) {
            return guest.name() + " is on its way to " + guest.destination() + "; ask again when it runs there";
        }
        if (state.isHalted()) {
            return "no guest can start at present; see 'status'";
        }
        if (guest.runners().isEmpty()) {
            return null;
        }
        if (guest.requested() == RequestedState.IGNORED || guest.phase() instanceof GuestPhase.Errored) {
            return guest.name() + " may run, and is ignored or in error; stop it first with 'guest disable'";
        }
        return restart ? null : guest.name() + " runs, and has to restart for its new name; stop it, or add --yes";
    }

    /** The next step of each rename. {@link NextStep} starts none of these guests meanwhile. */
    static void run(Turn turn) {
        turn.state().storage().renames().forEach((name, to) -> {
            ClusterState state = turn.state();
            GuestState guest = state.guests().get(name);
            if (state.isHalted()) {
                return;
            }
            if (guest.phase() instanceof GuestPhase.Running running) {
                stop(turn, guest, running.runner());
            } else if (guest.runners().isEmpty() && !state.isNamedAsRunning(name) && !state.isNamedAsRunning(to)) {
                // Not earlier: a heartbeat that names an unknown guest puts the log in doubt (rule R10).
                if (BackupRules.isBackedUp(guest)) {
                    BackupOrders.cancel(turn, name, "the guest is renamed");
                }
                turn.decide(
                        Rule.OPERATOR,
                        new StorageEvent.GuestRenamed(to, name, guest.spec().storageName()));
            }
        });
    }

    private static void stop(Turn turn, GuestState guest, Runner runner) {
        if (guest.requested() != RequestedState.IGNORED
                && turn.state().node(runner.node()).isLive()) {
            turn.decide(Rule.OPERATOR, GuestEvent.StopGuest.of(guest.name(), runner, false, "it is being renamed"));
        }
    }
}
