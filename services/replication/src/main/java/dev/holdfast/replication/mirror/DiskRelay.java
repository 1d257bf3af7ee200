package dev.holdfast.replication.mirror;

import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.storage.mirror.Change;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves NBD (its doc/proto.md) to QEMU as the second copy of a machine's disks. It stores nothing, and hands each write on. */
public final class DiskRelay implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRelay.class);

    private static final long GREETING_MAGIC = 0x4e42444d41474943L;
    private static final long OPTION_MAGIC = 0x49484156454f5054L;
    private static final long OPTION_REPLY_MAGIC = 0x3e889045565a9L;
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int REPLY_MAGIC = 0x67446698;
    private static final short FIXED_WITHOUT_ZEROES = 3;
    private static final int EXPORT_NAME = 1;
    private static final int UNSUPPORTED = 0x80000001;
    private static final int LONGEST_OPTION = 8192;
    /** It has flags, and takes flushes and zeroes. Without FUA, QEMU flushes instead. */
    private static final short ABILITIES = 1 | 4 | 64;

    private static final int WRITE = 1;
    private static final int DISCONNECT = 2;
    private static final int FLUSH = 3;
    private static final int WRITE_ZEROES = 6;
    private static final int EIO = 5;
    private static final int SECTOR = 512;

    /** One disk; its file is named from the volume on. */
    public record Export(String file, long bytes) {}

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
            Export disk = negotiate(in, qemu);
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

    private Export negotiate(DataInputStream in, SocketChannel qemu) throws IOException {
        qemu.write(ByteBuffer.allocate(18)
                .putLong(GREETING_MAGIC)
                .putLong(OPTION_MAGIC)
                .putShort(FIXED_WITHOUT_ZEROES)
                .flip());
        in.readInt();
        while (in.readLong() == OPTION_MAGIC) {
            int option = in.readInt();
            Export disk = exports.get(
                    new String(in.readNBytes(Math.clamp(in.readInt(), 0, LONGEST_OPTION)), StandardCharsets.UTF_8));
            if (option == EXPORT_NAME && disk == null) {
                break;
            }
            if (option == EXPORT_NAME) {
                qemu.write(ByteBuffer.allocate(10)
                        .putLong(Math.ceilDiv(disk.bytes(), SECTOR) * SECTOR)
                        .putShort(ABILITIES)
                        .flip());
                return disk;
            }
            qemu.write(ByteBuffer.allocate(20)
                    .putLong(OPTION_REPLY_MAGIC)
                    .putInt(option)
                    .putInt(UNSUPPORTED)
                    .putInt(0)
                    .flip());
        }
        throw new IOException("it asks for no disk of this run");
    }

    /** False if no more follow. */
    private boolean request(DataInputStream in, SocketChannel qemu, Export disk, Change change) throws IOException {
        in.readShort();
        int type = in.readUnsignedShort();
        long cookie = in.readLong();
        long offset = in.readLong();
        long end = offset + Integer.toUnsignedLong(in.readInt());
        if (type == DISCONNECT || offset < 0 || offset > end || end >= disk.bytes() + SECTOR) {
            return false;
        }
        Runnable done = () -> reply(qemu, cookie, 0);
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
            // A read comes only when the local file has failed it.
            default -> reply(qemu, cookie, EIO);
        }
        return true;
    }

    private static void reply(SocketChannel qemu, long cookie, int error) {
        try {
            qemu.write(ByteBuffer.allocate(16)
                    .putInt(REPLY_MAGIC)
                    .putInt(error)
                    .putLong(cookie)
                    .flip());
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
