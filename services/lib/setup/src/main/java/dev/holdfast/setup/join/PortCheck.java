package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tries a node's ports before the node runs: one machine listens on them, and the others connect. */
public final class PortCheck implements AutoCloseable {

    /** What a voter opens only with access control. */
    public static final List<Integer> OF_ACCESS_CONTROL = List.of(Ports.REQUESTS, Ports.USERS);

    static final List<Integer> OF_VOTER = Stream.concat(Ports.ALL.stream(), OF_ACCESS_CONTROL.stream()).distinct().sorted().toList();

    private static final int CONNECT_MS = 5_000;

    private final List<ServerSocket> listening = new ArrayList<>();

    static String text(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static List<Integer> parse(String ports) {
        return ports.isEmpty() ? List.of() : Stream.of(ports.split(",")).map(Integer::valueOf).toList();
    }

    /** @throws Failure if one is taken */
    void listen(String address, List<Integer> ports) {
        for (int port : ports) {
            try {
                ServerSocket server = new ServerSocket(port, 0, LocalNetwork.resolve(address));
                listening.add(server);
                Thread.ofVirtual().name("port-" + port).start(() -> hangUpOnAll(server));
            } catch (IOException taken) {
                throw Failure.failed("port %1$d is taken. Stop the program that this shows: ss -ltnp 'sport = :%1$d'".formatted(port), taken);
            }
        }
    }

    private static void hangUpOnAll(ServerSocket server) {
        try {
            while (true) {
                server.accept().close();
            }
        } catch (IOException closed) {
            // The node takes the port over.
        }
    }

    /** Those of the ports that take a connection from this machine. */
    static List<Integer> open(String address, List<Integer> ports) {
        InetAddress resolved = LocalNetwork.resolve(address);
        Map<Integer, CompletableFuture<Boolean>> tries = new HashMap<>();
        ports.forEach(port -> tries.put(port, CompletableFuture.supplyAsync(() -> connects(resolved, port), Thread::startVirtualThread)));
        return ports.stream().filter(port -> tries.get(port).join()).toList();
    }

    /** @throws Failure with the firewall rules if one takes no connection */
    static void requireOpen(String address, List<Integer> ports) {
        List<Integer> closed = new ArrayList<>(ports);
        closed.removeAll(open(address, ports));
        if (!closed.isEmpty()) {
            throw Failure.failed("cannot reach port %s of %s. Open the firewall on %2$s, or on the way there:%n%3$s"
                    .formatted(text(closed), address, rules("tcp", closed)));
        }
    }

    static String rules(String protocol, List<Integer> ports) {
        return """
                  nftables:  nft insert rule inet filter input %3$s dport '{ %1$s }' accept   # keep it in /etc/nftables.conf
                  ufw:       ufw allow %1$s/%3$s
                  firewalld: firewall-cmd --permanent %2$s && firewall-cmd --reload
                """.formatted(
                        text(ports), ports.stream().map(port -> "--add-port=" + port + "/" + protocol).collect(Collectors.joining(" ")),
                        protocol)
                .stripTrailing();
    }

    private static boolean connects(InetAddress address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MS);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    @Override
    public void close() {
        for (ServerSocket server : listening) {
            try {
                server.close();
            } catch (IOException failed) {
                throw new UncheckedIOException("cannot close port " + server.getLocalPort(), failed);
            }
        }
        listening.clear();
    }
}
