package dev.holdfast.replication.datapath;

import dev.holdfast.guard.Endpoint;
import dev.holdfast.guard.supervisor.PidFile;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.socket.NativeSocket;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's hold on its mirror process, for one incarnation. The process is started when a mirror needs it, and ended when none has
 * for a while. One that an earlier process of the same incarnation and release has started is adopted.
 *
 * <p>A process that cannot be asked is killed. So after a call has failed with {@link Gone}, nothing of it writes or confirms any more.
 */
public final class MirrorProcess {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorProcess.class);
    private static final Duration STARTS_WITHIN = Duration.ofSeconds(45);
    private static final Duration DIES_WITHIN = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration UNUSED_FOR = Duration.ofSeconds(30);
    /** For the calls that wait for nothing. They are made every second, so they also end the other calls to a process that hangs. */
    private static final Duration STATUS_WITHIN = Duration.ofSeconds(10);

    private static final Set<String> STATUS_CALLS = Set.of("overview", "status");

    /** No mirror process runs. */
    public static final class Gone extends IOException {
        private static final long serialVersionUID = 1L;

        Gone() {
            super("its mirror process has ended");
        }
    }

    private record Running(ProcessIdentity identity, Path socket, Queue<ControlChannel> idle) {}

    private final MirrorLaunch launch;
    private final PidFile pidFile;
    private final DataPath calls = (DataPath) Proxy.newProxyInstance(
            DataPath.class.getClassLoader(),
            new Class<?>[] {DataPath.class},
            (_, method, arguments) -> call(method, arguments));
    private volatile @Nullable Running running;
    private long wantedAt = System.nanoTime();
    private boolean closed;

    /** @throws IOException if the process of another incarnation lives on, and may still write (rule M8) */
    public MirrorProcess(MirrorLaunch launch) throws IOException {
        this.launch = launch;
        this.pidFile = new PidFile(launch.runFolder(), PidFile.MIRROR);
        Optional<ProcessIdentity> found = pidFile.alive();
        if (found.isPresent()) {
            running = launch.hasStarted(found.get()) ? published(found.get()).orElse(null) : null;
            if (running == null) {
                kill(found.get());
            }
        }
    }

    private Optional<Running> published(ProcessIdentity process) {
        try {
            return Optional.of(Endpoint.read(launch.runFolder(), PidFile.MIRROR))
                    .filter(socket -> Endpoint.isOf(socket, process))
                    .map(socket -> new Running(process, socket, new ConcurrentLinkedQueue<>()));
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    /** Each call fails with {@link Gone} if no process runs. */
    public DataPath present() {
        return calls;
    }

    /** As {@link #present}, after starting the process if that is needed. */
    public DataPath started() throws IOException {
        start();
        return calls;
    }

    private synchronized Running start() throws IOException {
        if (closed) {
            throw new Gone();
        }
        wantedAt = System.nanoTime();
        Running present = running;
        if (present != null && present.identity().isAlive()) {
            return present;
        }
        ProcessIdentity process = launch.start();
        try {
            pidFile.write(process);
            launch.guard().endWithGuests(process);
            present = awaitEndpoint(process);
            present.idle().add(open(present));
        } catch (IOException failed) {
            process.kill();
            throw failed;
        }
        LOG.info("the mirror process has started as {}", process);
        wantedAt = System.nanoTime();
        running = present;
        return present;
    }

    private Running awaitEndpoint(ProcessIdentity process) throws IOException {
        long end = System.nanoTime() + STARTS_WITHIN.toNanos();
        while (process.isAlive() && System.nanoTime() - end < 0) {
            Optional<Running> ready = published(process);
            if (ready.isPresent()) {
                return ready.get();
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        throw new IOException("the mirror process has not started; see the node's log");
    }

    private static ControlChannel open(Running process) throws IOException {
        return new ControlChannel(NativeSocket.connect(process.socket()));
    }

    private @Nullable Object call(Method method, @Nullable Object[] arguments) throws IOException {
        Running process = running;
        if (process == null) {
            throw new Gone();
        }
        ControlChannel.Result result;
        try {
            result = exchange(process, new ControlChannel.Call(method.getName(), arguments));
        } catch (IOException unanswered) {
            if (running == process) {
                LOG.warn("the mirror process does not answer, and is ended: {}", unanswered.toString());
            }
            end(process);
            throw new Gone();
        }
        if (result.failure() != null) {
            throw new IOException(result.failure());
        }
        return result.value();
    }

    private static ControlChannel.Result exchange(Running process, ControlChannel.Call call) throws IOException {
        ControlChannel unused = process.idle().poll();
        ControlChannel channel = unused == null ? open(process) : unused;
        ControlChannel.Result result;
        try (SocketDeadline _ =
                STATUS_CALLS.contains(call.method()) ? new SocketDeadline(channel, STATUS_WITHIN) : null) {
            channel.write(call);
            result = channel.read(ControlChannel.Result.class);
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
        process.idle().add(channel);
        return result;
    }

    /** Empty if no process runs. */
    public DataPath.Overview overview() throws IOException {
        try {
            return calls.overview();
        } catch (Gone none) {
            return DataPath.Overview.EMPTY;
        }
    }

    /** For the connection of a mirror that has arrived at the node. */
    public IncomingMirror incoming() throws IOException {
        return new IncomingMirror(open(start()), calls);
    }

    /** From now on each change of that session waits until {@link TwinFeed#apply} has read it from this channel. */
    public ControlChannel feed(DataPath.Session session) throws IOException {
        ControlChannel channel = open(Optional.ofNullable(running).orElseThrow(Gone::new));
        try {
            channel.write(new ControlChannel.Feed(session));
            String failure = channel.read(ControlChannel.Result.class).failure();
            if (failure != null) {
                throw new IOException(failure);
            }
            return channel;
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
    }

    /** Frees the memory of a process that no mirror has needed for a while. To be called every second. */
    public synchronized void endIfUnused() throws IOException {
        Running process = running;
        if (!overview().equals(DataPath.Overview.EMPTY)) {
            wantedAt = System.nanoTime();
        } else if (process != null && System.nanoTime() - wantedAt > UNUSED_FOR.toNanos()) {
            end(process);
        }
    }

    /** Ends the process for good. The writes of its machines wait from here on. */
    public synchronized void close() throws IOException {
        closed = true;
        Running process = running;
        if (process != null) {
            end(process);
        }
    }

    private void end(Running process) throws IOException {
        kill(process.identity());
        for (ControlChannel channel = process.idle().poll();
                channel != null;
                channel = process.idle().poll()) {
            channel.close();
        }
        synchronized (this) {
            running = running == process ? null : running;
        }
    }

    private static void kill(ProcessIdentity process) throws IOException {
        process.kill();
        long end = System.nanoTime() + DIES_WITHIN.toNanos();
        while (process.isAlive()) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("the mirror process " + process.pid() + " does not end. Its disk may hang");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
