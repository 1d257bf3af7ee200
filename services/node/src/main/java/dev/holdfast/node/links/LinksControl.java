package dev.holdfast.node.links;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.links.LinkStatus;
import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.cluster.links.Traffic;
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
import java.util.stream.Stream;

/**
 * Control socket of the links. A request is one line; the answer is zero or more lines and then {@code ok}, when the
 * change has taken effect, or {@code error <sentence>}. Nodes go by name.
 * <pre>
 * cut a b        bytes from a to b are dropped; no new connection between the two, whoever opens it
 * heal a b       bytes from a to b pass again, without delay
 * cut a b guard  as cut, for one class of ports: kafka, controller, guard or replication
 * heal a b guard as heal, for one class of ports; a delay stays
 * silence a      cut in both directions between a and every other node
 * heal all       everything passes again
 * delay a b 20   bytes from a to b arrive 20 ms later; 0 to 60000
 * reload         listens for nodes that were added to cluster.yaml
 * status         one line per direction
 * </pre>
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
            List<String> lines = relays.loop().submit(() -> apply(line)).join();
            if (!line.strip().equals("status")) {
                System.out.println(line);
            }
            return String.join("", lines.stream().map(text -> text + "\n").toList()) + "ok\n";
        } catch (CompletionException failed) {
            return "error " + failed.getCause().getMessage() + "\n";
        }
    }

    /**
     * The lines of the answer.
     *
     * @throws IllegalArgumentException with a sentence for the sender if the line is no command
     */
    private List<String> apply(String line) {
        List<String> words = List.of(line.strip().split("\\s+"));
        switch (words.getFirst() + "/" + (words.size() - 1)) {
            case "cut/2" -> relays.cut(direction(words), Relays.PORTS);
            case "cut/3" -> relays.cut(direction(words), Traffic.named(words.get(3)).ports());
            case "heal/1" -> healAll(words.get(1));
            case "heal/2" -> relays.heal(direction(words));
            case "heal/3" -> relays.heal(direction(words), Traffic.named(words.get(3)).ports());
            case "silence/1" -> silence(cluster.idOf(words.get(1)));
            case "delay/3" -> relays.faults().delay(direction(words), delay(words.get(3)));
            case "reload/0" -> reload();
            case "status/0" -> {
                return status();
            }
            default -> throw new IllegalArgumentException("'" + line + "' is not a known command. Use: cut FROM TO [TRAFFIC], "
                    + "heal FROM TO [TRAFFIC], heal all, silence NODE, delay FROM TO MS, reload, status");
        }
        return List.of();
    }

    private Direction direction(List<String> words) {
        return new Direction(cluster.idOf(words.get(1)), cluster.idOf(words.get(2)));
    }

    private void healAll(String word) {
        if (!word.equals("all")) {
            throw new IllegalArgumentException("heal takes two nodes or 'all', not '" + word + "'");
        }
        relays.directions().forEach(relays::heal);
    }

    private void silence(int node) {
        relays.directions().stream().filter(direction -> direction.from() == node || direction.to() == node)
                .forEach(direction -> relays.cut(direction, Relays.PORTS));
    }

    private static Duration delay(String text) {
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 60_000) {
            throw new IllegalArgumentException("delay = '" + text + "': must be 0 to 60000 milliseconds");
        }
        return Duration.ofMillis(Integer.parseInt(text));
    }

    private void reload() {
        try {
            ClusterConfig now = ConfigFile.readCluster(folder.clusterYaml());
            relays.extend(now);
            cluster = cluster.with(everybody(now));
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

    private List<String> status() {
        Stream<String> links = relays.directions().stream().map(direction -> new LinkStatus(
                cluster.nodeOf(direction.from()), cluster.nodeOf(direction.to()), relays.faults().isAnyCut(direction),
                relays.faults().delay(direction)).line());
        return Stream.concat(links, Stream.of("connections " + relays.connectionCount())).toList();
    }
}
