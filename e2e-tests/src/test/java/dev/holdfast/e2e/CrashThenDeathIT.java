package dev.holdfast.e2e;

import static dev.holdfast.e2e.MachineUnderLoad.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.VolumeEvent.VolumeReinstated;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.monitor.SerialShell;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A mirrored machine crashes, and then its node loses its power. No row from before the crash is lost, and the loss that is stated
 * is no more than the new run's.
 *
 * <p>{@code -Dmoments=STARTED,AT_ONCE} tries only these of the ten.
 */
@Order(108)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CrashThenDeathIT {
    /** A loss is counted from the heartbeat before the start to the one that was due after the last. */
    private static final Duration ROUNDING = Timing.FAST.beat().multipliedBy(2);

    private static final long LARGE_BYTES = 1100L << 20;

    /** When the node dies. Each condition gets the epoch that crashed, and stays true once it is. */
    enum Moment {
        AT_ONCE(0, (_, _) -> true),
        CRASH_RECORDED(0, (guest, crashed) -> guest.runners().stream().noneMatch(runner -> runner.epoch() == crashed)),
        START_ORDERED(0, (guest, crashed) -> guest.runners().stream().anyMatch(runner -> runner.epoch() > crashed)),
        STARTED(0, Moment::hasStarted),
        JUST_AFTER_START(300, Moment::hasStarted),
        A_SECOND_AFTER_START(1000, Moment::hasStarted),
        FIRST_REPLICA(
                0, (guest, crashed) -> guest.replicas().values().stream().anyMatch(copy -> copy.epoch() > crashed)),
        MIRROR_BEGUN(
                0,
                (guest, crashed) ->
                        guest.mirror().epoch() > crashed && guest.mirror().takesWrites()),
        MIRROR_IN_SYNC(0, Moment::isMirrored),
        TAKING_ROWS(1000, (guest, crashed) -> isMirrored(guest, crashed) && answers(guest));

        private final Duration delay;
        private final BiPredicate<GuestState, Long> condition;

        Moment(long delayMillis, BiPredicate<GuestState, Long> condition) {
            this.delay = Duration.ofMillis(delayMillis);
            this.condition = condition;
        }

        private static boolean hasStarted(GuestState guest, long crashed) {
            return guest.phase() instanceof GuestPhase.Running running
                    && running.runner().epoch() > crashed;
        }

        private static boolean isMirrored(GuestState guest, long crashed) {
            return hasStarted(guest, crashed) && guest.completeMirror().isPresent();
        }

        private static boolean answers(GuestState guest) {
            return guest.phase() instanceof GuestPhase.Running running && running.answering();
        }
    }

    private MachineUnderLoad machine;
    private TestCluster cluster;

    @BeforeAll
    void start() throws IOException {
        // So the newest rows are in no snapshot.
        machine = MachineUnderLoad.start("crash", Duration.ofHours(1));
        cluster = machine.cluster();
        cluster.keepFromOthers();
    }

    @AfterAll
    void stop() {
        try (MachineUnderLoad started = machine) {
            if (started != null) {
                cluster.proveSafety();
            }
        }
    }

    @Test
    @Order(1)
    void itsNodeDiesJustAfterTheRestart() throws Exception {
        crashThenCut(Moment.STARTED);
    }

    @Test
    @Order(2)
    @Tag("release")
    void aRollbackAfterTheDeathOfItsNodeIsDoneOnTheMirror() throws Exception {
        machine.awaitProtected();
        type("echo whole > /disk/chart; sync");
        cluster.holdfast(0, "guest", "snapshot", machine.name(), "whole");
        GuestState before = machine.await(
                "its mirror has the snapshot",
                guest -> guest.snapshot("whole")
                        .filter(named -> named.nodes().contains(guest.mirror().node()))
                        .isPresent());
        String owner = before.lastWriter().node();
        type("echo broken > /disk/chart; sync");

        // The node dies first. Otherwise the last copy of the stop may reach the mirror, and the write log would go on
        // from that.
        machine.power().cut(owner);
        cluster.holdfast(0, "guest", "stop", machine.name());
        machine.confirmOff(owner);
        machine.await("it has stopped", guest -> guest.runners().isEmpty());
        cluster.holdfast(0, "guest", "rollback", machine.name(), "whole", "--yes");
        cluster.holdfast(0, "guest", "start", machine.name());

        machine.await("it runs elsewhere", guest -> runsElsewhere(guest, owner));
        cluster.start(owner);
        machine.awaitRows(1);
        assertThat(type("cat /disk/chart")).isEqualTo("whole");
        PromoteReplica promotion = cluster.events(PromoteReplica.class).getLast();
        assertThat(promotion.mirror()).as("the write log of %s", promotion).isNotNull();
        assertThat(promotion.minimum())
                .as("the snapshot that the write log goes on from")
                .isEqualTo(before.snapshot("whole").orElseThrow().snapshot());
    }

    @Order(3)
    @Tag("release")
    @ParameterizedTest
    @MethodSource("moments")
    void aSmallMachineRestartsInPlace(Moment moment) throws Exception {
        crashThenCut(moment);
    }

    @Order(4)
    @Tag("release")
    @ParameterizedTest
    @MethodSource("moments")
    void aLargeMachineRestartsFromItsMirror(Moment moment) throws Exception {
        if (!machine.guest().disks().containsValue(LARGE_BYTES)) {
            machine.awaitProtected();
            cluster.holdfast(0, "guest", "set", machine.name(), "machine.disks=[{file: system.raw, size: 1100MiB}]");
            machine.await("its disk has grown", guest -> guest.disks().containsValue(LARGE_BYTES));
        }
        crashThenCut(moment);
    }

    static Stream<Moment> moments() {
        String chosen = System.getProperty("moments");
        return chosen == null
                ? Stream.of(Moment.values())
                : Stream.of(chosen.split(",")).map(Moment::valueOf);
    }

    private void crashThenCut(Moment moment) throws Exception {
        machine.awaitProtected();
        machine.beginLoad();
        machine.awaitRows(10);
        int earlierEvents = cluster.events(Event.class).size();
        GuestState before = machine.awaitMirror();

        List<NodeProcess> qemu = cluster.guestProcesses(before.lastWriter().node());
        assertThat(qemu).isNotEmpty();
        qemu.forEach(process -> process.identity().kill());
        long crashedAt = System.nanoTime();
        String victim = nodeAt(moment, before.lastWriter().epoch());
        machine.power().cut(victim);
        Duration untilDeath = Duration.ofNanos(System.nanoTime() - crashedAt);

        if (moment.compareTo(Moment.START_ORDERED) >= 0) {
            assertThat(victim)
                    .as("where it restarted")
                    .isEqualTo(
                            before.disks().containsValue(LARGE_BYTES)
                                    ? before.mirror().node()
                                    : before.lastWriter().node());
        }
        boolean hasWaited = recoverWithout(victim);
        LoadReport rows = machine.checkRows();
        List<Duration> stated = cluster.events(Event.class).stream()
                .skip(earlierEvents)
                .flatMap(CrashThenDeathIT::statedLoss)
                .toList();
        System.out.printf(
                "crash on %s, %s dead %d ms later (%s): %d rows acknowledged, %d lost, stated loss %s, waited for a person: %s%n",
                before.lastWriter().node(),
                victim,
                untilDeath.toMillis(),
                moment,
                rows.rowsAcknowledged(),
                rows.rowsLost(),
                stated,
                hasWaited);
        assertThat(rows.firstLostAt().filter(acknowledgedAt -> acknowledgedAt - crashedAt < 0))
                .as("a lost row from before the crash: %s", rows)
                .isEmpty();
        assertThat(stated).allSatisfy(loss -> assertThat(loss).isLessThanOrEqualTo(untilDeath.plus(ROUNDING)));
        assertThat(hasWaited || rows.rowsLost() == 0)
                .as("no row is lost unless a person accepts that")
                .isTrue();
        assertThat(hasWaited && moment.compareTo(Moment.MIRROR_IN_SYNC) >= 0)
                .as("it waits beside a mirror in sync")
                .isFalse();
    }

    /** Waits for that moment, and returns the node that runs the machine then, or is about to. */
    private String nodeAt(Moment moment, long crashedEpoch) {
        GuestState[] seen = {null};
        boolean reached = Waiting.until(
                () -> {
                    seen[0] = machine.guest();
                    return moment.condition.test(seen[0], crashedEpoch);
                },
                PATIENCE,
                Duration.ofMillis(20));
        GuestState guest = seen[0];
        assertThat(reached).as("%s: %s", moment, guest).isTrue();
        Waiting.pause(moment.delay);
        if (!guest.runners().isEmpty()) {
            return guest.runners().getLast().node();
        }
        return guest.destination() != null
                ? guest.destination()
                : guest.lastWriter().node();
    }

    /** Switches the node on again once the machine runs elsewhere. Returns whether a loss had to be accepted. */
    private boolean recoverWithout(String victim) {
        machine.confirmOff(victim);
        GuestState guest = machine.await(
                "it runs elsewhere, or waits for a person", now -> runsElsewhere(now, victim) || waitsForAPerson(now));
        boolean waits = !runsElsewhere(guest, victim);
        if (waits) {
            System.out.println(machine.name() + " waits: " + guest.waiting().reason());
            cluster.holdfast(0, "guest", "accept-loss", machine.name());
            machine.await("it runs elsewhere", now -> runsElsewhere(now, victim));
        }
        cluster.start(victim);
        return waits;
    }

    private static boolean runsElsewhere(GuestState guest, String than) {
        return guest.phase() instanceof GuestPhase.Running running
                && !running.runner().node().equals(than);
    }

    private static boolean waitsForAPerson(GuestState guest) {
        return guest.waiting() != null && guest.waiting().reason().contains("accept the loss");
    }

    /** Null stands for an unknown loss. */
    private static Stream<Duration> statedLoss(Event event) {
        return switch (event) {
            case PromoteReplica promotion -> Stream.of(promotion.dataLoss());
            case VolumeReinstated back -> Stream.of(back.dataLoss());
            default -> Stream.empty();
        };
    }

    private String type(String line) throws Exception {
        try (SerialShell shell = machine.shell()) {
            return shell.run(line);
        }
    }
}
