package dev.holdfast.guard.relay;

import dev.holdfast.host.file.SocketFile;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * Listens in the place of a machine's disk relay, until another socket has taken its name. It confirms no write.
 *
 * <p>QEMU sleeps for up to 16 s after each connection that fails (nbd/client-connection.c of QEMU), but it waits for a greeting
 * without a limit. So a connection is held until the relay is back, and then greeted and closed. After a connection that has
 * worked, QEMU connects again at once.
 */
final class RelayStandIn implements Closeable {

    private static final Duration LOOK = Duration.ofMillis(20);

    /** QEMU makes one for each disk. */
    private static final int MOST_CONNECTIONS = 64;

    /** More than any disk has. QEMU forgets it with the connection. */
    private static final long ANY_SIZE = 1L << 60;

    private final Path socket;
    private final ServerSocketChannel listening;
    private final Object identity;
    private final Semaphore free = new Semaphore(MOST_CONNECTIONS);

    RelayStandIn(Path socket) throws IOException {
        this.socket = socket;
        this.listening = SocketFile.listen(socket);
        this.identity = identityOf(socket);
        Thread.ofPlatform().daemon().name("relay-stand-in").start(this::accept);
    }

    boolean isReplaced() {
        return identity == null || !identity.equals(identityOf(socket));
    }

    /** Null if it is gone. */
    private static Object identityOf(Path socket) {
        try {
            return Files.readAttributes(socket, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .fileKey();
        } catch (IOException gone) {
            return null;
        }
    }

    private void accept() {
        try (listening) {
            while (true) {
                free.acquireUninterruptibly();
                SocketChannel qemu = listening.accept();
                Thread.ofPlatform().daemon().name("relay-stand-in").start(() -> hold(qemu));
            }
        } catch (IOException closed) {
            // QEMU is refused, and tries again by itself.
        }
    }

    private void hold(SocketChannel qemu) {
        try (qemu) {
            qemu.configureBlocking(false);
            while (!isReplaced()) {
                // It says nothing before the greeting, so this is its end.
                if (qemu.read(ByteBuffer.allocate(1)) != 0) {
                    return;
                }
                LockSupport.parkNanos(LOOK.toNanos());
            }
            qemu.configureBlocking(true);
            new RelayHandshake(new DataInputStream(Channels.newInputStream(qemu)), qemu)
                    .choose(_ -> Optional.of(ANY_SIZE));
        } catch (IOException ended) {
            // The machine has ended.
        } finally {
            free.release();
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
