package dev.holdfast.node.commands;

import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.guard.Endpoint;
import dev.holdfast.host.process.Priority;
import dev.holdfast.messaging.security.SocketDeadline;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes commands on the node's Unix socket. Whatever it declines, the caller runs by itself. */
public final class CommandServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CommandServer.class);
    /** They share the heap with the broker. */
    private static final int MOST_AT_ONCE = 4;

    private static final Duration INVOCATION_WITHIN = Duration.ofSeconds(2);

    /** What the commands use of the node. */
    public record Node(String clusterId, Codecs codecs, DecisionWatch watch, HeardBeats beats) {}

    private final Path runFolder;
    private final Node node;
    private final String ownCode = Invocation.ownCode();
    private final Semaphore free = new Semaphore(MOST_AT_ONCE);
    private final Thread thread = Thread.ofPlatform().daemon().name("commands").unstarted(this::accept);

    public CommandServer(Path runFolder, Node node) {
        this.runFolder = runFolder;
        this.node = node;
    }

    public void start() {
        thread.start();
    }

    private void accept() {
        try (ServerSocketChannel listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            Endpoint endpoint = Endpoint.create(runFolder, Invocation.ENDPOINT);
            listening.bind(UnixDomainSocketAddress.of(endpoint.socket()));
            endpoint.publish();
            while (true) {
                SocketChannel caller = listening.accept();
                if (node.watch().cluster().isPresent() && free.tryAcquire()) {
                    Thread.ofPlatform().daemon().name("command").start(() -> serve(caller));
                } else {
                    caller.close();
                }
            }
        } catch (ClosedByInterruptException closed) {
            LOG.debug("commands are taken no more");
        } catch (IOException failed) {
            LOG.warn("commands on this host are slow, because the node cannot listen for them: {}", failed.toString());
        }
    }

    private void serve(SocketChannel caller) {
        Priority.lowerThread();
        try (caller) {
            Invocation invocation;
            try (SocketDeadline _ = new SocketDeadline(caller, INVOCATION_WITHIN)) {
                invocation = Invocation.read(
                        new DataInputStream(new BufferedInputStream(Channels.newInputStream(caller))), ownCode);
            }
            Optional<CommandRunner> runner =
                    ServiceLoader.load(CommandRunner.class).findFirst();
            if (runner.isPresent()) {
                new CommandCall(node, caller).run(invocation, runner.get());
            }
        } catch (IOException declined) {
            LOG.debug("a command was left to its caller: {}", declined.toString());
        } finally {
            free.release();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
