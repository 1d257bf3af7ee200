package dev.holdfast.audit.check;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.InputReader;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Whether the witnesses of a fence by silence had released the node (rule V5), by their own heartbeats. Written apart from the
 * core, so that its mistakes do not hide here.
 */
final class FenceReleases {

    /** A witness whose newest heartbeat is older than so many records is not judged. */
    private static final int KEPT = 1000;

    private final InputReader reader;

    /** Only a fence has them decoded. */
    private final Deque<JournalInput> heartbeatLog = new ArrayDeque<>();

    FenceReleases(Codecs codecs) {
        this.reader = new InputReader(codecs);
    }

    void take(JournalInput input) {
        if (input.at().topic().equals(TopicCatalogue.NODE_HEARTBEATS.name())) {
            heartbeatLog.addLast(input);
            if (heartbeatLog.size() > KEPT) {
                heartbeatLog.removeFirst();
            }
        }
    }

    /** Says what is wrong if the decision fences a node that is still promised. */
    Optional<String> take(Decision decision) {
        if (decision.cause().rule() != Rule.R6_SILENCE || !(decision.event() instanceof NodeEvent.NodeFenced fenced)) {
            return Optional.empty();
        }
        List<Heartbeat> beats = heartbeatLog.stream()
                .map(input -> reader.read(Consumed.of(input)).input().body())
                .filter(Heartbeat.class::isInstance)
                .map(Heartbeat.class::cast)
                .toList();
        List<Evidence> evidence = decision.cause().evidence();
        List<String> promising = evidence.stream()
                .filter(witness -> promises(witness, fenced.node(), beats))
                .map(Evidence::witness)
                .toList();
        return promising.isEmpty() || evidence.size() - promising.size() >= Majority.WITNESSES
                ? Optional.empty()
                : Optional.of("fences " + fenced.node() + ", which the newest heartbeat of "
                        + String.join(" and ", promising) + " does not release");
    }

    /** The newest by its number: the log may hold an older one again. */
    private static boolean promises(Evidence witness, String node, List<Heartbeat> beats) {
        return beats.stream()
                .filter(beat -> beat.node().equals(witness.witness())
                        && beat.incarnation().equals(witness.incarnation()))
                .max(Comparator.comparingLong(Heartbeat::seq))
                .map(Heartbeat::guard)
                .map(guard -> guard.heard().get(node))
                .filter(HeardGuard::promised)
                .isPresent();
    }
}
