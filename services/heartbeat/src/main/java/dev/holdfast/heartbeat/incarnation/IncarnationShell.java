package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.core.agent.IncarnationInput;
import dev.holdfast.core.agent.IncarnationLifecycle;
import dev.holdfast.core.agent.IncarnationLifecycle.Action;
import dev.holdfast.core.agent.IncarnationRule;
import dev.holdfast.core.agent.IncarnationState;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.membership.SettingsRule;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.WatchdogEvent;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.guard.client.AgentGuard;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.heartbeat.BeatFiling;
import dev.holdfast.heartbeat.BeatLog;
import dev.holdfast.heartbeat.BeatsFile;
import dev.holdfast.heartbeat.GuardPeers;
import dev.holdfast.heartbeat.Heart;
import dev.holdfast.heartbeat.IncarnationFile;
import dev.holdfast.heartbeat.disk.JoinAnew;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to begin or resume an incarnation. It carries out what {@link IncarnationLifecycle} decides, with the log, the disk and the
 * guard. The agent's thread begins it and waits for its end. Any thread may report a lapse.
 */
@NullMarked
final class IncarnationShell implements DecisionNews.Listener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IncarnationShell.class);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(1);

    /** A heartbeat outlasts a failover of Kafka, even if its lease does not: it is testimony too. */
    private static final Duration SHORTEST_DELIVERY = Duration.ofSeconds(6);

    private static final Duration GUARD_POLL_INTERVAL = Duration.ofMillis(100);

    /** Recovery answers as soon as the time is over that the specifications give its guests. */
    private static final Duration END_GUESTS_TIMEOUT = GuestSpec.LONGEST_STOP_GRACE.plusMinutes(1);

    private final Surroundings dependencies;
    private final String node;

    /** What it began with. Its heartbeats may name newer ones since. */
    private final ClusterSettings settings;

    private final AgentGuard guard;
    private final SeenBeats seen = new SeenBeats();
    private final GuardPeers peers;
    private final BeatLog heartbeatLog;
    private final Producer<byte[], byte[]> producer;

    /** What is left to do at the end, for the thread that waits for it. */
    private final CompletableFuture<List<Action>> lastActions = new CompletableFuture<>();

    private volatile IncarnationState state = new IncarnationState.ReadingLog();
    private volatile @Nullable Incarnation incarnation;
    private volatile @Nullable HeartbeatSender sender;

    /** A resumed incarnation goes on with the clock of the process that began it. */
    private volatile WitnessClock witnessClock;

    private Reply.@Nullable Resumed resumed;
    private @Nullable BeatFiling filing;

    /** Connects to log and guard; {@link #begin} does the rest. */
    IncarnationShell(Surroundings dependencies, ClusterSettings settings, AgentGuard.Connector guards)
            throws IOException {
        this.dependencies = dependencies;
        this.node = dependencies.facts().node();
        this.settings = settings;
        this.witnessClock = dependencies.witnessClock();
        this.guard = guards.connect(new GuardEvents());
        this.producer = dependencies
                .clients()
                .beats(Collections.max(List.of(settings.timing().lease(), SHORTEST_DELIVERY)));
        this.peers = new GuardPeers(node, settings, guard, dependencies.guards(), dependencies.host());
        this.heartbeatLog = new BeatLog(
                node,
                settings,
                dependencies.clients().reader("beats"),
                dependencies.decoder(),
                () -> witnessClock.now(),
                seen,
                this::heard);
    }

    private void heard(Heartbeat heartbeat, long offset) {
        dependencies.heard().accept(heartbeat, offset);
        peers.heard(heartbeat);
    }

    /**
     * Resumes the incarnation that the guard holds, or begins a new one.
     *
     * @throws Refused if this node must not begin one until a person has looked at it
     */
    void begin() throws Refused, IOException, InterruptedException {
        run(readLog());
        if (state instanceof IncarnationState.Refused refused) {
            throw refused.isProvisional() ? Refused.provisional(refused.why()) : new Refused(refused.why());
        }
        if (state instanceof IncarnationState.Failed failed) {
            throw new IOException(failed.why());
        }
    }

    private synchronized List<Action> decide(IncarnationInput input) {
        IncarnationLifecycle.Step step = IncarnationLifecycle.decide(state, input);
        state = step.state();
        if (state instanceof IncarnationState.Current current) {
            incarnation = current.incarnation();
        }
        return step.actions();
    }

    private void run(IncarnationInput first) throws IOException, InterruptedException {
        Deque<Action> open = new ArrayDeque<>(decide(first));
        for (Action action = open.poll(); action != null; action = open.poll()) {
            carryOut(action).map(this::decide).ifPresent(open::addAll);
        }
    }

    /** Returns the answer, if the action has one. */
    private Optional<IncarnationInput> carryOut(Action action) throws IOException, InterruptedException {
        IncarnationInput answer = null;
        switch (action) {
            case ASK_TO_RESUME -> answer = askToResume();
            case READ_PAST -> answer = new PastCheck(dependencies.facts(), dependencies.log(), heartbeatLog).read();
            case WAIT -> Thread.sleep(GUARD_POLL_INTERVAL);
            case CHECK_GUARD -> answer = checkGuard();
            case BEGIN -> beginAnew();
            case RESUME -> resume(Objects.requireNonNull(resumed));
            case START_HEARTBEATS -> startHeartbeats();
            case STOP_HEARTBEATS -> stopHeartbeats();
            case END_GUESTS_AND_DISARM -> answer = endGuestsAndDisarm();
            case GIVE_UP -> giveUp();
            case REPORT -> report();
            case JOIN_ANEW -> JoinAnew.order(dependencies.facts().machine(), ((IncarnationState.Failed) state).why());
        }
        return Optional.ofNullable(answer);
    }

    private IncarnationInput readLog() throws IOException, InterruptedException {
        String topicId = dependencies.log().topicId(TopicCatalogue.NODE_HEARTBEATS);
        if (!topicId.equals(settings.heartbeatTopicId())) {
            return new IncarnationInput.Unfit(
                    "the heartbeat topic has id " + topicId + ", but the cluster was created with id "
                            + settings.heartbeatTopicId()
                            + ". Check the broker addresses, and whether the topic was recreated.",
                    false);
        }
        dependencies.nodes().accept(settings);
        Map<String, NodeState> nodes = dependencies.log().nodes();
        nodes.values().forEach(each -> peers.refuse(each.name(), PromiseRules.isRefused(each)));
        return new IncarnationInput.LogRead(nodes.getOrDefault(node, NodeState.absent(node)));
    }

    private IncarnationInput askToResume() throws IOException {
        return switch (guard.resume()) {
            case Answer.Given<Reply.Resumed>(Reply.Resumed held) -> {
                resumed = held;
                incarnation = held.present().incarnation();
                yield new IncarnationInput.GuardHolds(held.present().incarnation());
            }
            case Answer.Refused<Reply.Resumed> refused
            when refused.reason() == Refusal.NOT_ARMED -> new IncarnationInput.GuardHoldsNone();
            case Answer.Refused<Reply.Resumed> refused
            when refused.reason() == Refusal.INVALID ->
                new IncarnationInput.Unfit(
                        "its guard is of release 0.3 or older. Stop and start the whole node.", true);
            case Answer.Refused<Reply.Resumed> refused -> throw new IOException("cannot resume: " + refused.detail());
        };
    }

    private IncarnationInput checkGuard() throws IOException {
        GuardStatus status = required(guard.status(), "cannot get the status of the guard");
        boolean isAtRest = status.state() == GuardStatus.State.UNARMED || status.state() == GuardStatus.State.EXPIRED;
        return new IncarnationInput.GuardChecked(
                status.state() == GuardStatus.State.ARMED, isAtRest && status.guests() == 0);
    }

    private void beginAnew() throws IOException, InterruptedException {
        prepareSender();
        AgentFacts facts = dependencies.facts();
        new IncarnationFile(facts.machine()).write(new IncarnationRule.Filed(facts.bootId(), current()));
        Map<String, Long> orders =
                dependencies.log().ends(TopicCatalogue.GUEST_COMMANDS, TopicCatalogue.REPLICA_COMMANDS);
        required(
                guard.begin(new PresentIncarnation(current(), dependencies.clockOrigin(), orders)),
                "the guard refused incarnation " + current());
        LOG.info("lease=none node={} incarnation={} begins", node, incarnation);
    }

    private void resume(Reply.Resumed held) throws IOException {
        witnessClock = WitnessClock.startingAt(held.present().clockOrigin(), SystemClock.INSTANCE);
        heartbeatLog.skipToEnd();
        prepareSender().resumeAfter(held.lastSeq());
    }

    private Heart prepareSender() throws IOException {
        HeartbeatSender.Log log = new HeartbeatSender.Log(writer(), seen, witnessClock);
        sender = new HeartbeatSender(dependencies, settings, current(), guard, log, new SenderEvents());
        return sender();
    }

    private void startHeartbeats() {
        if (resumed != null) {
            LOG.info("lease=resumed node={} incarnation={} goes on with its guests", node, incarnation);
        }
        peers.begin(resumed != null);
        heartbeatLog.follow();
        filing = new BeatFiling(
                node,
                new BeatsFile(dependencies.facts().machine()),
                sender()::newestAcknowledged,
                sender()::unacknowledged,
                seen);
        filing.begin();
        // The incarnation may have lapsed before there was a sender to stop.
        stopHeartbeats();
        sender().begin();
    }

    private void stopHeartbeats() {
        if (sender != null && state instanceof IncarnationState.Ended(Lapsed.Reason reason, String detail)) {
            if (reason == Lapsed.Reason.STOPPED) {
                sender().close();
            } else {
                sender().lapse(reason, detail);
            }
        }
    }

    private TopicWriter<NodeMessage> writer() {
        return new TopicWriter<>(TopicCatalogue.NODE_HEARTBEATS, producer, dependencies.encoder("heartbeat"));
    }

    /** Other settings are in force now. They are applied while guests run, if they are of this cluster. */
    @Override
    public void take(ClusterSettings next) {
        String refusal = SettingsRule.refusalByNode(settings, next);
        if (refusal == null) {
            dependencies.nodes().accept(next);
            heartbeatLog.watch(next);
            peers.take(next);
            Objects.requireNonNull(sender).apply(next);
        } else if (!next.equals(settings)) {
            LOG.warn("This node does not apply settings v{}: {}", next.version(), refusal);
        }
    }

    @Override
    public void fenced(NodeFenced fence) {
        mayLapse(new IncarnationInput.Fenced(fence));
    }

    @Override
    public void refusePromises(String other, boolean refuses) {
        peers.refuse(other, refuses);
    }

    @Override
    public void watchdog(WatchdogEvent event) {
        Objects.requireNonNull(sender).followTest(event);
    }

    /** The caller must not wait for the guard or the log. So it only stops the heartbeats, and {@link #awaitEnd} does the rest. */
    private void mayLapse(IncarnationInput input) {
        List<Action> actions = decide(input);
        if (!actions.isEmpty()) {
            stopHeartbeats();
            lastActions.complete(actions);
        }
    }

    /** Only after {@link #begin}, as are the methods below. */
    Incarnation current() {
        return Objects.requireNonNull(incarnation);
    }

    Heart sender() {
        return Objects.requireNonNull(sender).heart;
    }

    /** What is left until the guard kills all guests; zero if it is not armed. Takes no lock. */
    Duration guardMargin() {
        return promises().map(PromiseStatus::left).orElseGet(sender()::guardMargin);
    }

    /** Empty unless the guard is armed. Takes no lock. */
    Optional<PromiseStatus> promises() {
        return Optional.ofNullable(sender)
                .filter(_ -> state instanceof IncarnationState.Current)
                .flatMap(present -> present.announcer.status());
    }

    /** Waits for the end of this incarnation, and has the guard end its guests at once. */
    IncarnationState.Ended awaitEnd() throws IOException, InterruptedException {
        List<Action> actions;
        try {
            actions = lastActions.get();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
        IncarnationState.Ended ended = (IncarnationState.Ended) state;
        if (ended.reason() == Lapsed.Reason.STOPPED) {
            LOG.info("lease=given-up node={} incarnation={} {}", node, incarnation, ended.detail());
        } else {
            LOG.warn(
                    "lease=lapsed node={} incarnation={} reason={} {}",
                    node,
                    incarnation,
                    ended.reason(),
                    ended.detail());
        }
        for (Action action : actions) {
            carryOut(action);
        }
        return ended;
    }

    /** Ends the guests and the incarnation in order. */
    void stop(String why) throws InterruptedException {
        try {
            run(new IncarnationInput.Stop(why));
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        if (state instanceof IncarnationState.Ended ended && ended.reason() == Lapsed.Reason.STOPPED) {
            lastActions.complete(List.of());
        } else {
            // It has lapsed, and the agent's thread is about to be interrupted.
            giveUp();
        }
    }

    private IncarnationInput endGuestsAndDisarm() {
        guard.endGuests(
                current(),
                state instanceof IncarnationState.Stopping stopping ? stopping.why() : "it has lapsed",
                END_GUESTS_TIMEOUT);
        Answer<Reply.Done> answer = guard.disarm(current());
        boolean isDisarmed = answer.isGiven()
                || answer.refusal().filter(Refusal.NOT_ARMED::equals).isPresent();
        if (!isDisarmed) {
            LOG.warn(
                    "Incarnation {} did not stop cleanly, because the guard was not disarmed: {}", incarnation, answer);
        }
        return new IncarnationInput.GuestsEnded(isDisarmed);
    }

    private void giveUp() {
        guard.giveUp(
                current(),
                state instanceof IncarnationState.Ended ended ? ended.detail() : "the log says that it has ended");
        guard.acknowledge(current());
    }

    private void report() throws InterruptedException {
        IncarnationState.Ended ended = (IncarnationState.Ended) state;
        try {
            writer().send(node, new Lapsed(node, current(), ended.reason(), witnessClock.now(), ended.detail()))
                    .get(REPORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | RuntimeException failed) {
            LOG.info("Cannot write the end of incarnation {} to the heartbeat log: {}", incarnation, failed.toString());
        }
    }

    private static <T> T required(Answer<T> answer, String otherwise) throws IOException {
        return switch (answer) {
            case Answer.Given<T> given -> given.value();
            case Answer.Refused<T> refused -> throw new IOException(otherwise + ": " + refused.detail());
        };
    }

    @Override
    public void close() {
        Optional.ofNullable(sender).ifPresent(present -> present.heart.close());
        Optional.ofNullable(filing).ifPresent(BeatFiling::close);
        peers.close();
        heartbeatLog.close();
        producer.close(Duration.ofSeconds(1));
        guard.close();
    }

    private final class SenderEvents implements Heart.Listener {

        @Override
        public void armed() {
            LOG.info("lease=held node={} incarnation={} may run guests", node, incarnation);
        }

        @Override
        public void acknowledged(Duration took) {
            dependencies.acks().accept(took);
            if (filing != null && filing.isOverdue()) {
                lapsed(Lapsed.Reason.LEASE_EXPIRED, "its disk takes no writes: which beats it sent cannot be filed");
            }
        }

        @Override
        public void lapsed(Lapsed.Reason reason, String detail) {
            mayLapse(new IncarnationInput.LeaseLost(reason, detail));
        }
    }

    private final class GuardEvents implements GuardListener {

        @Override
        public void expiring(Reply.Expiring event) {
            mayLapse(new IncarnationInput.GuardExpired(event.cause(), event.detail()));
        }

        @Override
        public void connectionLost(String why) {
            mayLapse(new IncarnationInput.GuardLost(why));
        }
    }
}
