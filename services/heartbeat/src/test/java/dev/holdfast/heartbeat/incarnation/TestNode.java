package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.core.agent.IncarnationRule.Filed;
import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.heartbeat.GuardPeers;
import dev.holdfast.heartbeat.IncarnationFile;
import dev.holdfast.host.clock.ClockReading;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Node a, with a log and a guard in memory. Its clocks stand still until a test moves them. */
final class TestNode {

    static final String BOOT = "boot-1";
    static final ClusterSettings SETTINGS = settings(1, "cluster-1", MemoryLog.TOPIC_ID.toString(), Timing.FAST);

    final MemoryLog log = new MemoryLog();
    final MemoryGuard guard = new MemoryGuard();
    final Surroundings around;
    private final IncarnationFile file;
    private volatile ClockReading now = new ClockReading(0, 0);

    TestNode(Path folder) {
        file = new IncarnationFile(folder);
        around = new Surroundings(
                new AgentFacts("cluster-1", "a", "127.0.0.1", "machine-1", BOOT, folder, folder, folder, folder, null),
                log,
                MemoryLog.DECODER,
                service -> MemoryLog.ENCODER,
                LeaseClock.startingNow(() -> now),
                WitnessClock.startingAt(now, () -> now),
                now,
                settings -> {},
                new LoopbackGuards(Set.of()),
                () -> null,
                () -> null,
                Optional::empty,
                took -> {},
                (beat, offset) -> {},
                report -> report);
    }

    /** @param revoked the node keys of revoked hosts */
    record LoopbackGuards(Set<String> revoked) implements GuardPeers.Places {
        @Override
        public boolean isRevoked(String node, String nodeKey) {
            return revoked.contains(nodeKey);
        }

        @Override
        public int port() {
            return 19088;
        }

        @Override
        public Optional<String> addressOf(String node) {
            return Optional.of("127.0.0." + (node.charAt(0) - 'a' + 1));
        }
    }

    static ClusterSettings settings(long version, String cluster, String topicId, Timing timing) {
        return new ClusterSettings(
                version,
                cluster,
                topicId,
                List.of("a", "b", "c"),
                timing,
                ClusterSettings.COLD_START_WAIT,
                ClusterSettings.SUSPECT_ROUNDS,
                "test",
                "test");
    }

    /** Moves the clocks to the end of every lease granted so far. The guard then ends it. */
    void outliveLease() {
        long later = now.rawNanos() + SETTINGS.timing().lease().toNanos();
        now = new ClockReading(later, later);
        guard.listener.expiring(new Reply.Expiring(guard.present.incarnation(), Lapse.LEASE_OVER, "the lease is over"));
    }

    /** Puts the first heartbeat of that incarnation on the log. */
    void putHeartbeat(String node, Incarnation incarnation) {
        log.put(TopicCatalogue.NODE_HEARTBEATS, node, heartbeat(node, incarnation));
    }

    /** The same with the key of its guard. */
    void putHeartbeat(String node, Incarnation incarnation, String key) {
        log.put(TopicCatalogue.NODE_HEARTBEATS, node, heartbeat(node, incarnation, key));
    }

    static Heartbeat heartbeat(String node, Incarnation incarnation, String key) {
        return heartbeat(node, incarnation)
                .with(new GuardReport(Map.of(), true, Map.of(), new GuardContact(key, List.of())));
    }

    private static Heartbeat heartbeat(String node, Incarnation incarnation) {
        return new Heartbeat(
                node,
                SETTINGS.heartbeatTopicId(),
                incarnation,
                BOOT,
                1,
                Map.of(),
                0,
                -1,
                Duration.ZERO,
                Timing.FAST.lease(),
                Timing.FAST.wd(),
                "process",
                1,
                Map.of(),
                null,
                null,
                null);
    }

    void file(String bootId, Incarnation incarnation) throws IOException {
        file.write(new Filed(bootId, incarnation));
    }

    Optional<Incarnation> filed() {
        try {
            return file.read().map(Filed::incarnation);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
