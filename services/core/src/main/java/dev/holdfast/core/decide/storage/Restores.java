package dev.holdfast.core.decide.storage;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.message.OperatorCommand.ReplaceVolume;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.VolumeReplacement;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A staged backup replaces a guest's volume only while nothing can run the guest, and no replica of the earlier data
 * can be promoted. Each start carries the order until one is confirmed.
 */
public final class Restores {

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9-]{1,64}");

    private Restores() {}

    public static Answer answer(Turn turn, GuestState guest, ReplaceVolume request, String who) {
        Reason refusal = refusal(guest, request);
        if (refusal != null) {
            return Answer.no(refusal);
        }
        VolumeReplacement order = new VolumeReplacement(
                request.backup(), request.label(), turn.state().epochs());
        turn.decide(
                Rule.OPERATOR,
                new StorageEvent.ReplacementOrdered(guest.name(), request.node(), StoredText.of(who), order));
        return Answer.yes(
                Reason.of("restore-ordered", "%s starts from backup %s next time", guest.name(), request.backup()));
    }

    private static Reason refusal(GuestState guest, ReplaceVolume request) {
        String node = request.node();
        if (!ID.matcher(request.backup()).matches()
                || !ID.matcher(request.label()).matches()) {
            return Reason.of("invalid-backup-label", "backup and label must each be 1 to 64 letters, digits or '-'");
        }
        if (guest.removing()) {
            return Reason.of("being-removed", "%s is being removed", guest.name());
        }
        if (guest.isWanted()
                || !(guest.phase() instanceof GuestPhase.Idle)
                || !guest.runners().isEmpty()) {
            return Reason.of("not-stopped", "%s is not stopped", guest.name());
        }
        if (!guest.hasNewestVolumeOn(node)) {
            return Reason.of(
                    "volume-elsewhere", "the newest volume of %s is not on %s", guest.name(), StoredText.of(node));
        }
        return guest.spec().nodes().allowed().equals(List.of(node))
                ? null
                : Reason.of(
                        "restore-needs-one-node",
                        "%s may start from a replica of its present data; set nodes.allowed to %s",
                        guest.name(),
                        node);
    }
}
