package dev.holdfast.replication.datapath;

import dev.holdfast.guard.relay.RelayHandshake;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.storage.mirror.Change;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves NBD (its doc/proto.md) to QEMU as the second copy of a machine's disks. It stores nothing, and hands each write on. */
public final class DiskRelay implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRelay.class);

    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int REPLY_MAGIC = 0x67446698;
    private static final int CHUNK_MAGIC = 0x668e33ef;

    /** Flags and type of a structured reply that has one chunk. */
    private static final int STATUS_AND_DONE = 0x10005;

    private static final int ERROR_AND_DONE = 0x18001;
    private static final int HOLE_OF_ZEROS = 3;

    private static final int WRITE = 1;
    private static final int DISCONNECT = 2;
    private static final int FLUSH = 3;
    private static final int WRITE_ZEROES = 6;
    private static final int BLOCK_STATUS = 7;
    private static final int EIO = 5;

    /** One disk; its file is named from the volume on. */
    public record Export(String file, long bytes) implements Serializable {}

    private final ServerSocketChannel listening;
    private final Map<String, Export> exports;
    private final BiConsumer<Change, Runnable> changes;
    private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();

    /** @param changes is done with the change when it returns, and runs the task once QEMU may count it as written */
    public DiskRelay(MachineSockets sockets, Map<String, Export> exports, BiConsumer<Change, Runnable> changes)
            throws IOException {
        this.listening = sockets.listen(sockets.relay());
        this.exports = exports;
        this.changes = changes;
        Thread.ofPlatform().daemon().name("disk-relay").start(this::accept);
    }

    private void accept() {
        while (listening.isOpen()) {
            try {
                SocketChannel qemu = listening.accept();
                connections.add(qemu);
                Thread.ofPlatform().daemon().name("disk-writes").start(() -> serve(qemu));
            } catch (IOException closedOrOutOfFiles) {
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
        }
    }

    private void serve(SocketChannel qemu) {
        try (qemu) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(qemu), 32 << 10));
            Export disk = exports.get(new RelayHandshake(in, qemu)
                    .choose(name -> Optional.ofNullable(exports.get(name)).map(Export::bytes)));
            Change change = new Change();
            boolean goesOn = true;
            while (goesOn) {
                goesOn = listening.isOpen() && in.readInt() == REQUEST_MAGIC && request(in, qemu, disk, change);
            }
        } catch (IOException ended) {
            LOG.debug("QEMU left the relay: {}", ended.toString());
        } finally {
            connections.remove(qemu);
        }
    }

    /** False if no more follow. */
    private boolean request(DataInputStream in, SocketChannel qemu, Export disk, Change change) throws IOException {
        in.readShort();
        int type = in.readUnsignedShort();
        long cookie = in.readLong();
        long offset = in.readLong();
        long end = offset + Integer.toUnsignedLong(in.readInt());
        if (type == DISCONNECT || offset < 0 || offset > end || end >= disk.bytes() + RelayHandshake.SECTOR) {
            return false;
        }
        Runnable done = () -> reply(
                qemu, ByteBuffer.allocate(16).putInt(REPLY_MAGIC).putInt(0).putLong(cookie));
        switch (type) {
            case WRITE -> {
                for (; end - offset > Change.MOST_DATA; offset += Change.MOST_DATA) {
                    changes.accept(change.set(Change.Kind.WRITE, disk.file(), offset, Change.MOST_DATA, in), () -> {});
                }
                changes.accept(change.set(Change.Kind.WRITE, disk.file(), offset, end - offset, in), done);
            }
            case WRITE_ZEROES ->
                changes.accept(change.set(Change.Kind.ZERO, disk.file(), offset, end - offset, in), done);
            case FLUSH -> changes.accept(change.set(Change.Kind.FLUSH, 0), done);
            // A copy skips only what both children call zeros. With this answer the local file decides.
            case BLOCK_STATUS ->
                reply(
                        qemu,
                        chunk(STATUS_AND_DONE, cookie, 12)
                                .putInt(RelayHandshake.ALLOCATION)
                                .putInt((int) (end - offset))
                                .putInt(HOLE_OF_ZEROS));
            // A read comes only when the local file has failed it.
            default -> reply(qemu, chunk(ERROR_AND_DONE, cookie, 6).putInt(EIO).putShort((short) 0));
        }
        return true;
    }

    private static ByteBuffer chunk(int flagsAndType, long cookie, int length) {
        return ByteBuffer.allocate(20 + length)
                .putInt(CHUNK_MAGIC)
                .putInt(flagsAndType)
                .putLong(cookie)
                .putInt(length);
    }

    private static void reply(SocketChannel qemu, ByteBuffer reply) {
        try {
            qemu.write(reply.flip());
        } catch (IOException ended) {
            LOG.debug("QEMU left the relay: {}", ended.toString());
        }
    }

    /** QEMU's writes wait from here on, if it still sends them here. */
    @Override
    public void close() throws IOException {
        listening.close();
        for (SocketChannel qemu : connections) {
            qemu.close();
        }
    }
}
