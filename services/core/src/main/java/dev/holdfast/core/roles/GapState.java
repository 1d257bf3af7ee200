package dev.holdfast.core.roles;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What the gaps of the log are measured with, for one voter.
 *
 * @param ackedSeq the newest own heartbeat that it quoted as acknowledged
 * @param ackedAt its clock at the first heartbeat that quoted it
 * @param waited the longest that another voter got no acknowledgement, since this one's last heartbeat
 * @param spoiled whether another voter was lost as well since then
 * @param announcedUntil log time until which its loss is a rehearsal; null if none is announced
 * @param losses its own, oldest first: at most {@link #KEPT} rehearsed ones, and as many others
 */
public record GapState(
        long ackedSeq,
        Duration ackedAt,
        Duration waited,
        boolean spoiled,
        Duration announcedUntil,
        List<VoterLoss> losses) {

    public static final GapState NONE = new GapState(-1, Duration.ZERO, Duration.ZERO, false, null, List.of());

    /** So many of the newest rehearsals count. */
    public static final int KEPT = 10;

    public GapState {
        losses = List.copyOf(losses);
    }

    /** After a heartbeat of its own, at that log time: it is not lost. */
    public GapState heard(long quoted, Duration sentAt, boolean joins, Duration now) {
        boolean announced = announcedUntil != null && !joins && now.compareTo(announcedUntil) <= 0;
        Duration at = joins || quoted > ackedSeq ? sentAt : ackedAt;
        return new GapState(quoted, at, Duration.ZERO, false, announced ? announcedUntil : null, losses);
    }

    /** Another voter got no acknowledgement for that long. */
    public GapState othersWaited(Duration time) {
        return time.compareTo(waited) > 0
                ? new GapState(ackedSeq, ackedAt, time, spoiled, announcedUntil, losses)
                : this;
    }

    /** Another voter was lost as well. */
    public GapState spoilt() {
        return new GapState(ackedSeq, ackedAt, waited, true, announcedUntil, losses);
    }

    public GapState announced(Duration until) {
        return new GapState(ackedSeq, ackedAt, waited, spoiled, until, losses);
    }

    /** It is fenced. The loss is null if it measured nothing. */
    public GapState lost(VoterLoss loss) {
        List<VoterLoss> kept = new ArrayList<>(losses);
        if (loss != null) {
            kept.add(loss);
            List<VoterLoss> alike = kept.stream()
                    .filter(each -> each.rehearsed() == loss.rehearsed())
                    .toList();
            if (alike.size() > KEPT) {
                kept.remove(alike.getFirst());
            }
        }
        return new GapState(ackedSeq, ackedAt, Duration.ZERO, false, null, kept);
    }
}
