package dev.holdfast.storage.promotion;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.storage.mirror.Change;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.Failure;
import java.io.IOException;
import java.util.Set;

/** Makes a mirror the live volume: a {@link Promotion}, and the replay of its write log (rule M6). Can be run again at any time. */
public record MirrorPromotion(MirrorStore store, VolumeGate gate) {

    private static final Set<VolumeRefusal.Reason> HOPELESS =
            Set.of(VolumeRefusal.Reason.NO_REPLICA, VolumeRefusal.Reason.TOO_OLD);

    /**
     * A refusal begins with {@link Mirror#UNUSABLE} if another try would end alike.
     *
     * @param isOfLastRun false if a later run has written what the mirror lacks
     */
    public Promotion.Outcome run(Promotion.Command command, Mirror mirror, boolean isOfLastRun) {
        try {
            Promotion.Outcome outcome = promote(command, mirror, isOfLastRun);
            return outcome instanceof Promotion.Outcome.Refused(VolumeRefusal refusal)
                            && HOPELESS.contains(refusal.reason())
                    ? refused(refusal.reason(), Mirror.UNUSABLE + refusal.detail())
                    : outcome;
        } catch (IOException failed) {
            return refused(
                    failed instanceof Failure.NoSpace ? VolumeRefusal.Reason.NO_SPACE : VolumeRefusal.Reason.IO,
                    (failed instanceof Change.Damaged ? Mirror.UNUSABLE : "") + Failure.describe(failed));
        }
    }

    private Promotion.Outcome promote(Promotion.Command command, Mirror mirror, boolean isOfLastRun)
            throws IOException {
        // No run came after the mirror's, so none has written to a volume that this very log has completed.
        Promotion promotion = new Promotion(
                store.driver(), gate, earlier -> isOfLastRun && store.passOn(mirror, earlier.epoch(), command.epoch()));
        // Otherwise the order is read again, and a machine may have written to the volume.
        boolean isFirst = !promotion.wasDone(command)
                && store.driver()
                        .origin(store.volume())
                        .filter(made -> made.epoch() >= command.epoch())
                        .isEmpty();
        // After a later run the volume may be that run's, whatever migration was noted before it.
        if (isFirst
                && isOfLastRun
                && store.lastMigration() >= mirror.epoch()
                && store.lastMigration() < command.epoch()) {
            new Discard(store, gate).run(command.floor());
        }
        Promotion.Outcome outcome = promotion.run(command);
        if (outcome instanceof Promotion.Outcome.Promoted promoted) {
            try {
                store.complete(mirror, promoted.snapshot().snapshot(), command.epoch());
            } catch (IOException failed) {
                if (isFirst) {
                    store.driver().discardLive(store.volume());
                }
                throw failed;
            }
        }
        return outcome;
    }

    private static Promotion.Outcome refused(VolumeRefusal.Reason reason, String detail) {
        return new Promotion.Outcome.Refused(new VolumeRefusal(reason, detail));
    }
}
