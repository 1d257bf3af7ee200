package dev.holdfast.view.overview;

import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.Ending;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.Occurrence;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decisions as a person reads them: without incarnations, epochs and offsets, and without the steps between cause and effect. It is told
 * of each decision, the oldest first.
 */
@NullMarked
public final class PlainEvents {
    /** By guest, the run that is handing it over in a live migration. */
    private final Map<String, Runner> departing = new HashMap<>();

    /** Empty for a routine step. */
    public Optional<String> next(Occurrence occurrence) {
        if (!(occurrence instanceof Occurrence.Decided decided)) {
            return Optional.of(summary(occurrence));
        }
        Event event = decided.decision().event();
        if (event instanceof MirrorEvent.MigrationChanged changed) {
            departing.compute(
                    changed.guest(),
                    (_, _) -> changed.migration().failure() == null
                            ? changed.migration().source()
                            : null);
        }
        boolean hasMoved = event instanceof GuestEvent.RunnerDischarged over
                && over.ending() != Ending.LOST
                && over.runner().equals(departing.get(over.guest()));
        return hasMoved || isRoutine(event) ? Optional.empty() : Optional.of(summary(occurrence));
    }

    private static boolean isRoutine(Event event) {
        return event instanceof NodeEvent.NodeChecked
                || event instanceof GuestEvent.GuestRequested
                || event instanceof GuestEvent.ReplicateNow
                || event instanceof GuestEvent.ReplicateFinal
                || event instanceof GuestEvent.FinalSnapshotKnown
                || event instanceof GuestEvent.HoldReplication
                || event instanceof GuestEvent.SetAside;
    }

    /** It begins with the name of its node or guest, if the stored summary does. */
    public static String summary(Occurrence occurrence) {
        return switch (occurrence) {
            case Occurrence.Asked asked -> ofCommand(asked.command());
            case Occurrence.Decided decided ->
                switch (decided.decision().event()) {
                    case NodeEvent event -> ofNode(event, decided.decision().cause());
                    case GuestEvent event -> ofGuest(event);
                    case ClusterEvent event -> event.summary();
                };
        };
    }

    private static String ofCommand(OperatorCommand command) {
        String type = command.request().getClass().getSimpleName();
        String words = type.replaceAll("(?<=.)([A-Z])", " $1").toLowerCase(Locale.ROOT);
        return "%s sent the command \"%s\" for %s%s"
                .formatted(
                        command.who(),
                        words,
                        command.request().target(),
                        command.why().isBlank() ? "" : ": " + command.why());
    }

    private static String ofNode(NodeEvent event, Cause cause) {
        return switch (event) {
            case NodeEvent.NodeJoined it -> it.node() + (it.previous() == null ? " has joined" : " is back");
            case NodeEvent.NodeSuspected it -> it.node() + " has sent no heartbeat" + silence(cause);
            case NodeEvent.SuspicionCleared it -> it.node() + " sends heartbeats again";
            case NodeEvent.NodeFenced it -> it.node() + " is fenced: " + PlainReason.of(it.proof());
            case NodeEvent.NodeLapsed it ->
                it.node()
                        + (it.reason() == Lapsed.Reason.STOPPED ? " has stopped: " : " has lost its lease: ")
                        + it.detail();
            case NodeEvent.NodeDraining it -> it.node() + " is being drained";
            case NodeEvent.NodeShuttingDown it -> it.node() + " is being shut down";
            case NodeEvent.PromisesRestored it -> it.node() + " gets promises again: its fence would no longer help";
            case NodeEvent.PromisesEnded it -> it.node() + " gets no more promises, and will be fenced: " + it.reason();
            case NodeEvent.NodeReplaced it -> it.node() + " is replaced: its old host can no longer join";
            default -> event.summary();
        };
    }

    private static String silence(Cause cause) {
        return cause.evidence().stream()
                .map(Evidence::proven)
                .min(Duration::compareTo)
                .map(proven -> " for " + Span.of(proven))
                .orElse(" for a while");
    }

    private static String ofGuest(GuestEvent event) {
        return switch (event) {
            case GuestEvent.StartGuest it ->
                it.guest() + (it.incoming() == null ? " is starting on " : " is migrating live to ") + it.node();
            case GuestEvent.StartConfirmed it ->
                it.guest() + " started on " + it.runner().node();
            case GuestEvent.StopGuest it ->
                it.guest() + " is stopping on " + it.node() + ": " + PlainReason.of(it.reason());
            case GuestEvent.RunnerDischarged it ->
                it.guest() + " no longer runs on " + it.runner().node()
                        + switch (it.ending()) {
                            case ASKED -> "";
                            case LOST -> ": its node was lost";
                            default ->
                                ": "
                                        + PlainReason.of(it.proof())
                                                .replace(
                                                        " under epoch "
                                                                + it.runner().epoch(),
                                                        "");
                        };
            case GuestEvent.PromoteReplica it ->
                it.guest() + " is to start from its " + (it.mirror() == null ? "replica" : "mirror") + " on "
                        + it.node();
            case GuestEvent.PromotionCompleted it ->
                it.guest() + " has its volume on " + it.node() + " now" + loss(it.dataLoss());
            default -> event.summary();
        };
    }

    private static String loss(@Nullable Duration lost) {
        if (lost == null) {
            return ": how much data was lost is not known";
        }
        return lost.isZero() ? ": no data was lost" : ": the writes of up to " + Span.of(lost) + " were lost";
    }
}
