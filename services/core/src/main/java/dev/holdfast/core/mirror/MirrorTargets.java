package dev.holdfast.core.mirror;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the node for the mirror of one run, and leaves one alone for a while that has failed. */
public record MirrorTargets(String owner, Map<String, Rest> rests) {
    private static final Duration FIRST_REST = Duration.ofSeconds(2);
    private static final Duration LONGEST_REST = Duration.ofMinutes(5);

    /** No mirror goes to that incarnation until then. */
    public record Rest(Incarnation of, Duration length, Duration until) {}

    /** Not before it has a replica of this run: the write log would grow all through a first copy. */
    Optional<NodeState> next(GuestState guest, MirrorFacts.Others others, Duration now) {
        Stream<NodeState> possible = possible(guest, others);
        if (guest.openMigration().isPresent()) {
            return possible.findFirst();
        }
        return possible.filter(each ->
                        each.isLive() && !rests(each, now) && !others.failing().contains(each.name()))
                .findFirst()
                .filter(best -> others.replicated().contains(best.name()));
    }

    /** Whether the mirror is better ended on its present node. */
    boolean shouldLeave(String present, GuestState guest, MirrorFacts.Others others, Duration now) {
        return possible(guest, others)
                .filter(each -> each.name().equals(present))
                .findFirst()
                .map(there -> !MirrorChoice.couldStart(guest, there, others.guests())
                        && next(guest, others, now)
                                .filter(other -> MirrorChoice.couldStart(guest, other, others.guests()))
                                .isPresent())
                .orElse(true);
    }

    /** The node that is to take the mirror from one that could keep it a little longer. */
    Optional<NodeState> successor(String present, GuestState guest, MirrorFacts.Others others, Duration now) {
        boolean canWait = !guest.replication().isPaused()
                && others.nodes().stream().anyMatch(node -> node.name().equals(present) && node.isLive());
        return canWait && shouldLeave(present, guest, others, now) ? next(guest, others, now) : Optional.empty();
    }

    /** Each failure holds the machine's writes for a moment, so the rests double. */
    MirrorTargets afterFailure(MirrorState.Link link, Duration now) {
        Rest last = rests.get(link.node());
        boolean again = last != null
                && last.of().equals(link.incarnation())
                && now.compareTo(last.until().plus(LONGEST_REST)) < 0;
        Duration length = again ? Collections.min(List.of(last.length().multipliedBy(2), LONGEST_REST)) : FIRST_REST;
        return new MirrorTargets(
                owner, Sorted.with(rests, link.node(), new Rest(link.incarnation(), length, now.plus(length))));
    }

    private Stream<NodeState> possible(GuestState guest, MirrorFacts.Others others) {
        return MirrorChoice.ranked(guest, owner, others.nodes(), others.guests()).stream();
    }

    private boolean rests(NodeState target, Duration now) {
        Rest rest = rests.get(target.name());
        return rest != null && rest.of().equals(target.incarnation()) && now.compareTo(rest.until()) < 0;
    }
}
