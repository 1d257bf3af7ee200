package dev.holdfast.broker;

import dev.holdfast.broker.input.InputFilter;
import dev.holdfast.broker.input.StoredInputs;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.Timing;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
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
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.ControllerRegistration;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.ServerSocketFactory;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.slf4j.LoggerFactory;

/**
 * A Kafka broker and controller inside this JVM. One per process: Kafka's way to end the process and its metrics are
 * global.
 *
 * <p>Kafka ends the JVM on fatal errors. That is caught here and handed to a callback, once; the thread that asked for it
 * never continues, because Kafka relies on not returning.
 */
public final class EmbeddedBroker implements AutoCloseable {
    private static final Duration ORDERLY_SHUTDOWN = Duration.ofSeconds(10);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private final NodeConfig node;
    private final KafkaConfig config;
    private final CrashRecovery recovery;
    private final ControllerServer controller;
    private final BrokerServer broker;
    private final HungLeader leader;
    private final ConnectionGate gate;
    private final BrokerRoles roles;
    private final StallWatch stalls;

    /**
     * Prepares the broker; nothing runs yet.
     *
     * @param folder  its part for the broker formatted by {@link BrokerStorage}
     * @param onFault called at most once, from a thread of Kafka, when the broker cannot go on. It should end the
     *                process; the broker is not usable any more
     * @throws RuntimeException if the log directory is not formatted, belongs to another node, or cannot be read
     */
    public EmbeddedBroker(NodeConfig config, NodeFolder folder, Consumer<BrokerFault> onFault) {
        surfaceFaults(onFault);
        MeterTicks.batch(KafkaYammerMetrics.defaultRegistry());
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
        broker = new BrokerServer(shared) {
            @Override
            public GroupCoordinator groupCoordinator() {
                return assignments.around(super.groupCoordinator());
            }

            /** Scala's setter, by which the broker keeps the cache that it has just made. */
            @Override
            public void metadataCache_$eq(KRaftMetadataCache unused) {
                super.metadataCache_$eq(new BrokerMetadataCache(config.id(), () -> raftManager().client().kraftVersion()));
            }
        };
        stalls = new StallWatch(broker, assignments, Timing.named(config.cluster().profile()));
        controller = new ControllerServer(shared, KafkaRaftServer.configSchema(), storage._2());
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
    public void start() {
        RequestHistograms.register();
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

    public BrokerRoles roles() {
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

    /** Orderly shutdown, as {@link #stop} with ten seconds. */
    @Override
    public void close() {
        stop(ORDERLY_SHUTDOWN);
    }

    /**
     * Hands leadership over and shuts down. Without a quorum Kafka would wait five minutes for a controller's
     * permission to leave; after {@code limit} the caller may simply end the process: every acknowledged record is on
     * disk.
     *
     * @return whether the shutdown was complete within the limit
     */
    public boolean stop(Duration limit) {
        leader.close();
        gate.close();
        stalls.close();
        Thread shutdown = Thread.ofPlatform().daemon().name("broker-shutdown").start(() -> {
            broker.shutdown();
            controller.shutdown();
        });
        try {
            return shutdown.join(limit);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void surfaceFaults(Consumer<BrokerFault> onFault) {
        LastBrokerError lastError = LastBrokerError.watch();
        AtomicBoolean surfaced = new AtomicBoolean();
        Exit.Procedure surface = (status, message) -> {
            if (surfaced.compareAndSet(false, true)) {
                onFault.accept(new BrokerFault(status, lastError.text()));
            }
            throw new BrokerGone();
        };
        Exit.setExitProcedure(surface);
        Exit.setHaltProcedure(surface);
    }

    /** Unwinds the thread that wanted to end the process. */
    private static final class BrokerGone extends Error {
        private static final long serialVersionUID = 1L;

        BrokerGone() {
            super("the broker stopped by itself", null, false, false);
        }
    }
}
