package dev.holdfast.console.manage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** What a browser has sent of a file and the nodes have not got yet. A browser that sends too far ahead loses its upload. */
final class Pieces extends InputStream {

    /** Twice what {@code isos.js} sends ahead. */
    static final int MOST_BYTES = 8 << 20;

    private static final int MOST_PIECES = 256;
    private static final int SILENT_SECONDS = 60;

    private final BlockingQueue<byte[]> waiting = new ArrayBlockingQueue<>(MOST_PIECES);
    private final AtomicLong waitingBytes = new AtomicLong();
    private final BooleanSupplier goesOn;
    private ByteBuffer current = ByteBuffer.allocate(0);
    private volatile boolean isClosed;

    Pieces(BooleanSupplier goesOn) {
        this.goesOn = goesOn;
    }

    /** Never waits. */
    void add(byte[] piece) {
        if (isClosed || waitingBytes.addAndGet(piece.length) > MOST_BYTES || !waiting.offer(piece)) {
            close();
        }
    }

    @Override
    public int read() throws IOException {
        return Byte.toUnsignedInt(filled().get());
    }

    @Override
    public int read(byte[] into, int at, int most) throws IOException {
        if (most == 0) {
            return 0;
        }
        int length = Math.min(most, filled().remaining());
        current.get(into, at, length);
        return length;
    }

    private ByteBuffer filled() throws IOException {
        for (int silent = 0; !current.hasRemaining(); silent++) {
            if (isClosed || !goesOn.getAsBoolean()) {
                throw new IOException("the upload was cut");
            }
            if (silent == SILENT_SECONDS) {
                throw new IOException("the browser sent nothing for " + SILENT_SECONDS + " s");
            }
            if (next() instanceof byte[] piece) {
                waitingBytes.addAndGet(-piece.length);
                current = ByteBuffer.wrap(piece);
            }
        }
        return current;
    }

    private byte[] next() throws IOException {
        try {
            return waiting.poll(1, TimeUnit.SECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new IOException("the console stops", ending);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        waiting.clear();
    }
}
