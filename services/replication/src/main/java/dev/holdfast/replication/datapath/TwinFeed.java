package dev.holdfast.replication.datapath;

import dev.holdfast.storage.mirror.Change;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Hands each change of a session to the node, which applies it to the volume of a live migration (rule L4). If the node's process
 * ends meanwhile, so does the session: it must confirm no write that this volume lacks.
 */
public final class TwinFeed {
    private static final int APPLIED = 0;
    private static final int NO_MORE = 1;
    private static final int FAILED = 2;

    /** The node's end. */
    public interface Twin {
        /** A flush makes all durable. Returns false if the volume takes no more changes. */
        boolean take(Change change) throws IOException;
    }

    private final ControlChannel node;
    private final DataInputStream answers;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    TwinFeed(ControlChannel node) {
        this.node = node;
        this.answers = new DataInputStream(node.socket().input());
    }

    /** Tells the node that each further change comes here. */
    void begin() throws IOException {
        node.write(new ControlChannel.Result(null, null));
    }

    /** Returns whether the node wants more. */
    boolean send(Change change) throws IOException {
        node.socket().output().write(change.encoded().array(), 0, change.size());
        int answer = answers.readUnsignedByte();
        if (answer == FAILED) {
            throw new IOException(answers.readUTF());
        }
        return answer == APPLIED;
    }

    void end() {
        node.close();
        ended.complete(null);
    }

    void awaitEnd() {
        ended.join();
    }

    /** For the node: applies what comes, until the session ends or the volume takes no more. */
    public static void apply(ControlChannel feed, Twin twin) {
        try (feed) {
            DataInputStream in =
                    new DataInputStream(new BufferedInputStream(feed.socket().input()));
            DataOutputStream out = new DataOutputStream(feed.socket().output());
            Change change = new Change();
            boolean goesOn = true;
            while (goesOn) {
                goesOn = answer(change.read(in), twin, out);
            }
        } catch (IOException sessionEnded) {
            // Its owner notices that.
        }
    }

    private static boolean answer(Change change, Twin twin, DataOutputStream out) throws IOException {
        boolean isApplied;
        try {
            isApplied = twin.take(change);
        } catch (IOException failed) {
            out.write(FAILED);
            out.writeUTF(ControlChannel.reason(failed));
            return false;
        }
        out.write(isApplied ? APPLIED : NO_MORE);
        return isApplied;
    }
}
