package dev.holdfast.node.links;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.links.LinkStatus;
import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.host.file.AtomicFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Control socket of the links. A request is one line; the answer is zero or more lines and then {@code ok}, when the
 * change has taken effect, or {@code error <sentence>}.
 */
final class LinksControl implements AutoCloseable {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final ClusterFolder folder;
    private final Relays relays;
    private volatile ClusterConfig cluster;
    private volatile Path socket;
    private volatile ServerSocketChannel server;
    private volatile boolean closed;

    /** Listens at once; requests are served after {@link #start}. */
    LinksControl(ClusterFolder folder, ClusterConfig cluster, Relays relays) throws IOException {
        this.folder = folder;
        this.cluster = cluster;
        this.relays = relays;
        listen();
    }

    /** Serves requests, and lets clients find the socket. */
    void start() throws IOException {
        publish();
        Thread.ofVirtual().name("links-control").start(this::accept);
        Thread.ofPlatform().daemon().name("links-endpoint").start(this::watch);
    }

    @Override
    public void close() throws IOException {
        closed = true;
        server.close();
        Files.deleteIfExists(socket);
        Files.deleteIfExists(socket.getParent());
    }

    /** In a folder of its own with a short path: the path of a Unix socket ends at 107 bytes, a data folder need not. */
    private void listen() throws IOException {
        Path place = Files.createTempDirectory("holdfast-links-").resolve("control");
        ServerSocketChannel next = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        next.bind(UnixDomainSocketAddress.of(place));
        socket = place;
        server = next;
    }

    private void publish() throws IOException {
        Files.createDirectories(folder.links());
        AtomicFile.replace(folder.links().resolve(LinksClient.ENDPOINT), socket + "\n");
    }

    /** Whoever cleans the temporary folder removes the socket, too: then there is another one. */
    private void watch() {
        String said = "";
        try {
            while (!closed) {
                Thread.sleep(BETWEEN_LOOKS);
                String found = closed || Files.exists(socket) ? "" : renew();
                if (!found.isEmpty() && !found.equals(said)) {
                    System.out.println("the control socket was removed: " + found);
                }
                said = found;
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** What became of it. A disk that is full, as when people clean up, has room again later. */
    private String renew() {
        ServerSocketChannel unreachable = server;
        try {
            listen();
            publish();
            unreachable.close();
            Thread.ofVirtual().name("links-control").start(this::accept);
            return "created a new one, " + socket;
        } catch (IOException failed) {
            if (server != unreachable) {
                withdraw(unreachable);
            }
            return "cannot create a new one yet: " + failed.getMessage();
        }
    }

    /** Nobody was told of the new socket: without it the next look tries again. */
    private void withdraw(ServerSocketChannel before) {
        try {
            server.close();
            Files.deleteIfExists(socket);
            Files.deleteIfExists(socket.getParent());
        } catch (IOException left) {
            System.err.println("cannot remove an unused socket: " + left.getMessage());
        }
        server = before;
    }

    private void accept() {
        ServerSocketChannel present = server;
        try {
            while (true) {
                SocketChannel client = present.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (ClosedChannelException closing) {
            // By close(), or there is another one.
        } catch (IOException broken) {
            System.err.println("control socket stopped: " + broken);
        }
    }

    private void serve(SocketChannel client) {
        try (client;
                BufferedReader in = new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8));
                Writer out = Channels.newWriter(client, StandardCharsets.UTF_8)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                out.write(answer(line));
                out.flush();
            }
        } catch (IOException clientGone) {
            // Its command has taken effect or was never read; nobody is left to tell.
        }
    }

    private String answer(String line) {
        try {
            LinksCommand command = LinksCommand.parse(line, cluster);
            List<String> lines = relays.loop().submit(() -> apply(command)).join();
            if (!(command instanceof LinksCommand.Status)) {
                System.out.println(line);
            }
            return String.join("", lines.stream().map(text -> text + "\n").toList()) + "ok\n";
        } catch (IllegalArgumentException refused) {
            return "error " + refused.getMessage() + "\n";
        } catch (CompletionException failed) {
            return "error " + failed.getCause().getMessage() + "\n";
        }
    }

    private List<String> apply(LinksCommand command) {
        return switch (command) {
            case LinksCommand.Cut cut -> each(Stream.of(cut.direction()), relays::cut);
            case LinksCommand.Heal heal -> each(Stream.of(heal.direction()), relays::heal);
            case LinksCommand.HealAll() -> each(relays.directions().stream(), relays::heal);
            case LinksCommand.Silence(int node) -> each(relays.directions().stream()
                    .filter(direction -> direction.from() == node || direction.to() == node), relays::cut);
            case LinksCommand.Delay delay ->
                each(Stream.of(delay.direction()), direction -> relays.delay(direction, delay.delay()));
            case LinksCommand.Reload() -> reload();
            case LinksCommand.Status() -> status();
        };
    }

    private List<String> reload() {
        try {
            ClusterConfig now = ConfigFile.readCluster(folder.clusterYaml());
            relays.extend(now);
            cluster = cluster.with(everybody(now));
            return List.of();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed.getMessage(), failed);
        }
    }

    /** A node that was removed keeps its name here: its links are still there. */
    private List<NonVoter> everybody(ClusterConfig now) {
        Map<Integer, NonVoter> byId = new TreeMap<>();
        cluster.nonVoters().forEach(node -> byId.put(node.id(), node));
        now.nonVoters().forEach(node -> byId.put(node.id(), node));
        return List.copyOf(byId.values());
    }

    private static List<String> each(Stream<Direction> directions, Consumer<Direction> change) {
        directions.forEach(change);
        return List.of();
    }

    private List<String> status() {
        Stream<String> links = relays.directions().stream().map(direction -> new LinkStatus(
                cluster.nodeOf(direction.from()), cluster.nodeOf(direction.to()), relays.faults().isCut(direction),
                relays.faults().delay(direction)).line());
        return Stream.concat(links, Stream.of("connections " + relays.connectionCount())).toList();
    }
}
