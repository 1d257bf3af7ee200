package dev.holdfast.guard.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.host.clock.ClockReading;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.disk.DeviceActivity;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.host.network.Tap;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.ProcessIdentity;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FramesTest {

    private static final Incarnation INCARNATION = new Incarnation(3, 7);
    private static final ProcessIdentity PROCESS = new ProcessIdentity(4711, 123_456_789_012L);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final PresentIncarnation PRESENT = new PresentIncarnation(
            INCARNATION, new ClockReading(1L << 40, 1L << 39), Map.of("guest.commands", 1L << 33, "replica.commands", 0L));
    private static final TimeLeft LEFT = new TimeLeft(new ClockReading(1L << 40, 1L << 39), Duration.ofMillis(-5));
    private static final StartOrder ORDER = new StartOrder(
            "db", 9, INCARNATION, List.of("/bin/x", "", "zwölf"), Map.of("A", "b=c"), Path.of("/d"), Path.of("/l/g.log"),
            new GuestAddress("eth1", "10.77.0.50", 24));

    static List<Request> requests() {
        return List.of(
                new Request.Hello(1, "recovery", PROCESS),
                new Request.Arm(INCARNATION, LEFT, SECOND),
                new Request.Feed(INCARNATION, LEFT, SECOND),
                new Request.CheckIn(INCARNATION),
                new Request.GiveUp(INCARNATION, "lapsed"),
                new Request.Acknowledge(INCARNATION),
                new Request.Disarm(INCARNATION),
                new Request.Start(ORDER),
                new Request.Start(ORDER.as(new Account(Account.GREATEST, 107, List.of(107L, 36L)), null)),
                new Request.Start(ORDER.as(new Account(0, 0, List.of()), ResourceLimits.builder()
                        .set(ResourceLimits::memoryBytes, 1L << 40)
                        .build())),
                new Request.Start(ORDER.as(null, ResourceLimits.builder().set(ResourceLimits::milliCpus, 500).build())),
                new Request.Start(ORDER.with(List.of(new Tap("tap0", "br0", 7, Tap.NO_VLAN)))),
                new Request.Start(ORDER.with(List.of(new Tap("tap0", "br0", 7, Tap.NO_VLAN), new Tap("tap1", "br0", 7, 4094)))),
                new Request.Stop("db", 9, SECOND),
                new Request.ListGuests(),
                new Request.Freeze("db", SECOND),
                new Request.Thaw("db"),
                new Request.AddHelper(PROCESS),
                new Request.RemoveHelper(PROCESS),
                new Request.AskStatus(),
                new Request.Begin(PRESENT),
                new Request.AskPresent(),
                new Request.MayRun(INCARNATION, Map.of("db", 9L, "web", Long.MAX_VALUE)),
                new Request.AskRunning(),
                new Request.KeepFloor("db", 9),
                new Request.AskDevice(),
                new Request.TestDevice(INCARNATION, true),
                new Request.EndGuests(INCARNATION, "stopped"),
                new Request.HoldRoles(new NodeRoles(false, true, false, true)),
                new Request.GuestsEnded(INCARNATION),
                new Request.BeforeHeartbeat(INCARNATION, new HeartbeatNotice(7, 5, SECOND, PromiseTimes.of(Timing.FAST))),
                new Request.Resume(),
                new Request.SetPeers(new PeerList(
                        "id", 19088, "10.0.0.1", List.of("10.1.0.1/24"), Map.of("b", "10.0.0.2"), List.of("a", "b"), Set.of("b"))),
                new Request.KnowPeer("b", new GuardContact("key", List.of("10.1.0.2"))),
                new Request.PauseAsks(INCARNATION),
                new Request.WatchDisks(
                        List.of(new DeviceActivity(Path.of("/dev/sda1"), Path.of("/sys/dev/block/8:1/stat"))), false, Duration.ofSeconds(3)),
                new Request.AskPromises());
    }

    static List<Reply> replies() {
        Exit exit = new Exit(-1, 9);
        GuestView starting = new GuestView(
                "db", 9, INCARNATION, GuestView.Phase.STARTING, null, List.of(), Duration.ofNanos(1));
        GuestView running = new GuestView(
                "web", 9, INCARNATION, GuestView.Phase.RUNNING, PROCESS, List.of(PROCESS), SECOND);
        return List.of(
                new Reply.Refused(Refusal.NO_ANSWER, "why"),
                new Reply.Done(),
                new Reply.Welcome(1, "a", "m", PROCESS, Reply.Welcome.KIND),
                new Reply.Fed(SECOND),
                new Reply.Device(new WatchdogDevice("iTCO_wdt", List.of(SECOND, SECOND.plus(SECOND)))),
                new Reply.Started(PROCESS),
                new Reply.Stopped(exit),
                new Reply.Guests(List.of(starting, running)),
                new Reply.Frozen(12),
                new Reply.Status(new GuardStatus(
                        GuardStatus.State.EXPIRED, INCARNATION, SECOND, SECOND, 2, true, "why", SECOND)),
                new Reply.Status(
                        new GuardStatus(GuardStatus.State.UNARMED, null, SECOND, SECOND, 0, false, null, null)),
                new Reply.Expiring(INCARNATION, Lapse.NOT_FED, "why"),
                new Reply.Expired(INCARNATION, Lapse.GUARD_ENDING, "why", List.of(PROCESS, PROCESS)),
                new Reply.GuestExited("db", 9, INCARNATION, exit, 3, true),
                new Reply.Thawed("db", true),
                new Reply.Present(PRESENT),
                new Reply.Present(null),
                new Reply.Running(Map.of("db", 9L), null),
                new Reply.Floor(9),
                new Reply.Running(Map.of(), new NodeRoles(true, false, true, false)),
                new Reply.PresentChanged(PRESENT),
                new Reply.PresentChanged(null),
                new Reply.GuestsToEnd(INCARNATION, "stopped"),
                new Reply.Resumed(PRESENT, 7),
                new Reply.Promises(new PromiseStatus(
                        new GuardReport(
                                Map.of("b", new HeardGuard(true, Duration.ZERO, ServicesState.RUNNING, null, null),
                                        "c", new HeardGuard(false, SECOND, ServicesState.RESTARTING, INCARNATION, SECOND)
                                                .withGuests(new ServingRuns(List.of(3L, 9L), SECOND), List.of())),
                                true, Map.of("b", new PeerPaths(1, List.of("10.1.0.2"))), new GuardContact("key", List.of())),
                        SECOND, Duration.ZERO, true)));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aRequestArrivesAsItWasSent(Request request) throws Exception {
        ByteBuffer body = bodyOf(Frames.frame(42, request), Frames.REQUEST_LIMIT_BYTES);

        assertThat(body.getLong()).isEqualTo(42);
        assertThat(Frames.request(body)).isEqualTo(request);
        assertThat(body.hasRemaining()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("replies")
    void aReplyArrivesAsItWasSent(Reply reply) throws Exception {
        ByteBuffer body = bodyOf(Frames.frame(Frames.NEWS, reply), Frames.REPLY_LIMIT_BYTES);

        assertThat(body.getLong()).isEqualTo(Frames.NEWS);
        assertThat(Frames.reply(body)).isEqualTo(reply);
        assertThat(body.hasRemaining()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aTruncatedRequestIsMalformed(Request request) {
        ByteBuffer frame = Frames.frame(1, request);
        for (int end = Frames.LENGTH_BYTES + Long.BYTES; end < frame.limit(); end++) {
            ByteBuffer cut = frame.slice(Frames.LENGTH_BYTES + Long.BYTES, end - Frames.LENGTH_BYTES - Long.BYTES);

            assertThatThrownBy(() -> Frames.request(cut)).isInstanceOf(MalformedFrame.class);
        }
    }

    @Test
    void anOlderGuardNamesNoRoles() throws Exception {
        ByteBuffer older = ByteBuffer.allocate(5).put((byte) 15).putInt(0).flip();

        assertThat(Frames.reply(older)).isEqualTo(new Reply.Running(Map.of(), null));
    }

    @Test
    void garbageIsMalformedOrARequestButNeverAnythingElse() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] garbage = new byte[random.nextInt(64)];
            random.nextBytes(garbage);
            try {
                assertThat(Frames.request(ByteBuffer.wrap(garbage))).isNotNull();
            } catch (MalformedFrame refused) {
                assertThat(refused).hasMessageStartingWith("malformed frame");
            }
        }
    }

    @Test
    void aLengthThatNoFrameHasIsMalformed() {
        for (int length : new int[] {-1, 0, Long.BYTES, Frames.REQUEST_LIMIT_BYTES, Integer.MAX_VALUE}) {
            assertThatThrownBy(() -> Frames.checkedLength(length, Frames.REQUEST_LIMIT_BYTES))
                    .isInstanceOf(MalformedFrame.class);
        }
    }

    private static ByteBuffer bodyOf(ByteBuffer frame, int limitBytes) throws MalformedFrame {
        int length = Frames.checkedLength(frame.getInt(), limitBytes);
        assertThat(length).isEqualTo(frame.remaining());
        return frame;
    }
}
