package dev.holdfast.guard.promise;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * Sends and receives the datagrams of a guard, on one socket for each address of its paths. One thread does all of that, so neither
 * the network nor what a stranger sends can hold up or end the thread that guards.
 */
final class PeerSockets {
    /** Strangers who flood one socket do not starve the others. */
    private static final int READS_PER_TURN = 64;

    private static final int MOST_TASKS = 1024;

    /** Is called on the sockets' thread. */
    interface Receiver {
        /** @param answer sends a datagram back by the path that this one came by; any thread may call it */
        void received(String node, Datagram datagram, Consumer<Datagram> answer);
    }

    private interface Task {
        void run() throws IOException, GeneralSecurityException;
    }

    private final Receiver receiver;
    private final Consumer<String> log;
    private final Selector selector;
    private final int port;
    private final BlockingQueue<Task> tasks = new ArrayBlockingQueue<>(MOST_TASKS);
    private final Map<String, DatagramChannel> sockets = new HashMap<>();
    private final Set<String> unusable = new HashSet<>();
    private final ByteBuffer received = ByteBuffer.allocate(Datagram.MOST_BYTES + 1);
    private PeerKeys keys;
    private String lastFailure;
    private volatile String publicKey;

    PeerSockets(String cluster, String node, int port, Receiver receiver, Consumer<String> log) throws IOException {
        this.receiver = receiver;
        this.log = log;
        this.port = port;
        this.selector = Selector.open();
        tasks.add(() -> {
            keys = new PeerKeys(cluster, node);
            publicKey = keys.publicKey();
        });
        Thread.ofPlatform().name("promises").daemon().start(this::run);
    }

    /** Null until the key is made. */
    String publicKey() {
        return publicKey;
    }

    /**
     * Listens on exactly those addresses, and knows exactly those keys. What fails is tried again with the next call.
     *
     * @param peerKeys by node
     */
    void configure(Set<String> addresses, Map<String, String> peerKeys) {
        submit(() -> {
            for (String address : Set.copyOf(sockets.keySet())) {
                if (!addresses.contains(address)) {
                    sockets.remove(address).close();
                }
            }
            unusable.retainAll(addresses);
            addresses.stream().filter(address -> !sockets.containsKey(address)).forEach(this::listen);
            keys.keepOnly(peerKeys.keySet());
        });
        peerKeys.forEach((node, key) -> submit(() -> keys.know(node, key)));
    }

    void send(String node, NetworkPath path, Datagram datagram) {
        submit(() -> {
            InetSocketAddress remote = new InetSocketAddress(Inet4Address.ofLiteral(path.remote()), port);
            send(sockets.get(path.local()), remote, node, datagram);
        });
    }

    /** A task that finds no room is dropped, as a datagram may be. */
    private void submit(Task task) {
        tasks.offer(task);
        selector.wakeup();
    }

    private void listen(String address) {
        try {
            DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET);
            try {
                socket.bind(new InetSocketAddress(Inet4Address.ofLiteral(address), port));
                socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            } catch (IOException failed) {
                socket.close();
                throw failed;
            }
            sockets.put(address, socket);
            unusable.remove(address);
            log.accept("promises: listening on " + address + ", UDP port " + port);
        } catch (IOException failed) {
            if (unusable.add(address)) {
                log.accept("promises: cannot listen on " + address + ", UDP port " + port + ": " + failed.getMessage());
            }
        }
    }

    private void send(DatagramChannel socket, SocketAddress remote, String node, Datagram datagram) {
        Optional<ByteBuffer> bytes = keys.sign(node, datagram);
        try {
            if (socket != null && bytes.isPresent()) {
                socket.send(bytes.get(), remote);
            }
        } catch (IOException noRoute) {
            // The path shows as lost, because no answer comes.
        }
    }

    private void run() {
        while (true) {
            for (Task task = tasks.poll(); task != null; task = tasks.poll()) {
                attempt(task);
            }
            attempt(() -> selector.select(key -> attempt(() -> read((DatagramChannel) key.channel()))));
        }
    }

    private void attempt(Task task) {
        try {
            task.run();
        } catch (IOException | GeneralSecurityException | RuntimeException failed) {
            if (!failed.toString().equals(lastFailure)) {
                lastFailure = failed.toString();
                log.accept("promises: " + lastFailure);
            }
        }
    }

    private void read(DatagramChannel socket) throws IOException {
        for (int read = 0; read < READS_PER_TURN; read++) {
            SocketAddress sender = socket.receive(received.clear());
            if (sender == null) {
                return;
            }
            keys.verify(received.flip())
                    .ifPresent(verified -> receiver.received(
                            verified.node(),
                            verified.datagram(),
                            answer -> submit(() -> send(socket, sender, verified.node(), answer))));
        }
    }
}
