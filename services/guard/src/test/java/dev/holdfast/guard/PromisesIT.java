package dev.holdfast.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real guards exchange promises on loopback. The test plays their services and the log. */
@Tag("long")
class PromisesIT {
    private static final Timing TIMING = Timing.RAPID.withLease(Duration.ofSeconds(3));
    /** Its watchdog time is longer than a whole promise of the other timing. */
    private static final Timing LONG_WATCHDOG = Timing.DEFAULT.withLease(Duration.ofSeconds(7));

    private static final Incarnation INCARNATION = new Incarnation(1, 1);
    private static final Map<String, String> ADDRESSES =
            Map.of("a", "127.76.0.1", "b", "127.76.0.2", "c", "127.76.0.3");

    private int port;
    private Services a;
    private Services b;

    private final class Services {
        private final String node;
        private final Machine machine;
        private GuardClient guard;
        private long seq;
        private long acked;
        private Timing timing = TIMING;

        Services(String node) throws IOException {
            this.node = node;
            machine = new Machine().named(node);
            machine.startGuard();
            guard = machine.connect();
            guard.begin(new PresentIncarnation(INCARNATION, SystemClock.INSTANCE.read(), Map.of()))
                    .orThrow();
            refuse();
        }

        void refuse(String... nodes) {
            Map<String, String> others = new HashMap<>(ADDRESSES);
            String own = others.remove(node);
            guard.setPeers(new PeerList("cluster", port, own, List.of(), others, List.of("a", "b", "c"), Set.of(nodes)))
                    .orThrow();
        }

        PromiseStatus announce() {
            guard.checkIn(INCARNATION);
            seq++;
            return guard.beforeHeartbeat(
                            INCARNATION, new HeartbeatNotice(seq, acked, timing.lease(), PromiseTimes.of(timing)))
                    .orThrow();
        }

        /** A heartbeat that the log acknowledges, and the other node reads. */
        GuardReport beat(Services reader) {
            GuardReport report = announce().report();
            acked = seq;
            guard.arm(INCARNATION, machine.lease(timing.lease()), timing.wd()).orThrow();
            if (report.contact() != null) {
                reader.guard.knowPeer(node, report.contact()).orThrow();
            }
            return report;
        }
    }

    @BeforeEach
    void startTwoOfThree() throws IOException {
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getByName(ADDRESSES.get("a")))) {
            port = free.getLocalPort();
        }
        a = new Services("a");
        b = new Services("b");
        a.machine.await(
                "promises both ways", () -> Stream.of(a.beat(b), b.beat(a)).allMatch(GuardReport::covered));
        a.guard.start(a.machine.order("db", INCARNATION, "exec sleep $MARK")).orThrow();
        a.machine.awaitMarked(1);
    }

    @AfterEach
    void cleanUp() throws IOException {
        a.machine.close();
        b.machine.close();
    }

    private void awaitWithoutLog() throws IOException {
        GuardClient observer = a.machine.connect();
        a.machine.await(
                "twice the lease without the log",
                () -> observer.promises()
                                .orThrow()
                                .unacknowledged()
                                .compareTo(a.timing.lease().multipliedBy(2))
                        > 0);
    }

    @Test
    void aGuestOutlivesTheLogAndItsServicesWhichThenResume() throws IOException {
        List<ProcessIdentity> guest = a.machine.marked();
        a.guard.mayRun(INCARNATION, Map.of("db", 1L)).orThrow();
        a.guard.keepFloor("refused", 5).orThrow();
        assertThat(a.machine.connect().resume().refusal()).contains(Refusal.ALREADY_ARMED);

        a.guard.close();
        awaitWithoutLog();

        assertThat(b.announce().report().heard().get("a").services()).isEqualTo(ServicesState.RESTARTING);
        a.guard = a.machine.connect();
        assertThat(a.guard.resume().orThrow().lastSeq()).isEqualTo(a.seq);
        assertThat(a.guard.running().orThrow().guests()).containsOnlyKeys("db");
        assertThat(a.guard.keepFloor("refused", 0).orThrow()).isEqualTo(5);
        a.machine.await("its services count as back", () -> {
            a.beat(b);
            return b.beat(a).heard().get("a").services() == ServicesState.RUNNING;
        });
        assertThat(a.machine.marked()).isEqualTo(guest);
    }

    @Test
    void aGuestOutlivesServicesThatEndJustAfterTheTimingBecameLonger() throws IOException {
        List<ProcessIdentity> guest = a.machine.marked();
        a.timing = LONG_WATCHDOG;
        a.beat(b);

        a.guard.close();
        awaitWithoutLog();

        assertThat(a.machine.connect().resume().refusal()).isEmpty();
        assertThat(a.machine.marked()).isEqualTo(guest);
    }

    @Test
    void aGuestOutlivesServicesThatResumeUnderAShorterTiming() throws IOException {
        List<ProcessIdentity> guest = a.machine.marked();
        a.timing = LONG_WATCHDOG;
        a.beat(b);
        a.beat(b);
        a.guard.close();
        awaitWithoutLog();

        a.timing = TIMING;
        a.guard = a.machine.connect();
        a.guard.resume().orThrow();
        a.beat(b);

        assertThat(a.machine.marked()).isEqualTo(guest);
    }

    @Test
    void aRefusedNodeIsReleasedOnlyAfterItsGuestIsDeadAndCannotResume() throws IOException {
        a.guard.close();
        b.refuse("a");

        b.machine.await("the release", () -> !b.beat(b).promises("a"));

        assertThat(a.machine.marked()).isEmpty();
        assertThat(a.machine.connect().resume().refusal()).contains(Refusal.NOT_ARMED);
    }

    @Test
    void theFirstFeedingAfterAChangeOfTheLeaseDoesNotArm() throws IOException {
        Services c = new Services("c");
        try (Machine machine = c.machine) {
            Timing disarmed = TIMING.withLease(Disarming.LEASE);
            c.announce();
            c.guard
                    .beforeHeartbeat(
                            INCARNATION, new HeartbeatNotice(2, 1, disarmed.lease(), PromiseTimes.of(disarmed)))
                    .orThrow();

            assertThat(c.guard
                            .arm(INCARNATION, machine.lease(disarmed.lease()), TIMING.wd())
                            .refusal())
                    .contains(Refusal.LEASE_TOO_SHORT);
            assertThat(c.guard
                            .arm(INCARNATION, machine.lease(disarmed.lease()), TIMING.wd())
                            .isGiven())
                    .isTrue();
        }
    }

    @Test
    void aNodeThatHoldsItsHeartbeatsBackLetsItsGuestGo() {
        a.guard.pauseAsks(INCARNATION).orThrow();

        b.machine.await("the release", () -> !b.beat(b).promises("a"));

        assertThat(a.machine.marked()).isEmpty();
    }

    @Test
    void asksThatWerePausedGoOnWhenTheServicesEnd() throws IOException {
        List<ProcessIdentity> guest = a.machine.marked();
        a.guard.pauseAsks(INCARNATION).orThrow();

        a.guard.close();
        awaitWithoutLog();

        assertThat(a.machine.marked()).isEqualTo(guest);
    }

    @Test
    void anIncarnationThatIsBeingStoppedIsNotResumed() throws IOException {
        a.guard.endGuests(INCARNATION, "stopped", Duration.ofMillis(100));

        a.guard.close();
        a.machine.awaitMarked(0);

        assertThat(a.machine.connect().resume().refusal()).contains(Refusal.NOT_ARMED);
    }

    @Test
    void aNewGuardKnowsUntilWhenAnotherNodeRanWithoutTheLog() throws IOException {
        awaitWithoutLog();
        Duration heard = b.announce().report().heard().get("a").clock();
        Path file = b.machine.run().resolve("guard.heard");
        String before = Files.readString(file);
        b.machine.await("the next write", () -> !Files.readString(file).equals(before));

        b.guard.guard().guard().kill();
        b.machine.startGuardAgain();

        b.machine.await("the new guard", () -> {
            try {
                HeardGuard known = b.machine
                        .connect()
                        .promises()
                        .orThrow()
                        .report()
                        .heard()
                        .get("a");
                return !known.promised() && known.clock().compareTo(heard) >= 0;
            } catch (IOException notYet) {
                return false;
            }
        });
        GuardClient next = b.machine.connect();
        Incarnation second = new Incarnation(1, 2);
        next.begin(new PresentIncarnation(second, SystemClock.INSTANCE.read(), Map.of()))
                .orThrow();
        for (long seq = 1; seq <= 2; seq++) {
            HeartbeatNotice notice = new HeartbeatNotice(seq, 0, TIMING.lease(), PromiseTimes.of(TIMING));
            assertThat(next.beforeHeartbeat(second, notice).orThrow().report().heard())
                    .as("before it knows its peers")
                    .containsKey("a");
        }
        a.machine.awaitNoneMarked();
    }
}
