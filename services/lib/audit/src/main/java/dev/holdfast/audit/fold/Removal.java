package dev.holdfast.audit.fold;

import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.GuestRemoved;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.Optional;

/** What a guest left on the nodes when it was removed: the present state knows nothing of it any more. */
public final class Removal {

    /**
     * What the journal says of one removal.
     *
     * @param isKnown false if the command is not in the journal, so that data may be left anywhere
     * @param left empty also if the command was refused, if the guest never ran, or if it is not forgotten yet
     * @param storedAs the storage name of the guest that was forgotten, or whose data was to be deleted; null for neither
     * @param spec of the guest that was forgotten; null for none
     */
    public record Found(boolean isKnown, Optional<EarlierData> left, String storedAs, GuestSpec spec) {}

    private Removal() {}

    /**
     * Looks for it from the command that removed the guest.
     *
     * @param past begins before that command
     * @param command its id
     */
    public static Found find(Past past, String command, String guest) {
        boolean asked = false;
        while (past.hasNext()) {
            Past.Turn turn = past.next();
            asked |= turn.input().body() instanceof OperatorCommand read && read.id().equals(command);
            ClusterState state = turn.before();
            for (JournalDecision decided : turn.decisions()) {
                Event event = decided.decision().event();
                if (event instanceof CommandAnswered answer && answer.commandId().equals(command) && !answer.accepted()) {
                    return new Found(true, Optional.empty(), null, null);
                }
                if (event instanceof CommandAnswered answer && answer.commandId().equals(command) && isDeletion(turn)) {
                    return new Found(true, Optional.empty(), turn.before().storage().names().storageName(guest), null);
                }
                if (event instanceof GuestRemoved removed && removed.guest().equals(guest) && asked) {
                    Optional<GuestState> last = Optional.ofNullable(state.guests().get(guest));
                    return new Found(
                            true, last.flatMap(GuestState::data), last.map(known -> known.spec().storageName()).orElse(null),
                            last.map(GuestState::spec).orElse(null));
                }
                // Its end may be decided in the same turn as its removal.
                if (event instanceof GuestEvent own && own.guest().equals(guest)) {
                    state = Fold.apply(state, event);
                }
            }
        }
        return new Found(asked, Optional.empty(), null, null);
    }

    private static boolean isDeletion(Past.Turn turn) {
        return turn.input().body() instanceof OperatorCommand command && command.request() instanceof OperatorCommand.DeleteGuestData;
    }
}
