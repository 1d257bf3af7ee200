package dev.holdfast.simulator.invariant.promise;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.Invariant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** A guard's "yes" and the heartbeats of its node never contradict each other (rules V2, V4 and V6). */
public final class PromisesAreKept extends Invariant {
    private record Pair(NodeLife voter, String node) {}

    /** The newest heartbeat of each node that the log has taken. */
    private final Map<String, Heartbeat> newest = new HashMap<>();

    private final Map<String, Long> newestSentAt = new HashMap<>();

    /** The "yes" that ends last. */
    private final Map<Pair, GuardStep.Answered> promised = new HashMap<>();

    @Override
    public String sentence() {
        return "a guard promises only what its newest heartbeat on the log names, and releases no node that may still run on its word";
    }

    @Override
    public void guard(GuardStep step) {
        if (step instanceof GuardStep.Answered answer && answer.yes()) {
            Heartbeat beat = newest.get(answer.voter());
            if (beat == null
                    || !beat.incarnation().equals(answer.voterIncarnation())
                    || !promises(beat, answer.node())) {
                fail("the guard of " + answer.voter() + " promises " + answer.node()
                        + ", which the log takes as released");
            }
            promised.merge(
                    new Pair(new NodeLife(answer.voter(), answer.voterIncarnation()), answer.node()),
                    answer,
                    (one, other) -> end(one) > end(other) ? one : other);
        }
    }

    @Override
    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        // Not by incarnation: a host whose disk went back may repeat one that the log has lost.
        if (sentNanos >= newestSentAt.getOrDefault(beat.node(), 0L)) {
            newestSentAt.put(beat.node(), sentNanos);
            Heartbeat before = newest.put(beat.node(), beat);
            if (before != null && !before.bootId().equals(beat.bootId())) {
                // Rule V6: a new guard knows nothing of them, also if it repeats the incarnation.
                promised.keySet().removeIf(pair -> pair.voter().node().equals(beat.node()));
            }
        }
        for (String node : beat.guard() == null ? Set.<String>of() : newest.keySet()) {
            GuardStep.Answered yes = promises(beat, node)
                    ? null
                    : promised.get(new Pair(new NodeLife(beat.node(), beat.incarnation()), node));
            if (yes != null && yes.at() < sentNanos && sentNanos < end(yes)) {
                fail(beat.node() + " releases " + node + " " + (end(yes) - sentNanos) / 1_000_000
                        + " ms before its promise is over");
            }
        }
    }

    private static long end(GuardStep.Answered yes) {
        return yes.sentAt() + yes.ask().span().toNanos();
    }

    private static boolean promises(Heartbeat beat, String node) {
        return beat.guard() != null && beat.guard().promises(node);
    }
}
