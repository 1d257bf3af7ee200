package dev.holdfast.view.overview;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.message.OperatorCommand.NodeRequest;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.view.read.Occurrence;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Which lines of the timeline are wanted. A node and a guest may have the same name, so it is asked for one or the other.
 *
 * @param guest null for no matter which
 * @param node null for no matter which
 */
public record EventFilter(String guest, String node, Instant since) implements Predicate<Occurrence> {

    @Override
    public boolean test(Occurrence occurrence) {
        boolean wanted = guest == null && node == null
                || guest != null && isAboutGuest(occurrence) && occurrence.entity().equals(guest)
                || node != null && isAboutNode(occurrence) && occurrence.entity().equals(node);
        return wanted && !occurrence.at().isBefore(since);
    }

    /**
     * The same, with what happened to the guest under its earlier names, and without what another guest did under its name.
     *
     * @param known holds the answers to the requests that are judged
     */
    public Predicate<Occurrence> acrossRenames(Aliases aliases, List<Occurrence> known) {
        if (guest == null || aliases.all().isEmpty()) {
            return this;
        }
        Map<String, Long> answered = new HashMap<>();
        for (Occurrence each : known) {
            if (each instanceof Occurrence.Decided decided
                    && decided.decision().event() instanceof ClusterEvent.CommandAnswered answer) {
                answered.put(answer.commandId(), decided.decision().sequence());
            }
        }
        return occurrence -> {
            long decision = switch (occurrence) {
                case Occurrence.Decided decided -> decided.decision().sequence();
                case Occurrence.Asked asked -> answered.getOrDefault(asked.command().id(), Long.MAX_VALUE);
            };
            boolean isOfGuest = aliases.isSame(occurrence.entity(), decision, guest);
            return (isOfGuest || node != null) && new EventFilter(isOfGuest ? occurrence.entity() : null, node, since).test(occurrence);
        };
    }

    private static boolean isAboutGuest(Occurrence occurrence) {
        return switch (occurrence) {
            case Occurrence.Asked asked ->
                !(asked.command().request() instanceof NodeRequest);
            case Occurrence.Decided decided -> switch (decided.decision().event()) {
                case GuestEvent about -> true;
                case NodeEvent other -> false;
                // An answer names its target, whichever it is.
                case ClusterEvent cluster -> cluster instanceof ClusterEvent.CommandAnswered;
            };
        };
    }

    private static boolean isAboutNode(Occurrence occurrence) {
        return switch (occurrence) {
            case Occurrence.Asked asked -> !isAboutGuest(asked);
            case Occurrence.Decided decided -> switch (decided.decision().event()) {
                case NodeEvent about -> true;
                case GuestEvent other -> false;
                case ClusterEvent cluster -> cluster instanceof ClusterEvent.CommandAnswered;
            };
        };
    }
}
