package dev.holdfast.replication.mirror;

import dev.holdfast.replication.transfer.Tunnel;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.zip.CRC32C;

/** What source and target of a live migration say to each other, in the order of {@link Word}. For one thread, and its own pings. */
final class MigrationChannel implements Closeable {
    private static final int LONGEST = 128 << 10;
    private static final Word[] WORDS = Word.values();

    /** Travels by its position, with a length, a checksum and that many bytes. */
    enum Word {
        /** Target: its volume gets each write. */
        PREPARED,
        /** Target: QEMU waits; with its version, devices and processor. */
        READY,
        /** Source: a piece of the memory; an empty one is the last. */
        MEMORY,
        /** Target: QEMU has taken the memory, and is paused. */
        LOADED,
        /** Source: its QEMU has ended. */
        RUN,
        FAILED,
        PING
    }

    private final Tunnel tunnel;
    private final byte[] received = new byte[LONGEST];
    private volatile boolean closed;

    MigrationChannel(Tunnel tunnel) {
        this.tunnel = tunnel;
        Thread.ofPlatform().daemon().name("migration-pings").start(() -> {
            try {
                while (!closed) {
                    say(Word.PING, "");
                    Thread.sleep(Duration.ofSeconds(1));
                }
            } catch (IOException | InterruptedException ended) {
                closed = true;
            }
        });
    }

    boolean isClosed() {
        return closed;
    }

    void say(Word word, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        send(word, bytes, bytes.length);
    }

    /** @throws IOException with the other side's reason if it has failed */
    String expect(Word word) throws IOException {
        return new String(received, 0, receive(word), StandardCharsets.UTF_8);
    }

    void sendMemory(InputStream qemu) throws IOException {
        byte[] piece = new byte[LONGEST];
        for (int bytes = qemu.read(piece); bytes > 0; bytes = qemu.read(piece)) {
            send(Word.MEMORY, piece, bytes);
        }
        send(Word.MEMORY, piece, 0);
    }

    void receiveMemory(OutputStream qemu) throws IOException {
        for (int bytes = receive(Word.MEMORY); bytes > 0; bytes = receive(Word.MEMORY)) {
            qemu.write(received, 0, bytes);
        }
    }

    private synchronized void send(Word word, byte[] bytes, int length) throws IOException {
        tunnel.out().writeByte(word.ordinal());
        tunnel.out().writeInt(length);
        tunnel.out().writeInt(checksum(word.ordinal(), bytes, length));
        tunnel.out().write(bytes, 0, length);
        tunnel.out().flush();
    }

    private int receive(Word expected) throws IOException {
        while (true) {
            int word = tunnel.in().readUnsignedByte();
            int length = Math.clamp(tunnel.in().readInt(), 0, LONGEST);
            int checksum = tunnel.in().readInt();
            tunnel.in().readFully(received, 0, length);
            if (word >= WORDS.length || checksum != checksum(word, received, length)) {
                throw new IOException("the network has damaged a message");
            }
            if (WORDS[word] == expected) {
                return length;
            }
            if (WORDS[word] != Word.PING) {
                throw new IOException(
                        WORDS[word] == Word.FAILED
                                ? new String(received, 0, length, StandardCharsets.UTF_8)
                                : "unexpected " + WORDS[word]);
            }
        }
    }

    private static int checksum(int word, byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(word);
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }

    /** Waits for the other side to close. Closed first, the connection could be reset, and the last word lost. */
    void awaitEnd() {
        try {
            tunnel.in().skipNBytes(LONGEST);
        } catch (IOException ended) {
            closed = true;
        }
    }

    @Override
    public void close() {
        closed = true;
        tunnel.close();
    }
}
