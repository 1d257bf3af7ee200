package dev.holdfast.core.copy;

import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import java.util.Comparator;

/**
 * The second copy of the writes of one run of a machine. Within a generation the stage only advances.
 *
 * @param generation grows with each connection and each loss
 * @param node that holds it, or held it; null for none
 * @param base the oldest snapshot that its writes complete; null unless it is in sync
 * @param reason why it is lost; null unless it is
 * @param decision number of the decision that recorded this; 0 in a report
 */
public record Mirror(
        long epoch, long generation, Stage stage, String node, Snapshot base, String reason, long decision) {
    /** How the failure of a promotion begins if the mirror's own files are at fault. */
    public static final String UNUSABLE = "its write log is unusable: ";

    private static final Comparator<Mirror> OLDEST_FIRST = Comparator.comparingLong(Mirror::epoch)
            .thenComparingLong(Mirror::generation)
            .thenComparing(Mirror::stage);

    /** Where it stands. */
    public enum Stage {
        SYNCING,
        IN_SYNC,
        LOST,
        OFF
    }

    /** Everything is after null. */
    public boolean isAfter(Mirror other) {
        return other == null || OLDEST_FIRST.compare(this, other) > 0;
    }

    public boolean takesWrites() {
        return stage == Stage.SYNCING || stage == Stage.IN_SYNC;
    }

    /** Rule M4: whether it has every write that was acknowledged to the machine. A later run makes it void. */
    public boolean isCompleteFor(LastWriter writer) {
        return stage == Stage.IN_SYNC && node != null && base != null && writer != null && writer.epoch() == epoch;
    }

    public Mirror recordedAs(long number) {
        return new Mirror(epoch, generation, stage, node, base, reason, number);
    }

    public Mirror lost(String why) {
        return new Mirror(epoch, generation, Stage.LOST, node, null, why, decision);
    }

    @Override
    public String toString() {
        return description().text();
    }

    public Reason description() {
        return switch (stage) {
            case SYNCING -> Reason.of("mirror-syncing", "mirror on %s is syncing", node);
            case IN_SYNC -> Reason.of("mirror-in-sync", "mirror on %s is in sync", node);
            case LOST ->
                node == null
                        ? Reason.of("no-mirror", "no mirror: %s", reason)
                        : Reason.of("mirror-lost", "mirror on %s is lost: %s", node, reason);
            case OFF -> Reason.of("mirror-off", "replicated by snapshots alone");
        };
    }
}
