package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.core.agent.Pulse;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.event.WatchdogEvent;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.guard.client.AgentGuard;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.heartbeat.Announcer;
import dev.holdfast.heartbeat.Heart;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.TopicWriter;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the heartbeats of one incarnation, with the times of its watchdog device and what its guard says of guests and roles. */
@NullMarked
final class HeartbeatSender {

    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);

    final Heart heart;
    final Announcer announcer;

    private final Incarnation incarnation;
    private final AgentGuard guard;
    private final Optional<WatchdogDevice> device;

    /** As the guard said with the guests of the current heartbeat. */
    private volatile @Nullable NodeRoles roles;

    /** How it reaches the log, and what it quotes of it. */
    record Log(TopicWriter<NodeMessage> writer, SeenBeats seen, WitnessClock clock) {}

    HeartbeatSender(
            Surroundings dependencies,
            ClusterSettings settings,
            Incarnation incarnation,
            AgentGuard guard,
            Log log,
            Heart.Listener listener)
            throws IOException {
        this.incarnation = incarnation;
        this.guard = guard;
        this.device = switch (guard.device()) {
            case Answer.Given<Optional<WatchdogDevice>> given -> given.value();
            case Answer.Refused<Optional<WatchdogDevice>> refused ->
                throw new IOException("cannot use the watchdog device: " + refused.detail());
        };
        AgentFacts facts = dependencies.facts();
        String watchdogType = device.map(WatchdogDevice::name).orElseGet(guard::kind);
        this.heart = new Heart(
                new Pulse(
                        facts.node(),
                        settings.heartbeatTopicId(),
                        incarnation,
                        facts.bootId(),
                        watchdogType,
                        settings.version()),
                timing(settings),
                dependencies.leaseClock(),
                log.clock(),
                log.seen(),
                this::runningGuests,
                dependencies.pool(),
                dependencies.host(),
                dependencies.hangingDisk(),
                log.writer(),
                guard,
                listener);
        this.announcer = new Announcer(guard, incarnation, dependencies.leaseClock(), dependencies.additions());
        heart.nameRoles(() -> roles);
        heart.announceTo(announcer);
    }

    /** Without an answer there is no heartbeat: one that names too much or too little puts the log in doubt. */
    private Map<String, Long> runningGuests() {
        Reply.Running running = guard.running().orThrow();
        roles = running.roles();
        return running.guests();
    }

    void apply(ClusterSettings next) {
        heart.take(next.version(), timing(next));
    }

    private Timing timing(ClusterSettings cluster) {
        return device.map(present -> present.timingFor(cluster.timingOfNodes())).orElse(cluster.timingOfNodes());
    }

    /** The guard stops feeding first, so that each heartbeat that says so was sent after the device's last feeding. */
    void followTest(WatchdogEvent event) {
        boolean begins = event instanceof WatchdogEvent.WatchdogTestBegun begun && begun.stopsFeeding(incarnation);
        if (device.isEmpty() || !(begins || event instanceof WatchdogEvent.WatchdogJudged)) {
            return;
        }
        if (guard.testDevice(incarnation, begins) instanceof Answer.Refused<Reply.Done> refused) {
            LOG.warn("Cannot {} the test of the watchdog device: {}", begins ? "begin" : "end", refused.detail());
        } else {
            heart.nameGuard(
                    begins
                            ? WatchdogDevice.notFed(device.get().name())
                            : device.get().name());
        }
    }
}
