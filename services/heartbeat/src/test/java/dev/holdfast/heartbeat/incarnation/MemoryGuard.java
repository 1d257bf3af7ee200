package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.guard.client.AgentGuard;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.host.clock.TimeLeft;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** A guard in memory. It notes the calls that begin and end an incarnation, and refuses only what it is set to. */
final class MemoryGuard implements AgentGuard, AgentGuard.Connector {

    final List<String> calls = new CopyOnWriteArrayList<>();
    /** By the name of the call. */
    final Map<String, Refusal> refusals = new ConcurrentHashMap<>();
    /** The next answers to {@link #status}. After them nothing is alive. */
    final Queue<GuardStatus> statuses = new ConcurrentLinkedQueue<>();
    /** Gets the name of each noted call as it arrives. */
    volatile Consumer<String> onCall = name -> {};

    final BlockingQueue<String> keys = new LinkedBlockingQueue<>();
    /** The newest of those keys, by node. */
    final Map<String, String> keyByNode = new ConcurrentHashMap<>();

    volatile GuardListener listener;
    volatile PresentIncarnation present;
    volatile Map<String, Long> running = Map.of();
    volatile NodeRoles roles;
    volatile WatchdogDevice device;
    /** The answer to {@link #resume}; null if no incarnation waits. */
    volatile Reply.Resumed waiting;

    final BlockingQueue<HeartbeatNotice> notices = new LinkedBlockingQueue<>();
    final BlockingQueue<PeerList> peers = new LinkedBlockingQueue<>();

    private final Semaphore feedings = new Semaphore(0);

    static GuardStatus status(GuardStatus.State state, int guests) {
        return new GuardStatus(state, null, Duration.ZERO, Duration.ZERO, guests, true, "", Duration.ZERO);
    }

    /** Returns after the next feeding, which follows the arming. */
    void awaitFeeding() throws InterruptedException {
        feedings.drainPermits();
        feedings.acquire();
    }

    @Override
    public AgentGuard connect(GuardListener connected) {
        listener = connected;
        return this;
    }

    @Override
    public String kind() {
        return "process";
    }

    @Override
    public Answer<Optional<WatchdogDevice>> device() {
        return device == null ? new Answer.Given<>(Optional.empty()) : answer("device", Optional.of(device));
    }

    @Override
    public Answer<Reply.Done> testDevice(Incarnation incarnation, boolean begins) {
        return answer(begins ? "beginTest" : "endTest", new Reply.Done());
    }

    @Override
    public Answer<GuardStatus> status() {
        GuardStatus next = statuses.poll();
        return answer("status", next == null ? status(GuardStatus.State.UNARMED, 0) : next);
    }

    @Override
    public Answer<Reply.Done> begin(PresentIncarnation begun) {
        present = begun;
        return answer("begin", new Reply.Done());
    }

    @Override
    public Answer<Duration> arm(Incarnation incarnation, TimeLeft lease, Duration wd) {
        return new Answer.Given<>(wd);
    }

    @Override
    public Answer<Duration> feed(Incarnation incarnation, TimeLeft lease, Duration wd) {
        feedings.release();
        return new Answer.Given<>(wd);
    }

    @Override
    public Answer<Reply.Running> running() {
        return new Answer.Given<>(new Reply.Running(running, roles));
    }

    @Override
    public Answer<Reply.Resumed> resume() {
        return waiting != null
                ? new Answer.Given<>(waiting)
                : new Answer.Refused<>(refusals.getOrDefault("resume", Refusal.NOT_ARMED), "nothing to resume");
    }

    @Override
    public Answer<PromiseStatus> beforeHeartbeat(Incarnation incarnation, HeartbeatNotice notice) {
        notices.add(notice);
        GuardReport report = new GuardReport(Map.of(), true, Map.of(), null);
        return new Answer.Given<>(new PromiseStatus(report, notice.lease(), Duration.ZERO, false));
    }

    @Override
    public Answer<Reply.Done> pauseAsks(Incarnation incarnation) {
        return answer("pauseAsks", new Reply.Done());
    }

    @Override
    public Answer<Reply.Done> setPeers(PeerList list) {
        peers.add(list);
        return new Answer.Given<>(new Reply.Done());
    }

    @Override
    public Answer<Reply.Done> knowPeer(String node, GuardContact contact) {
        keyByNode.put(node, contact.key());
        keys.add(contact.key());
        return new Answer.Given<>(new Reply.Done());
    }

    @Override
    public Answer<Reply.Done> giveUp(Incarnation incarnation, String why) {
        note("giveUp");
        return new Answer.Given<>(new Reply.Done());
    }

    @Override
    public Answer<Reply.Done> acknowledge(Incarnation expired) {
        note("acknowledge");
        return new Answer.Given<>(new Reply.Done());
    }

    @Override
    public Answer<Reply.Done> endGuests(Incarnation incarnation, String why, Duration atMost) {
        note("endGuests");
        return new Answer.Given<>(new Reply.Done());
    }

    @Override
    public Answer<Reply.Done> disarm(Incarnation incarnation) {
        return answer("disarm", new Reply.Done());
    }

    @Override
    public void close() {
        note("close");
    }

    private <T> Answer<T> answer(String call, T value) {
        note(call);
        Refusal refusal = refusals.get(call);
        return refusal == null ? new Answer.Given<>(value) : new Answer.Refused<>(refusal, "refused");
    }

    private void note(String call) {
        onCall.accept(call);
        calls.add(call);
    }
}
