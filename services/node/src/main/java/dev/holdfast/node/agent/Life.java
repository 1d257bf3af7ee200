package dev.holdfast.node.agent;

import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.core.agent.IncarnationRule;
import dev.holdfast.core.agent.Pulse;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.membership.SettingsRule;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.WatchdogEvent;
import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.guard.client.AgentGuard;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.heartbeat.Announcer;
import dev.holdfast.heartbeat.BeatFiling;
import dev.holdfast.heartbeat.BeatLog;
import dev.holdfast.heartbeat.BeatsFile;
import dev.holdfast.heartbeat.GuardPeers;
import dev.holdfast.heartbeat.Heart;
import dev.holdfast.heartbeat.IncarnationFile;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.node.disk.DiskId;
import dev.holdfast.node.disk.JoinAnew;
import dev.holdfast.node.disk.NodePast;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.Producer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One incarnation of a node, from reading the log to its lapse. The order in which it begins is rule R1's: the log
 * read to its end, the guard known to hold nothing alive, the incarnation filed, the other services told through the
 * guard from where on orders may name it, and only then the first beat. If the guard still runs the guests of an
 * incarnation whose process has ended, that one is resumed instead.
 */
final class Life implements DecisionNews.Listener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Life.class);
    private static final Duration FILING = Duration.ofSeconds(1);
    /** A heartbeat outlasts a failover of Kafka, even if its lease does not: it is testimony too. */
    private static final Duration SHORTEST_DELIVERY = Duration.ofSeconds(6);
    private static final Duration GUARD_LOOK = Duration.ofMillis(100);
    /** Recovery answers as soon as the time is over that the specifications give its guests; it never takes longer. */
    private static final Duration GUESTS_END = GuestSpec.LONGEST_STOP_GRACE.plusMinutes(1);

    /** How it ended. */
    record End(Lapsed.Reason reason, String detail) {}

    private final Surroundings around;
    /** What it began with; its heart may have taken on newer ones since. */
    private final ClusterSettings settings;
    private final AgentGuard guard;
    private final SeenBeats seen = new SeenBeats();
    private final CompletableFuture<End> end = new CompletableFuture<>();
    private final GuardPeers peers;
    private final BeatLog beatLog;
    private final Producer<byte[], byte[]> beats;
    private Incarnation incarnation;
    private Optional<WatchdogDevice> device = Optional.empty();
    /** A resumed incarnation goes on with the clock of the process that began it. */
    private volatile WitnessClock witnessClock;
    /** Null for a guard of an older release. */
    private Announcer announcer;
    private volatile Heart heart;
    private BeatFiling filing;

    /** As the guard said with the guests of the present beat. */
    private volatile NodeRoles roles;

    /** Connects to log and guard; {@link #begin} does the rest. */
    Life(Surroundings around, ClusterSettings settings, AgentGuard.Connector guards) throws IOException {
        this.around = around;
        this.settings = settings;
        this.guard = guards.connect(new News());
        this.beats = around.clients().beats(Collections.max(List.of(settings.timing().lease(), SHORTEST_DELIVERY)));
        this.witnessClock = around.witnessClock();
        this.peers = new GuardPeers(around.facts().node(), settings, guard, around.guards(), around.host());
        this.beatLog = new BeatLog(
                around.facts().node(), settings, around.clients().reader("beats"), around.decoder(),
                () -> witnessClock.now(), seen, this::heard);
    }

    private void heard(Heartbeat beat, long offset) {
        around.heard().accept(beat, offset);
        peers.heard(beat);
    }

    /**
     * Resumes the incarnation that the guard holds, or begins a new one.
     *
     * @throws Refused if this node must not begin one until a person has looked at it
     */
    void begin() throws Refused, IOException, InterruptedException {
        String topicId = around.log().topicId(TopicCatalogue.NODE_HEARTBEATS);
        if (!topicId.equals(settings.heartbeatTopicId())) {
            throw new Refused("the heartbeat topic has id " + topicId + ", but the cluster was created with id "
                    + settings.heartbeatTopicId() + ". Check the broker addresses, and whether the topic was recreated.");
        }
        around.nodes().accept(settings);
        Map<String, NodeState> nodes = around.log().nodes();
        nodes.values().forEach(node -> peers.refuse(node.name(), PromiseRules.isRefused(node)));
        NodeState known = nodes.getOrDefault(around.facts().node(), NodeState.absent(around.facts().node()));
        Answer<Reply.Resumed> resumed = guard.resume();
        switch (resumed) {
            case Answer.Given<Reply.Resumed> given -> resume(given.value(), known, topicId);
            case Answer.Refused<Reply.Resumed> refused when refused.reason() == Refusal.NOT_ARMED -> beginAnew(topicId, true);
            // A guard of an older release does not know the request.
            case Answer.Refused<Reply.Resumed> refused when refused.reason() == Refusal.INVALID -> beginAnew(topicId, false);
            case Answer.Refused<Reply.Resumed> refused -> throw new IOException("cannot resume: " + refused.detail());
        }
        heart.nameRoles(() -> roles);
        if (announcer != null) {
            heart.announceTo(announcer);
            peers.begin(resumed.isGiven());
        }
        beatLog.follow();
        filing = new BeatFiling(
                around.facts().node(), new BeatsFile(around.facts().machine()), heart::newestAcknowledged, heart::unacknowledged, seen);
        filing.begin();
        heart.begin();
    }

    private void beginAnew(String topicId, boolean guardPromises) throws Refused, IOException, InterruptedException {
        incarnation = nextIncarnation();
        awaitNothingAlive();
        askDevice();
        new IncarnationFile(around.facts().machine())
                .write(new IncarnationRule.Filed(around.facts().bootId(), incarnation));
        heart = heart(topicId);
        announcer = guardPromises ? new Announcer(guard, incarnation, around.leaseClock()) : null;
        Map<String, Long> orders = around.log().ends(TopicCatalogue.GUEST_COMMANDS, TopicCatalogue.REPLICA_COMMANDS);
        if (guard.begin(new PresentIncarnation(incarnation, around.clockOrigin(), orders))
                instanceof Answer.Refused<Reply.Done> refused) {
            throw new IOException("the guard refused incarnation " + incarnation + ": " + refused.detail());
        }
        LOG.info("lease=none node={} incarnation={} begins", around.facts().node(), incarnation);
    }

    private void resume(Reply.Resumed resumed, NodeState known, String topicId) throws IOException {
        incarnation = resumed.present().incarnation();
        if (IncarnationRule.isOver(incarnation, known)) {
            guard.giveUp(incarnation, "the log says that it has ended");
            guard.acknowledge(incarnation);
            throw new IOException("incarnation " + incarnation + " ended while its services were away");
        }
        witnessClock = WitnessClock.startingAt(resumed.present().clockOrigin(), SystemClock.INSTANCE);
        beatLog.skipToEnd();
        askDevice();
        heart = heart(topicId);
        heart.resumeAfter(resumed.lastSeq());
        announcer = new Announcer(guard, incarnation, around.leaseClock());
        // The guard may have expired before there was a heart to hear of it.
        GuardStatus status = guard.status().orThrow();
        if (status.state() != GuardStatus.State.ARMED) {
            guard.acknowledge(incarnation);
            throw new IOException("incarnation " + incarnation + " ended while it was resumed");
        }
        LOG.info("lease=resumed node={} incarnation={} goes on with its guests", around.facts().node(), incarnation);
    }

    private void askDevice() throws IOException {
        device = switch (guard.device()) {
            case Answer.Given<Optional<WatchdogDevice>> given -> given.value();
            case Answer.Refused<Optional<WatchdogDevice>> refused ->
                throw new IOException("cannot use the watchdog device: " + refused.detail());
        };
    }

    /** Returns once the guard holds no guest and is not killing any. Waits as long as that takes. */
    private void awaitNothingAlive() throws IOException, InterruptedException {
        while (true) {
            switch (guard.status()) {
                case Answer.Given<GuardStatus> given -> {
                    if (isQuiet(given.value())) {
                        return;
                    }
                }
                case Answer.Refused<GuardStatus> refused ->
                    throw new IOException("cannot get the status of the guard: " + refused.detail());
            }
            Thread.sleep(GUARD_LOOK);
        }
    }

    private static boolean isQuiet(GuardStatus status) {
        boolean atRest = status.state() == GuardStatus.State.UNARMED || status.state() == GuardStatus.State.EXPIRED;
        return atRest && status.guests() == 0;
    }

    private Incarnation nextIncarnation() throws Refused, IOException {
        Optional<Incarnation> onLog = beatLog.readToEnd();
        IncarnationRule.Filed filed =
                new IncarnationFile(around.facts().machine()).read().orElse(null);
        // After the log: whoever sees a heartbeat of the machine that replaced this one must also see the replacement.
        NodeState known = around.log().node(around.facts().node()).orElseGet(() -> NodeState.absent(around.facts().node()));
        if (filed != null) {
            requireNewestDisk(filed, known);
        }
        IncarnationRule.Machine machine = new IncarnationRule.Machine(
                DiskId.of(around.facts().machine(), around.facts().machineId()), around.facts().bootId(), filed);
        return switch (IncarnationRule.next(machine, onLog.orElse(null), known.replaced())) {
            case IncarnationRule.Next.Begin begin -> begin.incarnation();
            case IncarnationRule.Next.Refuse refuse -> throw new Refused(refuse.reason());
        };
    }

    /**
     * The log tells more of this node's past than others could before its broker served.
     *
     * @throws IOException if the disk went back: the node's process then ends, and the next one has it join anew
     */
    private void requireNewestDisk(IncarnationRule.Filed filed, NodeState known) throws Refused, IOException {
        AgentFacts facts = around.facts();
        NodePast past = NodePast.of(facts.node(), facts.machine(), facts.machineId(), filed);
        ClusterLog.Presence ownBeat = past.filed() == null
                ? ClusterLog.Presence.NOT_MISSING
                : around.log().find(facts.node(), past.filed());
        NodePast.Verdict verdict = past.against(known, ownBeat != ClusterLog.Presence.NOT_MISSING);
        if (verdict instanceof NodePast.Verdict.Sound) {
            verdict = past.against(beatLog.newestOwn().orElse(null));
        }
        switch (verdict) {
            case NodePast.Verdict.Sound _ -> { }
            case NodePast.Verdict.Wait wait when ownBeat == ClusterLog.Presence.BEYOND_END ->
                throw Refused.provisional(wait.why());
            case NodePast.Verdict.Wait wait -> throw new Refused(wait.why());
            case NodePast.Verdict.DiskWentBack back -> {
                JoinAnew.order(facts.machine(), back.why());
                throw new IOException("the disk of this node is an older image: " + back.why());
            }
        }
    }

    /** Without an answer there is no beat: one that names too much or too little puts the log in doubt. */
    private Map<String, Long> running() {
        Reply.Running running = guard.running().orThrow();
        roles = running.roles();
        return running.guests();
    }

    private Heart heart(String topicId) {
        Pulse pulse = new Pulse(
                around.facts().node(), topicId, incarnation, around.facts().bootId(),
                device.map(WatchdogDevice::name).orElseGet(guard::kind), settings.version());
        return new Heart(
                pulse, timing(settings), around.leaseClock(), witnessClock, seen, this::running, around.pool(),
                around.host(), around.hangingDisk(), beatWriter(), guard, new HeartNews());
    }

    private Timing timing(ClusterSettings cluster) {
        return device.map(present -> present.timingFor(cluster.timingOfNodes())).orElse(cluster.timingOfNodes());
    }

    private TopicWriter<NodeMessage> beatWriter() {
        return new TopicWriter<>(TopicCatalogue.NODE_HEARTBEATS, beats, around.encoder("heartbeat"));
    }

    /** Other settings are in force now: they are taken on while guests run, if they are what they should be. */
    @Override
    public void take(ClusterSettings next) {
        String refusal = SettingsRule.refusalByNode(settings, next);
        if (refusal == null) {
            around.nodes().accept(next);
            beatLog.watch(next);
            peers.take(next);
            heart.take(next.version(), timing(next));
        } else if (!next.equals(settings)) {
            LOG.warn("This node does not apply settings v{}: {}", next.version(), refusal);
        }
    }

    /** Whatever the log was told, it starts the guests of this incarnation elsewhere: no lease counts any more. */
    @Override
    public void fenced(NodeFenced fence) {
        if (fence.ends(around.facts().node(), incarnation)) {
            heart.lapse(Lapsed.Reason.LEASE_EXPIRED, "the log says that it is fenced: " + fence.proof());
        }
    }

    @Override
    public void refusePromises(String node, boolean refuses) {
        peers.refuse(node, refuses);
    }

    /** The guard stops feeding first, so that each heartbeat that says so was sent after the device's last feed. */
    @Override
    public void watchdog(WatchdogEvent event) {
        boolean begins = event instanceof WatchdogEvent.WatchdogTestBegun begun && begun.stopsFeeding(incarnation);
        if (device.isEmpty() || !(begins || event instanceof WatchdogEvent.WatchdogJudged)) {
            return;
        }
        if (guard.testDevice(incarnation, begins) instanceof Answer.Refused<Reply.Done> refused) {
            LOG.warn("Cannot {} the test of the watchdog device: {}", begins ? "begin" : "end", refused.detail());
        } else {
            heart.nameGuard(begins ? WatchdogDevice.notFed(device.get().name()) : device.get().name());
        }
    }

    Incarnation incarnation() {
        return incarnation;
    }

    /** Whether guests can be started here now. */
    boolean takesGuests() {
        return heart != null && heart.mayStartGuests();
    }

    void beatEarly() {
        heart.beatEarly();
    }

    /** What is left of the lease; zero if nothing is. Takes no lock. */
    Duration leaseMargin() {
        return heart == null ? Duration.ZERO : heart.leaseMargin();
    }

    /** What is left until the guard kills all guests; zero if it is not armed. Takes no lock. */
    Duration guardMargin() {
        return heart == null ? Duration.ZERO : promises().map(PromiseStatus::left).orElseGet(heart::guardMargin);
    }

    /** Empty unless the guard is armed and exchanges promises. Takes no lock. */
    Optional<PromiseStatus> promises() {
        return announcer == null || end.isDone() ? Optional.empty() : announcer.status();
    }

    /** Waits for the end of this incarnation, and has the guard end its guests at once. */
    End awaitEnd() throws InterruptedException {
        End ended = awaitNews();
        if (ended.reason() == Lapsed.Reason.STOPPED) {
            LOG.info("lease=given-up node={} incarnation={} {}", around.facts().node(), incarnation, ended.detail());
        } else {
            LOG.warn("lease=lapsed node={} incarnation={} reason={} {}", around.facts().node(), incarnation,
                    ended.reason(), ended.detail());
        }
        guard.giveUp(incarnation, ended.detail());
        guard.acknowledge(incarnation);
        // Only stop() knows whether the end was orderly, and it has written the record if so.
        if (ended.reason() != Lapsed.Reason.STOPPED) {
            file(new Lapsed(
                    around.facts().node(), incarnation, ended.reason(), witnessClock.now(), ended.detail()));
        }
        return ended;
    }

    private End awaitNews() throws InterruptedException {
        try {
            return end.get();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * An orderly end: stops what still runs, files it, disarms, and files that this incarnation is over. While the guard
     * has a guest that is not proven dead it is not disarmed, and nobody says that the end was orderly.
     */
    void stop(String why) throws InterruptedException {
        guard.endGuests(incarnation, why, GUESTS_END);
        Answer<Reply.Done> disarmed = guard.disarm(incarnation);
        heart.close();
        if (disarmed.isGiven() || disarmed.refusal().filter(Refusal.NOT_ARMED::equals).isPresent()) {
            file(new Lapsed(
                    around.facts().node(), incarnation, Lapsed.Reason.STOPPED, witnessClock.now(), why));
        } else {
            LOG.warn("Incarnation {} did not stop cleanly, because the guard was not disarmed: {}", incarnation, disarmed);
        }
        end.complete(new End(Lapsed.Reason.STOPPED, why));
    }

    /** One Lapsed record, if the log takes it in time; nobody depends on it. */
    private void file(Lapsed lapsed) throws InterruptedException {
        try {
            beatWriter().send(lapsed.node(), lapsed).get(FILING.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | RuntimeException failed) {
            LOG.info("Cannot write the end of incarnation {} to the heartbeat log: {}", incarnation, failed.toString());
        }
    }

    @Override
    public void close() {
        if (heart != null) {
            heart.close();
        }
        if (filing != null) {
            filing.close();
        }
        peers.close();
        beatLog.close();
        beats.close(Duration.ofSeconds(1));
        guard.close();
    }

    private final class HeartNews implements Heart.Listener {

        @Override
        public void armed() {
            LOG.info("lease=held node={} incarnation={} may run guests", around.facts().node(), incarnation);
        }

        @Override
        public void acknowledged(Duration took) {
            around.acks().accept(took);
            if (filing.isOverdue()) {
                heart.lapse(Lapsed.Reason.LEASE_EXPIRED, "its disk takes no writes: which beats it sent cannot be filed");
            }
        }

        @Override
        public void lapsed(Lapsed.Reason reason, String detail) {
            end.complete(new End(reason, detail));
        }
    }

    private final class News implements GuardListener {

        @Override
        public void expiring(Reply.Expiring news) {
            if (heart != null) {
                heart.lapse(news.cause() == Lapse.LEASE_OVER ? Lapsed.Reason.LEASE_EXPIRED : Lapsed.Reason.GUARD_EXPIRED, news.detail());
            }
        }

        @Override
        public void connectionLost(String why) {
            if (heart != null) {
                heart.lapse(Lapsed.Reason.GUARD_LOST, "the guard is gone: " + why);
            } else {
                end.complete(new End(Lapsed.Reason.GUARD_LOST, "the guard is gone: " + why));
            }
        }
    }
}
