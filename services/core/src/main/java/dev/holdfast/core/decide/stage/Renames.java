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
import dev.holdfast.core.reason.Reason;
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
        Reason refusal = refusalOfName(turn.state(), guest, rename.to());
        refusal = refusal == null ? refusalOfMoment(turn.state(), guest, rename.restart()) : refusal;
        if (refusal != null) {
            return Answer.no(refusal);
        }
        turn.decide(Rule.OPERATOR, new StorageEvent.GuestRenaming(guest.name(), rename.to()));
        return Answer.yes(
                guest.runners().isEmpty()
                        ? Reason.of("rename-accepted", "%s is renamed to %s", guest.name(), rename.to())
                        : Reason.of(
                                "rename-after-stop",
                                "%s is stopped, and then renamed to %s",
                                guest.name(),
                                rename.to()));
    }

    private static Reason refusalOfName(ClusterState state, GuestState guest, String to) {
        try {
            guest.spec().toBuilder()
                    .set(GuestSpec::name, to)
                    .set(GuestSpec::storedAs, null)
                    .build();
        } catch (InvalidGuestSpec invalid) {
            return Reason.of(
                    "invalid-new-name",
                    "the new name '%s' must be 1 to 40 characters a-z, 0-9 or '-', not beginning or ending with '-'",
                    to);
        }
        if (state.guests().containsKey(to)) {
            return Reason.of("guest-exists", "guest %s already exists", to);
        }
        if (!state.guestsNaming(to).isEmpty()) {
            return namedBy(state, to);
        }
        Map<String, String> renames = state.storage().renames();
        return renames.containsValue(to) && !to.equals(renames.get(guest.name()))
                ? Reason.of("rename-target-taken", "another guest is being renamed to %s", to)
                : null;
    }

    private static Reason namedBy(ClusterState state, String name) {
        return Reason.of(
                "named-by-rules",
                "the order or the rules of %s name %s; remove it there first",
                String.join(", ", state.guestsNaming(name)),
                name);
    }

    private static Reason refusalOfMoment(ClusterState state, GuestState guest, boolean restart) {
        if (guest.removing()) {
            return Reason.of("being-removed", "%s is being removed", guest.name());
        }
        if (!state.guestsNaming(guest.name()).isEmpty()) {
            return namedBy(state, guest.name());
        }
        if (guest.destination() != null) {
            return Reason.of(
                    "on-its-way",
                    "%s is on its way to %s; ask again when it runs there",
                    guest.name(),
                    guest.destination());
        }
        if (state.isHalted()) {
            return Reason.of("cluster-halted", "no guest can start at present; see 'status'");
        }
        if (guest.runners().isEmpty()) {
            return null;
        }
        if (guest.requested() == RequestedState.IGNORED || guest.phase() instanceof GuestPhase.Errored) {
            return Reason.of(
                    "disable-first",
                    "%s may run, and is ignored or in error; stop it first with 'guest disable'",
                    guest.name());
        }
        return restart
                ? null
                : Reason.of(
                        "rename-needs-restart",
                        "%s runs, and has to restart for its new name; stop it, or add --yes",
                        guest.name());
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
                    BackupOrders.cancel(turn, name, Reason.of("guest-renamed", "the guest is renamed"));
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
            turn.decide(
                    Rule.OPERATOR,
                    Reason.of("being-renamed", "it is being renamed"),
                    text -> GuestEvent.StopGuest.of(guest.name(), runner, false, text));
        }
    }
}
