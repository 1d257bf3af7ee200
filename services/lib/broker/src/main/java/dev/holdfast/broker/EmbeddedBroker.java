package dev.holdfast.broker;

import com.yammer.metrics.core.MetricsRegistry;
import dev.holdfast.broker.input.InputFilter;
import dev.holdfast.broker.input.StoredInputs;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.Timing;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import kafka.network.SocketServer;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.server.KafkaRequestHandlerPoolFactory;
import kafka.server.Server$;
import kafka.server.SharedServer;
import kafka.server.StandardFaultHandlerFactory;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.ControllerRegistration;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.ServerSocketFactory;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.apache.kafka.storage.internals.checkpoint.CleanShutdownFileHandler;
import org.slf4j.LoggerFactory;

/** A Kafka broker and controller inside this JVM, from their start to their end. {@link BrokerKeeper} makes one after the other. */
final class EmbeddedBroker {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private final NodeConfig node;
    private final Path logDir;
    private final KafkaConfig config;
    private final CrashRecovery recovery;
    private final ControllerServer controller;
    private final BrokerServer broker;
    private final HungLeader leader;
    private final ConnectionGate gate;
    private final ClientLimits clients = new ClientLimits();
    private final BrokerRoles roles;
    private final StallWatch stalls;

    /**
     * Prepares the broker; nothing runs yet.
     *
     * @param folder  its part for the broker formatted by {@link BrokerStorage}
     * @throws RuntimeException if the log directory is not formatted, belongs to another node, or cannot be read
     */
    EmbeddedBroker(NodeConfig config, NodeFolder folder) {
        this.logDir = folder.kafka();
        this.node = config;
        this.config = KafkaConfig.fromProps(BrokerProperties.of(config, folder), false);
        var storage = KafkaRaftServer.initializeLogDirs(this.config, LoggerFactory.getLogger(EmbeddedBroker.class), "");
        InputFilter inputs = new InputFilter(this::topicName);
        QuorumConfig quorum = this.config.quorumConfig();
        SharedServer shared = new SharedServer(
                this.config, storage._1(), Time.SYSTEM,
                Server$.MODULE$.initializeMetrics(this.config, Time.SYSTEM, storage._1().clusterId().orElseThrow()),
                CompletableFuture.completedFuture(QuorumConfig.parseVoterConnections(quorum.voters())),
                QuorumConfig.parseBootstrapServers(quorum.bootstrapServers()),
                new StandardFaultHandlerFactory(), ServerSocketFactory.INSTANCE) {
            @Override
            public KafkaRequestHandlerPoolFactory requestHandlerPoolFactory() {
                return inputs;
            }
        };
        ResentAssignments assignments = new ResentAssignments();
        GroupLimit groups = new GroupLimit();
        broker = new BrokerServer(shared) {
            @Override
            public GroupCoordinator groupCoordinator() {
                GroupCoordinator kafka = assignments.around(super.groupCoordinator());
                return node.cluster().secure() ? groups.around(kafka) : kafka;
            }

            @Override
            public void socketServer_$eq(SocketServer server) {
                super.socketServer_$eq(limited(server));
            }

            /** Scala's setter, by which the broker keeps the cache that it has just made. */
            @Override
            public void metadataCache_$eq(KRaftMetadataCache unused) {
                super.metadataCache_$eq(new BrokerMetadataCache(config.id(), () -> raftManager().client().kraftVersion()));
            }
        };
        stalls = new StallWatch(broker, assignments, Timing.named(config.cluster().profile()));
        controller = new ControllerServer(shared, KafkaRaftServer.configSchema(), storage._2()) {
            @Override
            public void socketServer_$eq(SocketServer server) {
                super.socketServer_$eq(limited(server));
            }
        };
        roles = new BrokerRoles(config.id(), shared, controller, this::follow);
        leader = new HungLeader(config, folder.kafka(), controller, broker);
        gate = new ConnectionGate(folder.kafka(), Timing.named(config.cluster().profile()), this.config.maxConnectionsPerIp());
        try {
            StoredInputs.shorten(folder.kafka());
            recovery = new CrashRecovery(
                    this.config, BrokerStorage.directoryId(folder.kafka()), QuorumLogCopy.end(folder.kafka()));
        } catch (IOException unreadable) {
            throw new IllegalStateException("cannot read " + folder.kafka() + ": " + unreadable.getMessage(), unreadable);
        }
    }

    /**
     * Starts and waits until this broker serves clients. That needs a majority of the voters: a lone node waits here
     * without limit.
     *
     * @throws RuntimeException if it cannot start, e.g. because its ports are in use
     */
    void start() {
        controller.startup();
        try {
            recovery.run(awaitQuorum(controller.metadataCache(), controller.incarnationId()));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the brokers' quorum", ending);
        }
        broker.startup();
        leader.watch();
        SilentController.watch(node.id(), controller);
        SilentMembers.watch(node, broker);
        stalls.watch();
        gate.watch(List.of(broker.socketServer(), controller.socketServer()));
    }

    private SocketServer limited(SocketServer server) {
        if (server != null && node.cluster().secure()) {
            clients.watch(server);
        }
        return server;
    }

    BrokerRoles roles() {
        return roles;
    }

    /** That timing is in force. */
    private void follow(Timing timing) {
        leader.follow(timing);
        stalls.follow(timing);
    }

    private Optional<String> topicName(Uuid id) {
        return broker.metadataCache().getTopicName(id);
    }

    /** What the quorum knows, once this controller has read there that it takes part. */
    private MetadataImage awaitQuorum(KRaftMetadataCache read, Uuid incarnation) throws InterruptedException {
        while (true) {
            MetadataImage image = read.currentImage();
            ControllerRegistration own = image.cluster().controllers().get(config.nodeId());
            if (own != null && own.incarnationId().equals(incarnation)) {
                return image;
            }
            Thread.sleep(BETWEEN_LOOKS);
        }
    }

    /**
     * Hands leadership over and shuts down. Without a quorum Kafka would wait five minutes for a controller's
     * permission to leave; after {@code limit} the caller may simply end the process: every acknowledged record is on
     * disk.
     *
     * @return whether the shutdown was complete within the limit
     */
    boolean stop(Duration limit) {
        return shutDown(broker::shutdown, limit);
    }

    /**
     * Shuts down after a failure, and asks no controller for leave. The next broker finds the logs as after a crash.
     *
     * @return whether nothing is left in its way
     */
    boolean abort(Duration limit) {
        if (!shutDown(() -> broker.shutdown(Duration.ZERO), limit)) {
            return false;
        }
        // Kafka would go on with the gauges that are there, and they keep this broker in memory.
        MetricsRegistry metrics = KafkaYammerMetrics.defaultRegistry();
        List.copyOf(metrics.allMetrics().keySet()).forEach(metrics::removeMetric);
        try {
            new CleanShutdownFileHandler(logDir.toString()).delete();
        } catch (Exception unwritable) {
            // A disk that refuses this has not taken the file either.
        }
        return !holdsLock();
    }

    private boolean holdsLock() {
        try (FileChannel file = FileChannel.open(logDir.resolve(".lock"), StandardOpenOption.WRITE); FileLock _ = file.tryLock()) {
            return false;
        } catch (OverlappingFileLockException byThisProcess) {
            return true;
        } catch (IOException removed) {
            return false;
        }
    }

    private boolean shutDown(Runnable ofBroker, Duration limit) {
        leader.close();
        gate.close();
        clients.close();
        stalls.close();
        AtomicBoolean complete = new AtomicBoolean();
        Thread shutdown = Thread.ofPlatform().daemon().name("broker-shutdown").start(() -> {
            ofBroker.run();
            controller.shutdown();
            complete.set(true);
        });
        try {
            return shutdown.join(limit) && complete.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
