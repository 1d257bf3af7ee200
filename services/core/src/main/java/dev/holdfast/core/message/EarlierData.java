package dev.holdfast.core.message;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a removed guest left on the nodes, as the log knew it when it forgot the guest. A new guest of the same name goes on
 * with it.
 *
 * @param node the last node on which it ran: its live volume is the newest copy
 * @param incarnation that node's incarnation then
 * @param epoch the epoch under which it ran
 * @param lastSentAt the node's clock at the last beat of that incarnation; null if that is not known
 * @param liveCopies nodes that hold a live volume of it
 * @param copies per node the newest complete snapshot it reported
 * @param promotedFrom id of the snapshot that was promoted last; null if none ever was
 * @param inherited what else the cluster before a takeover knew of it; null for a removed guest
 */
public record EarlierData(
        String node,
        Incarnation incarnation,
        long epoch,
        Duration lastSentAt,
        List<String> liveCopies,
        Map<String, Snapshot> copies,
        String promotedFrom,
        Inheritance inherited) {

    public EarlierData {
        liveCopies = List.copyOf(liveCopies);
        copies = Collections.unmodifiableMap(new TreeMap<>(copies));
    }

    /** Of a removed guest. */
    public EarlierData(
            String node, Incarnation incarnation, long epoch, Duration lastSentAt, List<String> liveCopies, Map<String, Snapshot> copies,
            String promotedFrom) {
        this(node, incarnation, epoch, lastSentAt, liveCopies, copies, promotedFrom, null);
    }

    /** The node that holds the newest of it; empty if all that counted was lost. */
    public Optional<String> newestOn() {
        return liveCopies.contains(node)
                ? Optional.of(node)
                : copies.entrySet().stream()
                        .max(Comparator.comparing(Map.Entry::getValue, Snapshot.NEWEST_LAST))
                        .map(Map.Entry::getKey);
    }

    /** The same, without the live volume on that node: its machine was replaced, or it is no node any more. */
    public EarlierData withoutLiveCopyOn(String lost) {
        return new EarlierData(
                node, incarnation, epoch, lastSentAt, liveCopies.stream().filter(each -> !each.equals(lost)).toList(),
                copies, promotedFrom, inherited);
    }
}
