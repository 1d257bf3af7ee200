package dev.holdfast.operations.iso;

import dev.holdfast.host.network.Duplex;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Size;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Sends one stream to several nodes at once, piece by piece. A node that fails is left out, and the others go on. */
final class IsoReceivers implements AutoCloseable {

    private static final Duration SILENT_FOR = Duration.ofSeconds(60);

    /** A read or write on a connection. */
    interface Step<T> {
        T take() throws IOException;
    }

    private final Map<String, Duplex> open = new LinkedHashMap<>();
    private final Map<String, String> failures = new TreeMap<>();

    /** A {@link Failure} of the connection counts for that node alone. */
    void add(String node, Supplier<Duplex> connection) {
        try {
            open.put(node, connection.get());
        } catch (Failure refused) {
            failures.put(node, refused.getMessage().replaceFirst("^refused: ", ""));
        }
    }

    /**
     * Returns early if no node is left.
     *
     * @param done hears how many bytes are sent, first 0
     * @throws IOException if the content ends early
     */
    void send(InputStream content, long bytes, LongConsumer done) throws IOException {
        byte[] piece = new byte[1 << 16];
        for (long sent = 0; !open.isEmpty(); ) {
            done.accept(sent);
            int length = (int) Math.min(piece.length, bytes - sent);
            if (length == 0) {
                return;
            }
            if (content.readNBytes(piece, 0, length) < length) {
                throw new EOFException("it ended after " + Size.of(sent) + " of " + Size.of(bytes));
            }
            each(node -> {
                node.out().write(piece, 0, length);
                return "";
            });
            sent += length;
        }
    }

    /** The nodes that say that it is done. */
    List<String> confirmed() {
        each(node -> new DataInputStream(node.in()).readUTF());
        return List.copyOf(open.keySet());
    }

    /** Of each node that was left out, why. */
    Map<String, String> failures() {
        return failures;
    }

    /** Closes the connection if the step takes too long: a node whose disk hangs keeps it alive. */
    static <T> T patiently(Duplex connection, Step<T> step) throws IOException {
        CompletableFuture<Void> timer = new CompletableFuture<>();
        timer.orTimeout(SILENT_FOR.toSeconds(), TimeUnit.SECONDS).exceptionally(_ -> {
            end(connection);
            return null;
        });
        try {
            return step.take();
        } catch (IOException failed) {
            throw timer.isDone()
                    ? new IOException("nothing moved for " + SILENT_FOR.toSeconds() + " s", failed)
                    : failed;
        } finally {
            timer.complete(null);
        }
    }

    private interface Exchange {
        /** Why the node has failed; empty if it has not. */
        String with(Duplex node) throws IOException;
    }

    private void each(Exchange exchange) {
        for (String name : List.copyOf(open.keySet())) {
            Duplex node = open.get(name);
            String failure;
            try {
                failure = patiently(node, () -> exchange.with(node));
            } catch (IOException cut) {
                failure = "the connection was cut" + (cut.getMessage() == null ? "" : " (" + cut.getMessage() + ")");
            }
            if (!failure.isEmpty()) {
                failures.put(name, failure);
                end(open.remove(name));
            }
        }
    }

    private static void end(Duplex connection) {
        try {
            connection.close();
        } catch (IOException closedAlready) {
            // The node deletes what is not whole, however the connection ends.
        }
    }

    @Override
    public void close() {
        open.values().forEach(IsoReceivers::end);
    }
}
