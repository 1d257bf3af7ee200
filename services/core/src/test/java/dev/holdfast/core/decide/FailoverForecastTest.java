package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.readiness.BeatClocks;
import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.readiness.FailoverForecast.Gap;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.readiness.Protection;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What would become of the guests of a node that fails. */
class FailoverForecastTest {

    private static final long GIB = 1L << 30;
    private static final long ROOMY = 64 * GIB;

    private Cluster cluster = Cluster.ofThree();

    @Test
    void eachOtherNodeIsNamedWithWhatItLacks() {
        runOnA(machine("shop", 4));
        reports("b", ROOMY, Map.of("shop", "has no bridge br1"));
        reports("c", 2 * GIB + MachineHost.QEMU_BYTES, Map.of());

        assertThat(gaps())
                .containsExactly("if a fails, shop cannot start: b has no bridge br1, c lacks 2 GiB of memory");
        assertThat(health().headline()).startsWith("NOT WELL: Guest shop is unprotected: if a fails, shop cannot");

        reports("b", ROOMY, Map.of());
        assertThat(health().isWell()).isTrue();
        assertThat(protection("shop").isReady()).isTrue();
    }

    @Test
    void memoryIsCountedForAllGuestsOfTheLostNodeTogether() {
        runOnA(machine("m1", 4), machine("m2", 4), machine("m3", 4));
        reports("b", 5 * GIB, Map.of());
        reports("c", 8 * GIB, Map.of());

        assertThat(gaps())
                .containsExactly("if a fails, m3 cannot start: b lacks 3.3 GiB of memory, c lacks 256 MiB of memory");
    }

    @Test
    void noMachineMovesToANodeThatLacksTheMemoryForEachQemu() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        runOnA(machine("m1", 4));
        cluster.declare(machine("m2", 4)
                .with(GuestSpec::nodes, Guests.namedOn("m2", "b").nodes()));
        cluster.orders.carryOutAll();
        reports("b", 8 * GIB + MachineHost.QEMU_BYTES, Map.of());
        reports("c", GIB, Map.of());

        assertThat(gaps()).anyMatch(gap -> gap.contains("m1 cannot start: b lacks 128 MiB of memory"));
        assertThat(switchover("m1", "b").accepted()).isFalse();

        reports("b", 8 * GIB + 2 * MachineHost.QEMU_BYTES, Map.of());
        assertThat(switchover("m1", "b").accepted()).isTrue();
    }

    @Test
    void noGroupMovesToANodeThatLacksTheMemoryForEachQemu() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        GuestSpec partner = machine("m2", 4);
        runOnA(
                machine("m1", 4),
                partner.with(GuestSpec::nodes, partner.nodes().with(NodeRules::together, List.of("m1"))));

        reports("b", 8 * GIB + MachineHost.QEMU_BYTES, Map.of());
        assertThat(switchover("m1", "b").accepted()).isFalse();

        reports("b", 8 * GIB + 2 * MachineHost.QEMU_BYTES, Map.of());
        assertThat(switchover("m1", "b").accepted()).isTrue();
    }

    @Test
    void theGapsAreTheGuestsThatWaitAfterTheRealLoss() {
        Random random = new Random(7);
        int waited = 0;
        for (int round = 0; round < 20; round++) {
            cluster = Cluster.ofThree();
            has("b", (2 + random.nextInt(10)) * GIB);
            has("c", (2 + random.nextInt(10)) * GIB);
            for (int guest = 0; guest < 4; guest++) {
                runOnA(machine("m" + guest, 1 + random.nextInt(6)));
            }
            List<String> forecast = FailoverForecast.of(cluster.state()).stream()
                    .map(Gap::guest)
                    .toList();

            cluster.crashUntilFenced("a");
            cluster.orders.carryOutAll();

            assertThat(cluster.state().guests().values())
                    .filteredOn(guest -> guest.runners().isEmpty())
                    .extracting(guest -> guest.name())
                    .isEqualTo(forecast);
            waited += forecast.size();
        }
        assertThat(waited).isPositive();
    }

    @Test
    void maintenanceOfTheOnlyOtherReplicaLeavesTheGuestUnprotected() {
        cluster.declare(Guests.db());
        cluster.orders.carryOutAll();
        cluster.replicated("db", "b");
        allReport();
        assertThat(gaps()).isEmpty();
        assertThat(FailoverForecast.of(cluster.state(), Set.of("b")))
                .containsExactly(new Gap("a", "db", List.of("b takes no guests", "c holds no replica")));

        cluster.ask(new OperatorCommand.BeginMaintenance("b"));

        assertThat(health().findings(Finding.Area.READINESS, "db"))
                .extracting(Finding::says)
                .containsExactly("Guest db is unprotected: if a fails, db cannot start: b is in maintenance,"
                        + " c holds no replica");
    }

    @Test
    void guestsThatMustLeaveCountWhereTheyWouldGo() {
        cluster.declare(Guests.db());
        cluster.orders.carryOutAll();
        assertThat(FailoverForecast.of(cluster.state(), Set.of("a")))
                .containsExactly(new Gap("a", "db", List.of("b holds no replica", "c holds no replica")));

        cluster.replicated("db", "b");
        assertThat(FailoverForecast.of(cluster.state(), Set.of("a")))
                .containsExactly(new Gap("b", "db", List.of("a takes no guests", "c holds no replica")));
    }

    @Test
    void aGuestOfOneNodeIsNotReadyAndNoTrouble() {
        allReport();
        cluster.declare(Guests.allowedOn("a"));
        cluster.orders.carryOutAll();

        assertThat(health().isWell()).isTrue();
        assertThat(protection("db")).isEqualTo(new Protection(false, "it is allowed on a only"));
        assertThat(FailoverForecast.of(cluster.state(), Set.of("a")))
                .containsExactly(new Gap("a", "db", List.of("it is allowed on no other node")));
    }

    @Test
    void aFirstReplicaOnItsWayIsNoTroubleAndHidesNoLack() {
        allReport();
        cluster.declare(Guests.db());
        cluster.orders.carryOutAll();
        assertThat(health().isWell()).isTrue();
        assertThat(protection("db").isReady()).isFalse();

        reports("b", ROOMY, Map.of("db", "has no user db"));
        reports("c", ROOMY, Map.of("db", "has no program run"));
        assertThat(gaps()).containsExactly("if a fails, db cannot start: b has no user db, c has no program run");
    }

    @Test
    void aCheckThatIsMissingOrOfAnEarlierStartIsNotReady() {
        cluster = Cluster.withDbOnA();
        reports("b", ROOMY, Map.of());
        assertThat(gaps()).isEmpty();

        cluster.restart("b");

        assertThat(gaps())
                .containsExactly("if a fails, db may not start: b has no current readiness check,"
                        + " c has no current readiness check");
    }

    @Test
    void aCheckGetsOldByTheNewestHeartbeat() {
        cluster = Cluster.withDbOnA();
        reports("b", ROOMY, Map.of());
        ClusterState published = cluster.state();
        Heartbeat later = cluster.machine("b").nextBeat(cluster.world().plusMinutes(16));
        BeatClocks clocks = new BeatClocks(node -> Optional.of(later).filter(beat -> node.equals("b")));

        assertThat(FailoverForecast.of(published)).isEmpty();
        assertThat(FailoverForecast.of(NodeChecks.aged(published, clocks))).hasSize(1);
    }

    @Test
    void withoutAnyReportThereIsNoFindingAndNothingIsCalledReady() {
        cluster = Cluster.withDbOnA();
        assertThat(protection("db").isReady()).isFalse();
        cluster.ask(new OperatorCommand.BeginMaintenance("b"));
        cluster.ask(new OperatorCommand.BeginMaintenance("c"));

        assertThat(gaps()).hasSize(1);
        assertThat(health().findings(Finding.Area.READINESS, "db")).isEmpty();
    }

    @Test
    void nothingIsReadyWhoseFailoverWouldHaveNoQuorum() {
        cluster = Cluster.withDbOnA();
        allReport();
        cluster.crashUntilFenced("c");

        assertThat(protection("db")).isEqualTo(new Protection(false, "if a fails, the quorum is lost"));
    }

    private void runOnA(GuestSpec... specs) {
        for (GuestSpec spec : specs) {
            cluster.declare(spec);
            assertThat(cluster.last(GuestEvent.StartGuest.class).node()).isEqualTo("a");
            cluster.orders.carryOutAll();
            cluster.replicated(spec.name(), "b", "c");
        }
    }

    private ClusterEvent.CommandAnswered switchover(String guest, String node) {
        cluster.ask(new OperatorCommand.Switchover(guest, node));
        return cluster.last(ClusterEvent.CommandAnswered.class);
    }

    private void has(String node, long memory) {
        cluster.machine(node).host = new MachineHost("7.2", true, memory, List.of("br1"));
        cluster.beat(node);
    }

    private void allReport() {
        List.of("a", "b", "c").forEach(node -> reports(node, ROOMY, Map.of()));
    }

    private void reports(String node, long memory, Map<String, String> lacks) {
        Machine machine = cluster.machine(node);
        cluster.read(
                "guest.reports",
                node,
                new ReadinessReport(node, machine.incarnation, machine.clock(cluster.world()), memory, lacks));
    }

    private List<String> gaps() {
        return FailoverForecast.of(cluster.state()).stream().map(Gap::says).toList();
    }

    private Protection protection(String guest) {
        return Protection.of(cluster.state()).get(guest);
    }

    private ClusterHealth health() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO));
    }

    private static GuestSpec machine(String name, int gibibytes) {
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, gibibytes * GIB)
                .set(MachineSpec::cpus, 2)
                .set(MachineSpec::type, "pc-q35-7.2")
                .set(
                        MachineSpec::disks,
                        List.of(MachineDisk.builder()
                                .set(MachineDisk::file, "system.raw")
                                .build()))
                .set(
                        MachineSpec::network,
                        List.of(MachineNetwork.builder()
                                .set(MachineNetwork::bridge, "br1")
                                .build()))
                .build();
        return Guests.namedOn(name, "a").toBuilder()
                .set(GuestSpec::command, List.of())
                .set(GuestSpec::machine, machine)
                .build();
    }
}
