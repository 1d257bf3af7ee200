package dev.holdfast.core.mirror;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.Optional;

/** Where the mirror of one run stands on the node that runs it. {@link Mirroring} has the transitions. */
public sealed interface MirrorState {
    /** One generation: a single connection to that incarnation (rule M5). */
    record Link(String node, Incarnation incarnation, long generation) {}

    /** The log does not show the run yet, or its QEMU does not listen. */
    record Starting() implements MirrorState {}

    /** A write counts as soon as the local disk has it. */
    record Alone() implements MirrorState {}

    /** The link is being made, and is not reported yet. */
    record Connecting(Link link) implements MirrorState {}

    /**
     * Each write goes to the mirror, which still lacks a snapshot to build on.
     *
     * @param binds whether the log counts on it already, because it feeds the source of a live migration (rule L4)
     */
    record Syncing(Link link, boolean binds) implements MirrorState {
        static Syncing bound(Link link) {
            return new Syncing(link, true);
        }

        static Syncing unbound(Link link) {
            return new Syncing(link, false);
        }
    }

    /** The mirror has every acknowledged write, and the log may count on that (rule M3). */
    record InSync(Link link) implements MirrorState {}

    /** As {@link InSync}. Each write also goes to the next mirror, which lacks its snapshot and is not reported (rule M11). */
    record Leaving(Link link, Link next, Duration since) implements MirrorState {}

    /** The next mirror is reported as in sync. The log may count on either, until it shows that report (rule M11). */
    record Switching(Link link, Link next) implements MirrorState {}

    /** As {@link InSync}, for a link that an earlier process of the service has made (rule M10). */
    record Adopting(Link link) implements MirrorState {}

    /** The mirror's end is reported. Writes may wait until the log shows it (rule M2). */
    record Ending() implements MirrorState {}

    /** As {@link Ending}, for a run that an earlier process of the service has mirrored. */
    record TakingOver() implements MirrorState {}

    /** The paused target of a live migration, linked to its source. */
    record Arriving(Link link) implements MirrorState {}

    /** That target runs, and has reported it. Its first snapshot is put off for a moment. */
    record Arrived(Link link) implements MirrorState {}

    /**
     * A target that has the whole machine, and lost its channel before the source's word. The source may repeat that.
     *
     * @param sourceEndedAt when the log first showed that the source's run has ended; null before
     */
    record Unheard(Duration sourceEndedAt) implements MirrorState {}

    /** A target whose source will not be heard any more. */
    record Orphan() implements MirrorState {}

    /** The source of a live migration that has handed over. It never reports again (rule L2). */
    record HandedOver() implements MirrorState {}

    /** The log has ended the run. Nothing is reported or released, so what it has recorded stays true. */
    record Over() implements MirrorState {}

    /** The link that is reported to take writes, while the mirror is tended. */
    default Optional<Link> openLink() {
        if (this instanceof Syncing syncing) {
            return Optional.of(syncing.link());
        }
        if (this instanceof Leaving leaving) {
            return Optional.of(leaving.link());
        }
        return this instanceof InSync inSync ? Optional.of(inSync.link()) : Optional.empty();
    }

    /** The link that {@link MirrorFacts#link} describes. */
    default Optional<Link> presentLink() {
        return switch (this) {
            case Connecting(Link link) -> Optional.of(link);
            case Switching(Link link, Link _) -> Optional.of(link);
            case Adopting(Link link) -> Optional.of(link);
            case Arriving(Link link) -> Optional.of(link);
            case Arrived(Link link) -> Optional.of(link);
            default -> openLink();
        };
    }

    /** The link that is to take the place of the present one. {@link MirrorFacts#next} describes it. */
    default Optional<Link> nextLink() {
        if (this instanceof Leaving leaving) {
            return Optional.of(leaving.next());
        }
        return this instanceof Switching switching ? Optional.of(switching.next()) : Optional.empty();
    }

    /** As {@link #isBound}, for one of its links. */
    default boolean binds(Link link) {
        return isBound() && !(this instanceof Leaving leaving && leaving.next().equals(link));
    }

    /** Whether writes may be waiting for the log. */
    default boolean awaitsLog() {
        return this instanceof Ending || this instanceof TakingOver;
    }

    /** Whether the link can be given up only by a decision (rules M2 and L4). */
    default boolean isBound() {
        return this instanceof InSync
                || this instanceof Leaving
                || this instanceof Switching
                || this instanceof Adopting
                || this instanceof Ending
                || this instanceof Arrived
                || this instanceof Syncing syncing && syncing.binds();
    }

    /** Whether a live migration may begin from here. */
    default boolean mayDepart() {
        return this instanceof Alone || openLink().isPresent();
    }
}
