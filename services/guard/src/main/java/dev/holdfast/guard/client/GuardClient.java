package dev.holdfast.guard.client;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.guard.Endpoint;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.guard.protocol.Frames;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.guard.protocol.Request;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * A service's line to the guard of its machine. All methods may be called from any thread and wait for the guard's
 * answer; refusals are values. After {@link GuardListener#connectionLost} every call is refused with
 * CONNECTION_LOST: connect again.
 *
 * <p>Several clients may be connected at once. The one that armed is special: the guard takes the end of its
 * connection for the end of the services, and only it may feed, give up and disarm.
 */
public final class GuardClient implements AgentGuard {

    /** How long ordinary requests wait for an answer. */
    public static final Duration PATIENCE = Duration.ofSeconds(2);

    /** How long a start, and the killing at the end of a stop, may take before the client stops waiting. */
    public static final Duration LONG_PATIENCE = Duration.ofSeconds(15);

    private final Path runFolder;
    private final GuardConnection connection;
    private final Reply.Welcome welcome;

    private GuardClient(Path runFolder, GuardConnection connection, Reply.Welcome welcome) {
        this.runFolder = runFolder;
        this.connection = connection;
        this.welcome = welcome;
    }

    /**
     * Connects to the guard that runs with this run folder.
     *
     * @param runFolder the node's run folder
     * @param role who connects, for the guard's log: heartbeat, recovery, replication, node
     * @param listener hears the guard's news
     * @throws IOException if no guard answers there or it speaks another version
     */
    public static GuardClient connect(Path runFolder, String role, GuardListener listener) throws IOException {
        return connect(runFolder, Endpoint.read(runFolder), role, listener);
    }

    /**
     * The same for whoever knows the guard's socket already ({@link Endpoint#read}): that touches no disk.
     *
     * @throws IOException if no guard answers there or it speaks another version
     */
    public static GuardClient connect(Path runFolder, Path socket, String role, GuardListener listener) throws IOException {
        GuardConnection connection = GuardConnection.open(socket, listener);
        Request hello = new Request.Hello(Frames.VERSION, role, ProcessIdentity.self());
        Answer<Reply.Welcome> answer = await(connection.ask(hello, Reply.Welcome.class), PATIENCE);
        return switch (answer) {
            case Answer.Given<Reply.Welcome> given -> new GuardClient(runFolder, connection, given.value());
            case Answer.Refused<Reply.Welcome> refused -> {
                connection.close();
                throw new IOException("the guard refused the connection: " + refused.detail());
            }
        };
    }

    /** The run folder of its node. */
    public Path runFolder() {
        return runFolder;
    }

    /** Who the guard is: its node, machine, process and kind. */
    public Reply.Welcome guard() {
        return welcome;
    }

    @Override
    public String kind() {
        return welcome.kind();
    }

    /**
     * The watchdog device that the guard feeds; empty if it has none.
     *
     * @return refused with GUESTS_ALIVE (try again), or INVALID if the device cannot be used
     */
    @Override
    public Answer<Optional<WatchdogDevice>> device() {
        if (!welcome.kind().equals(Reply.Welcome.WITH_DEVICE)) {
            return new Answer.Given<>(Optional.empty());
        }
        return map(await(connection.ask(new Request.AskDevice(), Reply.Device.class), LONG_PATIENCE), reply -> Optional.of(reply.device()));
    }

    /**
     * Begins or ends a test of the watchdog device. From its begin on the device is not fed, and resets the machine.
     *
     * @return refused as {@link #feed} is, or with GUESTS_ALIVE while there are guests
     */
    @Override
    public Answer<Reply.Done> testDevice(Incarnation incarnation, boolean begins) {
        return ask(new Request.TestDevice(incarnation, begins), Reply.Done.class);
    }

    /**
     * Arms the guard for an incarnation newer than every earlier one and feeds it for the first time. From now on it
     * must be fed, and the end of this connection is a lapse.
     *
     * @param lease what is left of the granted lease; more than {@code wd}
     * @param wd watchdog timeout, 100 ms to 60 s
     * @return the time left until the guard would expire; refused with NOT_NEWER, ALREADY_ARMED, GUESTS_ALIVE (try
     *     again: deaths are still being verified), LEASE_TOO_SHORT, GUARD_ENDING, INVALID
     */
    @Override
    public Answer<Duration> arm(Incarnation incarnation, TimeLeft lease, Duration wd) {
        return map(ask(new Request.Arm(incarnation, lease, wd), Reply.Fed.class), Reply.Fed::left);
    }

    /**
     * Feeds the guard.
     *
     * @return the time left until the guard would expire; refused with NOT_ARMED, EXPIRED, OTHER_INCARNATION,
     *     LEASE_TOO_SHORT, RECOVERY_SILENT, NOT_THE_ARMING_CONNECTION. A refusal changes nothing: the deadline of
     *     the last accepted feed stands
     */
    @Override
    public Answer<Duration> feed(Incarnation incarnation, TimeLeft lease, Duration wd) {
        return map(ask(new Request.Feed(incarnation, lease, wd), Reply.Fed.class), Reply.Fed::left);
    }

    /** Recovery says that it can carry out commands; due at least every 3 WD, or feeds are refused. */
    public Answer<Reply.Done> checkIn(Incarnation incarnation) {
        return ask(new Request.CheckIn(incarnation), Reply.Done.class);
    }

    /** Expires at once, because the services know that their lease is gone. */
    @Override
    public Answer<Reply.Done> giveUp(Incarnation incarnation, String why) {
        return ask(new Request.GiveUp(incarnation, why), Reply.Done.class);
    }

    /** Says, after an expiry, that the services live and will come back as a newer incarnation. */
    @Override
    public Answer<Reply.Done> acknowledge(Incarnation expired) {
        return ask(new Request.Acknowledge(expired), Reply.Done.class);
    }

    /** The clean end: refused with GUESTS_ALIVE while there are guests. */
    @Override
    public Answer<Reply.Done> disarm(Incarnation incarnation) {
        return ask(new Request.Disarm(incarnation), Reply.Done.class);
    }

    /**
     * Starts a guest.
     *
     * @return its main process; refused with NOT_ARMED, EXPIRED, OTHER_INCARNATION, ALREADY_RUNNING, INVALID,
     *     LAUNCH_FAILED, NO_ADDRESS. After NO_ANSWER or CONNECTION_LOST the guest may run or not: list to know
     */
    public Answer<ProcessIdentity> start(StartOrder order) {
        return map(
                await(connection.ask(new Request.Start(order), Reply.Started.class), LONG_PATIENCE),
                Reply.Started::process);
    }

    /**
     * Stops a guest: SIGTERM to its main process, SIGKILL to all of it after {@code grace}. Answers when every
     * process of it is proven dead.
     *
     * @param grace zero to 1 h; zero kills at once
     * @return how the main process ended; refused with NO_SUCH_GUEST, OTHER_EPOCH, INVALID
     */
    public Answer<Exit> stop(String guest, long epoch, Duration grace) {
        return map(
                await(
                        connection.ask(new Request.Stop(guest, epoch, grace), Reply.Stopped.class),
                        grace.plus(LONG_PATIENCE)),
                Reply.Stopped::exit);
    }

    /** Every guest whose death is not proven yet. */
    public Answer<List<GuestView>> list() {
        return map(ask(new Request.ListGuests(), Reply.Guests.class), Reply.Guests::guests);
    }

    /**
     * Brings all processes of a guest to a stand. The guard lets them run on by itself when the time is up.
     *
     * @param atMost 1 ms to 2 s
     * @return how many processes stand; refused with NO_SUCH_GUEST, NOT_RUNNING, TOOK_TOO_LONG, INVALID
     */
    public Answer<Integer> freeze(String guest, Duration atMost) {
        return map(
                await(connection.ask(new Request.Freeze(guest, atMost), Reply.Frozen.class), atMost.plus(PATIENCE)),
                Reply.Frozen::processes);
    }

    /** Lets a frozen guest run on; refused with NOT_RUNNING if it is not frozen (any more). */
    public Answer<Reply.Done> thaw(String guest) {
        return ask(new Request.Thaw(guest), Reply.Done.class);
    }

    /** Names a process that must die together with the guests, until {@link #removeHelper}; at most 64. */
    public Answer<Reply.Done> addHelper(ProcessIdentity process) {
        return ask(new Request.AddHelper(process), Reply.Done.class);
    }

    public Answer<Reply.Done> removeHelper(ProcessIdentity process) {
        return ask(new Request.RemoveHelper(process), Reply.Done.class);
    }

    @Override
    public Answer<GuardStatus> status() {
        return map(ask(new Request.AskStatus(), Reply.Status.class), Reply.Status::status);
    }

    /** The same for whoever takes a late answer, too. */
    public CompletableFuture<Answer<GuardStatus>> askStatus() {
        return connection.ask(new Request.AskStatus(), Reply.Status.class)
                .thenApply(answer -> map(answer, Reply.Status::status));
    }

    /** False also if the guard does not answer. */
    public boolean isArmed(Incarnation incarnation) {
        return status() instanceof Answer.Given<GuardStatus> given
                && given.value().state() == GuardStatus.State.ARMED
                && given.value().incarnation().equals(incarnation);
    }

    /**
     * Tells the other services of the node that an incarnation begins; with this connection it ends. To be said before
     * its first beat, so that none of them misses an order.
     *
     * @return refused with ALREADY_ARMED while an earlier one is armed
     */
    @Override
    public Answer<Reply.Done> begin(PresentIncarnation present) {
        return ask(new Request.Begin(present), Reply.Done.class);
    }

    /** The incarnation of the node that is present; empty between two. */
    public Answer<Optional<PresentIncarnation>> present() {
        return map(ask(new Request.AskPresent(), Reply.Present.class), reply -> Optional.ofNullable(reply.present()));
    }

    /**
     * Says which guests run or may be starting, all of them: what beats name from the answer on.
     *
     * @return refused with OTHER_INCARNATION if that incarnation is not present
     */
    public Answer<Reply.Done> mayRun(Incarnation incarnation, Map<String, Long> guests) {
        return ask(new Request.MayRun(incarnation, guests), Reply.Done.class);
    }

    /**
     * Has the guard keep that epoch of the guest as over, for a process that resumes the incarnation.
     *
     * @return the greatest one that it keeps; refused with INVALID by an older guard, which lets nobody resume
     */
    public Answer<Long> keepFloor(String guest, long epoch) {
        return map(ask(new Request.KeepFloor(guest, epoch), Reply.Floor.class), Reply.Floor::epoch);
    }

    /** Names the leading roles of this client's service, null if it does not know them. An older guard refuses it. */
    public Answer<Reply.Done> holdRoles(NodeRoles roles) {
        return ask(new Request.HoldRoles(roles), Reply.Done.class);
    }

    /** What was last said with {@link #mayRun} under the present incarnation, and with {@link #holdRoles}. */
    @Override
    public Answer<Reply.Running> running() {
        return ask(new Request.AskRunning(), Reply.Running.class);
    }

    /**
     * Has recovery end all guests in order, before the node is stopped, and waits until they are dead and the log knows.
     * From now on none is started under that incarnation.
     *
     * @return refused with OTHER_INCARNATION if that incarnation is not present, NO_ANSWER if it takes longer than
     *     {@code atMost}
     */
    @Override
    public Answer<Reply.Done> endGuests(Incarnation incarnation, String why, Duration atMost) {
        return await(connection.ask(new Request.EndGuests(incarnation, why), Reply.Done.class), atMost);
    }

    /** Recovery has done what {@link GuardListener#guestsToEnd} asked. */
    public Answer<Reply.Done> guestsEnded(Incarnation incarnation) {
        return ask(new Request.GuestsEnded(incarnation), Reply.Done.class);
    }

    /**
     * Goes on with the armed incarnation whose services have ended, as if this client had begun and armed it.
     *
     * @return refused with NOT_ARMED if there is none, ALREADY_ARMED while its services are connected, INVALID by an older guard
     */
    @Override
    public Answer<Reply.Resumed> resume() {
        return ask(new Request.Resume(), Reply.Resumed.class);
    }

    /**
     * Announces a heartbeat. From the first one on the guard holds the lease itself, and outlives this connection.
     *
     * @return what the heartbeat must say; refused with OTHER_INCARNATION or RECOVERY_SILENT if it must not be sent
     */
    @Override
    public Answer<PromiseStatus> beforeHeartbeat(Incarnation incarnation, HeartbeatNotice notice) {
        return map(ask(new Request.BeforeHeartbeat(incarnation, notice), Reply.Promises.class), Reply.Promises::status);
    }

    /** The guard asks for no promises until the next heartbeat is announced. */
    @Override
    public Answer<Reply.Done> pauseAsks(Incarnation incarnation) {
        return ask(new Request.PauseAsks(incarnation), Reply.Done.class);
    }

    @Override
    public Answer<Reply.Done> setPeers(PeerList peers) {
        return ask(new Request.SetPeers(peers), Reply.Done.class);
    }

    /** Changes nothing for a node that is not among the peers. */
    @Override
    public Answer<Reply.Done> knowPeer(String node, GuardContact contact) {
        return ask(new Request.KnowPeer(node, contact), Reply.Done.class);
    }

    /** Refused with INVALID by an older guard. */
    public Answer<PromiseStatus> promises() {
        return map(ask(new Request.AskPromises(), Reply.Promises.class), Reply.Promises::status);
    }

    /** Refused with INVALID by an older guard. */
    public Answer<Reply.Done> watchDisks(Request.WatchDisks disks) {
        return ask(disks, Reply.Done.class);
    }

    /** Ends the connection. That is a lapse if this client armed, and has neither disarmed nor announced a heartbeat. */
    @Override
    public void close() {
        connection.close();
    }

    private <T extends Reply> Answer<T> ask(Request request, Class<T> expected) {
        return await(connection.ask(request, expected), PATIENCE);
    }

    private static <T> Answer<T> await(CompletableFuture<Answer<T>> pending, Duration patience) {
        try {
            return pending.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            return new Answer.Refused<>(Refusal.NO_ANSWER, "the guard did not answer within " + patience);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Answer.Refused<>(Refusal.NO_ANSWER, "interrupted while waiting for the guard");
        } catch (ExecutionException impossible) {
            throw new CompletionException(impossible.getCause());
        }
    }

    private static <A, B> Answer<B> map(Answer<A> answer, Function<A, B> conversion) {
        return switch (answer) {
            case Answer.Given<A> given -> new Answer.Given<>(conversion.apply(given.value()));
            case Answer.Refused<A> refused -> new Answer.Refused<>(refused.reason(), refused.detail());
        };
    }
}
