package dev.holdfast.guard.supervisor;

import dev.holdfast.core.guard.StartTimeout;
import dev.holdfast.guard.LiveAddress;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Kills a process of the node that hangs in its start while an armed guard waits for it, so that another one is started. A process
 * that answers {@code /live} is left alone: it may wait for a log that has stalled.
 */
@NullMarked
final class HungStart {

    private static final Duration POLL = Duration.ofSeconds(2);
    private static final int ANSWER_MILLIS = 3_000;

    private final Path runFolder;
    private final BooleanSupplier isAwaited;
    private final Supplier<@Nullable ProcessIdentity> node;
    private final Consumer<String> log;
    private StartTimeout timeout = StartTimeout.idle(Duration.ZERO);
    private @Nullable ProcessIdentity watched;

    /**
     * @param isAwaited whether the guard is armed, and has no services
     * @param node the node's process; null while none runs
     */
    HungStart(
            Path runFolder, BooleanSupplier isAwaited, Supplier<@Nullable ProcessIdentity> node, Consumer<String> log) {
        this.runFolder = runFolder;
        this.isAwaited = isAwaited;
        this.node = node;
        this.log = log;
    }

    void watch() {
        Thread.ofPlatform().name("hung-start").daemon().start(() -> {
            while (true) {
                check(Duration.ofNanos(System.nanoTime()));
                LockSupport.parkNanos(POLL.toNanos());
            }
        });
    }

    void check(Duration now) {
        ProcessIdentity process = node.get();
        if (!isAwaited.getAsBoolean()) {
            timeout = StartTimeout.idle(now);
        } else if (process == null
                || !process.equals(watched)
                || LiveAddress.read(runFolder).map(HungStart::answers).orElse(true)) {
            timeout = timeout.renewed(now);
        } else if (timeout.isOver(now)) {
            log.accept("the node's process (" + process + ") has not answered for "
                    + timeout.length().toSeconds() + " s: killing it");
            process.kill();
            timeout = timeout.afterKill(now);
        }
        watched = process;
    }

    /** The kernel accepts a connection for a process that stands still, so only a reply counts. */
    private static boolean answers(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, ANSWER_MILLIS);
            socket.setSoTimeout(ANSWER_MILLIS);
            socket.getOutputStream().write("GET /live HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() >= 0;
        } catch (IOException noAnswer) {
            return false;
        }
    }
}
