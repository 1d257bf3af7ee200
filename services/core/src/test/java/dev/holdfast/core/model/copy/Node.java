package dev.holdfast.core.model.copy;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.volume.Snapshot;

/**
 * One node and its disk. The model follows one write, which the first run had acknowledged after its last snapshot.
 *
 * @param isDamaged whether its disk cannot be read
 * @param runs epoch under which it runs the machine; 0 for not
 * @param replica its newest one; null for none
 * @param hasLog whether it holds the write log of the first run, which has the write
 */
public record Node(
        String name,
        boolean isUp,
        boolean isDamaged,
        long runs,
        Copy live,
        Snapshot replica,
        Copy ofReplica,
        boolean hasLog,
        Copy branch)
        implements Buildable<Node> {

    /** What a volume, replica or branch holds. */
    public enum Copy {
        NONE,
        WITHOUT_WRITE,
        WITH_WRITE
    }

    public static RecordBuilder<Node> builder() {
        return RecordBuilder.from(new Node("", true, false, 0, Copy.NONE, null, Copy.NONE, false, Copy.NONE));
    }

    /** Whether the machine could be started here with the write. */
    boolean offersWrite() {
        return isUp && !isDamaged && (live == Copy.WITH_WRITE || ofReplica == Copy.WITH_WRITE || hasLog);
    }

    /** Whether its disk has the write, apart from a volume that the machine runs on. */
    boolean keepsWrite() {
        return runs == 0 && live == Copy.WITH_WRITE
                || ofReplica == Copy.WITH_WRITE
                || hasLog
                || branch == Copy.WITH_WRITE;
    }

    Node withLiveAsBranch() {
        return with(Node::branch, live == Copy.WITH_WRITE ? live : branch).with(Node::live, Copy.NONE);
    }
}
