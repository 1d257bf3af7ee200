package dev.holdfast.audit.receipt;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A moment as the clocks showed it. Wall clocks may be wrong, and are set now and then; the clock that a node beats by only
 * counts on, but begins anew with each of its incarnations.
 *
 * @param wall of whoever wrote the record of that moment
 * @param nodes the newest reading of each node's own clock
 */
public record Reading(Instant wall, Map<String, Tick> nodes) {

    /** A node's own clock is known from its heartbeats alone, and may be behind by one at either end. */
    private static final Duration TOLERATED = Duration.ofSeconds(3);

    /** No journal is kept for longer. */
    private static final Duration LONGEST = Duration.ofDays(400);

    /** A node that beats has written one of so many last heartbeats. */
    private static final long LATELY = 50;

    /**
     * A node's own clock.
     *
     * @param life node and incarnation
     * @param offset of the heartbeat that said so
     * @param firstOffset of the first heartbeat of that life that was read
     */
    public record Tick(String life, Duration clock, long offset, long firstOffset) {

        public Tick(String life, Duration clock, long offset) {
            this(life, clock, offset, offset);
        }

        /** What is known of the node after its next heartbeat. */
        public Tick then(Tick next) {
            return life.equals(next.life) ? new Tick(life, next.clock, next.offset, firstOffset) : next;
        }
    }

    public Reading {
        nodes = Map.copyOf(nodes);
    }

    /** The moment so long before; null: this one. */
    public Reading before(Duration since) {
        if (since == null) {
            return this;
        }
        Map<String, Tick> earlier = new HashMap<>();
        nodes.forEach((node, tick) ->
                earlier.put(node, new Tick(tick.life(), tick.clock().minus(since), tick.offset(), tick.firstOffset())));
        return new Reading(wall.minus(since), earlier);
    }

    /**
     * The time from this moment to a later one, as people lived through it: by the wall clocks, unless a node that lived
     * through it, too, says that these are wrong. Empty if neither tells.
     *
     * @param least what has certainly passed
     */
    public Optional<Duration> until(Reading later, Duration least) {
        Duration byWall = Duration.between(wall, later.wall);
        long newest = later.nodes.values().stream().mapToLong(Tick::offset).max().orElse(0);
        // While all are off the log stands still: one that stays dead has written lately, but not since the others are back.
        long returned = later.nodes.values().stream().mapToLong(Tick::firstOffset).max().orElse(0);
        Optional<Duration> byNodes = later.nodes.entrySet().stream()
                .filter(now -> now.getValue().offset() > newest - LATELY && now.getValue().offset() >= returned)
                .filter(now -> nodes.containsKey(now.getKey()) && nodes.get(now.getKey()).life().equals(now.getValue().life()))
                .map(now -> now.getValue().clock().minus(nodes.get(now.getKey()).clock()))
                .max(Duration::compareTo);
        if (byNodes.isPresent()) {
            return byWall.minus(byNodes.get()).abs().compareTo(TOLERATED) > 0 ? byNodes : Optional.of(byWall);
        }
        boolean isPossible =
                !byWall.isNegative() && byWall.plus(TOLERATED).compareTo(least) >= 0 && byWall.compareTo(LONGEST) < 0;
        return isPossible ? Optional.of(byWall) : Optional.empty();
    }
}
