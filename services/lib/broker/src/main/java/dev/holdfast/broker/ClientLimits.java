package dev.holdfast.broker;

import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.messaging.security.Program;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kafka.network.Acceptor;
import kafka.network.Processor;
import kafka.network.SocketServer;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.InvalidReceiveException;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.network.NetworkReceive;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps strangers and clients from filling the heap, or the places that the nodes need, in a cluster with access control.
 *
 * <p>Kafka's own limits do not tell a stranger from a node. At {@code max.connections} it lets everybody wait, a guest can use up its
 * node's {@code max.connections.per.ip}, and two requests that never end block {@code queued.max.request.bytes} for all. So {@code
 * max.connections} only bounds the memory here, and this class closes connections before that limit is reached.
 */
@NullMarked
final class ClientLimits {
    static final int SASL_BYTES = 8 << 10;
    /** Of a client that can only read. */
    static final int READER_BYTES = 32 << 10;
    /** Four times the largest record that a client may write. */
    static final int WRITER_BYTES = 256 << 10;

    static final int MOST_OF_ONE_ACCOUNT = 64;

    /**
     * The connections of one listener.
     *
     * @param all Kafka's own limit. What the other two leave of it is for nodes, and for newcomers until the next check
     */
    record Places(int all, int unproven, int clients) {}

    static final Map<String, Places> LISTENERS = Map.of(
            BrokerProperties.BROKER_LISTENER, new Places(768, 192, 96),
            BrokerProperties.CONTROLLER_LISTENER, new Places(192, 32, 8),
            BrokerProperties.USERS_LISTENER, new Places(256, 48, 160),
            BrokerProperties.FORWARDED_LISTENER, new Places(96, 24, 48));

    private static final Logger LOG = LoggerFactory.getLogger(ClientLimits.class);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(100);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);
    /** Of all requests above {@link #READER_BYTES} that one network thread has begun to read from clients. */
    private static final int PARTIAL_BYTES = 2 << 20;

    private static final Set<String> TRUSTED =
            Stream.of(ServiceName.values()).map(String::valueOf).collect(Collectors.toUnmodifiableSet());

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("client-limits").unstarted(this::run);
    private long warnedNanos = System.nanoTime() - BETWEEN_WARNINGS.toNanos();

    static void configure(Properties properties) {
        LISTENERS.forEach((name, places) -> properties.setProperty(
                "listener.name." + name.toLowerCase(Locale.ROOT) + ".max.connections", Integer.toString(places.all())));
        properties.setProperty("sasl.server.max.receive.size", Integer.toString(SASL_BYTES));
    }

    /** To be called before that server accepts connections. */
    synchronized void watch(SocketServer server) {
        for (Acceptor acceptor : server.dataPlaneAcceptors().values()) {
            Listener listener = new Listener(acceptor.endPoint().listener());
            CollectionConverters.asJava(acceptor.processors()).forEach(listener::add);
            listeners.add(listener);
        }
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    void close() {
        thread.interrupt();
    }

    private void run() {
        while (!thread.isInterrupted()) {
            LockSupport.parkNanos(BETWEEN_CHECKS.toNanos());
            for (Listener listener : listeners) {
                try {
                    listener.check();
                } catch (ClosedSelectorException _) {
                    listeners.remove(listener);
                }
            }
        }
    }

    private final class Listener {
        private final String name;
        private final Places places;
        private final List<Selector> selectors = new ArrayList<>();
        /** Kept, because a channel has no principal while it shows its password again. */
        private final Map<KafkaChannel, String> accounts = Collections.synchronizedMap(new WeakHashMap<>());
        /** In the order of their arrival. */
        private final Set<SelectionKey> open = new LinkedHashSet<>();

        Listener(String name) {
            this.name = name;
            this.places = Objects.requireNonNull(LISTENERS.get(name), name);
        }

        void add(Processor processor) {
            try {
                Selector selector = (Selector) field("nioSelector").get(processor.selector());
                field("memoryPool").set(processor.selector(), new RequestSizes(this, selector));
                selectors.add(selector);
            } catch (ReflectiveOperationException changed) {
                throw new IllegalStateException("this release of Kafka has another Selector", changed);
            }
        }

        /** Empty before its login. */
        String accountOf(KafkaChannel channel) {
            try {
                return Objects.requireNonNullElse(
                        accounts.computeIfAbsent(
                                channel,
                                _ -> channel.ready() ? channel.principal().getName() : null),
                        "");
            } catch (RuntimeException _) {
                // It is closing, or has just begun to show its password again.
                return "";
            }
        }

        void check() {
            selectors.forEach(selector -> open.addAll(selector.keys()));
            open.removeIf(key -> !key.isValid());
            Map<String, Deque<SelectionKey>> byAddress = new LinkedHashMap<>();
            Map<String, Deque<SelectionKey>> byAccount = new LinkedHashMap<>();
            for (SelectionKey key : open) {
                if (key.attachment() instanceof KafkaChannel channel
                        && !socketOf(key).isInputShutdown()) {
                    String account = accountOf(channel);
                    if (account.isEmpty()) {
                        byAddress
                                .computeIfAbsent(String.valueOf(channel.socketAddress()), _ -> new ArrayDeque<>())
                                .addLast(key);
                    } else if (!TRUSTED.contains(account)) {
                        byAccount
                                .computeIfAbsent(account, _ -> new ArrayDeque<>())
                                .addFirst(key);
                    }
                }
            }
            trim(byAddress, places.unproven(), places.unproven(), "without a login");
            trim(byAccount, places.clients(), MOST_OF_ONE_ACCOUNT, "of clients");
        }

        /** Closes the first connection of the holder that has the most, until all are within both limits. */
        private void trim(Map<String, Deque<SelectionKey>> holders, int most, int mostOfOne, String kind) {
            for (int count = holders.values().stream().mapToInt(Deque::size).sum(); count > 0; count--) {
                Map.Entry<String, Deque<SelectionKey>> largest = Collections.max(
                        holders.entrySet(),
                        Comparator.comparingInt(each -> each.getValue().size()));
                if (count <= most && largest.getValue().size() <= mostOfOne) {
                    return;
                }
                if (System.nanoTime() - warnedNanos > BETWEEN_WARNINGS.toNanos()) {
                    warnedNanos = System.nanoTime();
                    LOG.warn(
                            "Closing connections of {}: the listener {} takes {} connections {}, and {} of each",
                            largest.getKey(),
                            name,
                            most,
                            kind,
                            mostOfOne);
                }
                end(largest.getValue().removeFirst());
            }
        }
    }

    /** Kafka's own thread then reads the end, and closes the connection. */
    private static void end(SelectionKey key) {
        try {
            socketOf(key).shutdownInput();
        } catch (IOException _) {
            // It is closed already.
        }
    }

    private static Socket socketOf(SelectionKey key) {
        return ((SocketChannel) key.channel()).socket();
    }

    private static Field field(String name) throws NoSuchFieldException {
        Field field = org.apache.kafka.common.network.Selector.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Kafka asks this for a buffer as soon as it has read the length of a request. It closes the connection if that throws. */
    private record RequestSizes(Listener listener, Selector selector) implements MemoryPool {
        @Override
        public ByteBuffer tryAllocate(int bytes) {
            if (bytes > READER_BYTES) {
                requireAllowed(bytes);
            }
            return ByteBuffer.allocate(bytes);
        }

        /** The caller is the one channel of this thread that knows the length of its request and has no buffer yet. */
        private void requireAllowed(int bytes) {
            long partial = 0;
            String caller = "";
            for (SelectionKey key : selector.keys()) {
                if (key.attachment() instanceof KafkaChannel channel
                        && channel.currentReceive() instanceof NetworkReceive request
                        && request.requiredMemoryAmountKnown()) {
                    String account = listener.accountOf(channel);
                    if (!request.memoryAllocated()) {
                        caller = account;
                    } else if (!TRUSTED.contains(account) && request.size() > READER_BYTES) {
                        partial += request.size();
                    }
                }
            }
            boolean writes = caller.equals(ClusterSecrets.OPERATOR) || caller.startsWith(Program.PRINCIPAL_PREFIX);
            if (!TRUSTED.contains(caller) && (!writes || bytes > WRITER_BYTES || partial > PARTIAL_BYTES)) {
                throw new InvalidReceiveException(
                        "'" + caller + "' has sent a request of " + bytes + " bytes. The limit is "
                                + (writes
                                        ? WRITER_BYTES + ", and " + PARTIAL_BYTES + " for all that are under way"
                                        : READER_BYTES));
            }
        }

        @Override
        public void release(ByteBuffer buffer) {}

        @Override
        public long size() {
            return Long.MAX_VALUE;
        }

        @Override
        public long availableMemory() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean isOutOfMemory() {
            return false;
        }
    }
}
