package dev.holdfast.recovery.machine;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Takes the memory of a machine from QEMU, which may neither start a program nor open a file for it. */
final class MemoryPipe implements AutoCloseable {

    private final ServerSocketChannel listening;
    private final Path socket;
    private final CompletableFuture<Void> written = new CompletableFuture<>();
    private final Thread thread;

    /** Writes to {@code memory} what QEMU sends to the socket, from now on. */
    MemoryPipe(Path socket, OutputStream memory) throws IOException {
        this.socket = socket;
        Files.deleteIfExists(socket);
        listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            listening.bind(UnixDomainSocketAddress.of(socket));
            // QEMU may run as another user, whose folder this is.
            Files.setAttribute(socket, "unix:uid", Files.getAttribute(socket.getParent(), "unix:uid"), LinkOption.NOFOLLOW_LINKS);
        } catch (IOException | RuntimeException failed) {
            listening.close();
            throw failed;
        }
        thread = Thread.ofPlatform().daemon().name("machine-memory").start(() -> write(memory));
    }

    private void write(OutputStream memory) {
        try (SocketChannel qemu = listening.accept()) {
            Channels.newInputStream(qemu).transferTo(memory);
            written.complete(null);
        } catch (IOException | RuntimeException failed) {
            written.completeExceptionally(failed);
        }
    }

    /**
     * Waits for the end of what QEMU sends.
     *
     * @throws IOException if not all of it was written
     */
    void awaitEnd(Duration within) throws IOException, InterruptedException {
        try {
            written.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw new IOException(failed.getCause().getMessage(), failed.getCause());
        } catch (TimeoutException late) {
            throw new IOException("QEMU did not finish sending in time", late);
        }
    }

    @Override
    public void close() throws IOException {
        // Closes the connection too if it is still there: then QEMU has the machine run on.
        thread.interrupt();
        listening.close();
        Files.deleteIfExists(socket);
    }

    /** Gives a memory back to a QEMU that waits for it. */
    static void feed(InputStream memory, Path socket) throws IOException {
        try (SocketChannel qemu = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            memory.transferTo(Channels.newOutputStream(qemu));
        }
    }
}
