package dev.holdfast.core.decide.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.health.PromiseFindings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.readiness.BeatClocks;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What people are told of promises and paths. The texts of alerts are stored: a change here breaks the replay of journals. */
class PromiseTroublesTest {

    private static final HeardGuard WELL = new HeardGuard(true, Duration.ZERO, ServicesState.RUNNING, null, null);
    private static final HeardGuard RESTARTS =
            new HeardGuard(true, Duration.ZERO, ServicesState.RESTARTING, null, null);
    private static final HeardGuard GONE =
            new HeardGuard(false, Duration.ofSeconds(11), ServicesState.RESTARTING, null, null);
    private static final PeerPaths ONE = new PeerPaths(1, List.of());
    private static final PeerPaths TWO = new PeerPaths(2, List.of());

    private final Cluster cluster = Cluster.withDbOnA();
    private final AlertedCluster world = new AlertedCluster(cluster);

    @BeforeEach
    void guardsPromise() {
        allReport(WELL, TWO);
        world.passes(25);
    }

    @Test
    void theGuestsOfANodeWhoseServicesRestartAreNotCalledDown() {
        silent(RESTARTS, 20);

        assertThat(health().findings()).singleElement().satisfies(finding -> {
            assertThat(finding.fails()).isFalse();
            assertThat(finding.says())
                    .matches(
                            "The guests of node a run on promises: its services restart. Unless it is back, its guests end and"
                                    + " it is fenced within about 11[01] s; until it is back no other voter may fail");
            assertThat(finding.advice()).contains("logs/node.log");
        });
    }

    @Test
    void aNodeThatCannotReachTheLogHasLessTime() {
        silent(
                new HeardGuard(
                        true, Duration.ZERO, ServicesState.RUNNING, cluster.machine("a").incarnation, Duration.ZERO),
                20);

        assertThat(health().headline()).containsPattern("it cannot reach the log.* within about 2[01] s");
    }

    @Test
    void theLastAskOfADeadMachineIsNoSignOfRunningGuests() {
        silent(WELL, 3);

        assertThat(health().headline()).startsWith("NOT WELL: Guest db ran on a, which is not live");
    }

    @Test
    void aReaderOfThePublishedStateGoesByTheNewestHeartbeats() {
        silent(WELL, 3);
        ClusterState published = cluster.state();
        silent(RESTARTS, 40);
        Map<String, Heartbeat> newest = new HashMap<>();
        for (Input input : cluster.inputs()) {
            if (input.body() instanceof Heartbeat beat) {
                newest.put(beat.node(), beat);
            }
        }
        ClusterState current = new BeatClocks(node -> Optional.of(newest.get(node))).current(published);

        assertThat(OnPromises.of(current, current.node("a")))
                .isPresent()
                .isEqualTo(OnPromises.of(cluster.state(), cluster.node("a")));
    }

    @Test
    void oneShortRestartIsNoAlertAndNoOutage() {
        restart(8);
        world.passes(200);

        assertThat(world.subjects()).isEmpty();
        assertThat(cluster.events(GuestEvent.GuestRecovered.class)).isEmpty();
        assertThat(health().isWell()).isTrue();
    }

    @Test
    void servicesThatKeepCrashingAreToldOnce() {
        for (int crash = 0; crash < 10; crash++) {
            restart(8);
            world.passes(30);
        }

        assertThat(world.subjects()).containsExactly("Node a runs on promises");
        assertThat(world.messages().getFirst().body())
                .contains("Warning: node a runs on promises: its services restart", "silent several times");
    }

    @Test
    void theLossOfANodeIsToldAlthoughItsPromisesWere() {
        silent(RESTARTS, 40);
        assertThat(world.subjects()).containsExactly("Node a runs on promises");
        assertThat(world.messages().getFirst().body())
                .contains("Its guests run on.")
                .doesNotContain("several times");

        silent(GONE, 20);

        assertThat(world.subjects())
                .endsWith("Node a is fenced", "1 of 1 guest answers again after the loss of node a");
    }

    @Test
    void aNodeWithoutPromisesIsATroubleWithARemedy() {
        cluster.machine("c").guard = new GuardReport(Map.of(), false, Map.of(), null);
        cluster.machine("b").guard = null;
        world.passes(70);

        assertThat(health().findings())
                .extracting(finding -> finding.subject() + ": " + finding.advice())
                .satisfiesExactly(
                        old -> assertThat(old).startsWith("b: its guard is of an older release"),
                        closed -> assertThat(closed).startsWith("c: open UDP port 19088"));
        assertThat(world.subjects()).containsExactly("Trouble with the promises for node b, the promises for node c");
    }

    @Test
    void aGuardThatHasJustBegunIsGivenTime() {
        cluster.machine("c").guard = new GuardReport(Map.of(), false, Map.of(), null);
        cluster.machine("a").guard = report("a", WELL, new PeerPaths(1, List.of("10.0.1.3")));
        cluster.reboot("b");
        cluster.reboot("c");
        world.passes(10);

        assertThat(health().findings()).isEmpty();
    }

    @Test
    void aLostPathIsOneTroubleOfTheCluster() {
        cluster.machine("a").guard =
                new GuardReport(Map.of(), true, Map.of("c", new PeerPaths(1, List.of("10.0.1.3"))), null);
        cluster.machine("c").guard =
                new GuardReport(Map.of(), true, Map.of("a", new PeerPaths(1, List.of("10.0.1.1"))), null);
        world.passes(70);

        assertThat(health().headline())
                .isEqualTo(
                        "NOT WELL: A network path between the guards is lost: from a to c at 10.0.1.3, from c to a at 10.0.1.1.");
        assertThat(world.subjects()).containsExactly("Trouble with a network path");
        assertThat(world.messages().getFirst().body()).contains("To do: check cable, switch");
    }

    @Test
    void twoGuardsThatNeverHadAPathAreNotWellAndGetNoProfileRapid() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V5, "test"));
        cluster.machine("a").guard =
                new GuardReport(Map.of(), true, Map.of("b", new PeerPaths(0, List.of()), "c", TWO), null);
        world.passes(2);

        cluster.read("cluster.settings", "cluster", cluster.settings(2, Timing.RAPID));

        assertThat(health().headline())
                .isEqualTo("NOT WELL: A network path between the guards is lost: from a to b at every address.");
        assertThat(cluster.last(ClusterEvent.SettingsRefused.class).reason()).contains("that of a does not reach b");
    }

    @Test
    void ofFiveVotersThePromisesBearOneLossAndOfThreeAsManyAsTheQuorum() {
        assertThat(PromiseFindings.margin(5, 5)).isEmpty();
        assertThat(PromiseFindings.margin(5, 4).orElseThrow()).startsWith("if one more voter fails");
        assertThat(PromiseFindings.margin(5, 3).orElseThrow()).startsWith("too few voters are left");
        assertThat(PromiseFindings.margin(7, 6).orElseThrow()).startsWith("if one more voter fails");
        assertThat(PromiseFindings.margin(3, 2)).isEmpty();
    }

    @Test
    void onePathIsToldOnceAndLeavesAllWell() {
        onHosts(node -> node);
        allReport(WELL, ONE);
        world.passes(2);
        cluster.alertClockJumps(Duration.ofMinutes(15));
        world.passes(2);
        cluster.alertClockJumps(Duration.ofDays(1));
        world.passes(2);

        assertThat(health().isWell()).isTrue();
        assertThat(world.subjects()).containsExactly("Trouble with the single network path");
        assertThat(world.messages().getFirst().body()).contains("between a and b, a and c, b and c", "a bond");

        ClusterState rapid = cluster.state().withSettings(cluster.settings(2, Timing.RAPID));
        assertThat(ClusterHealth.of(Cluster.facts(rapid, Duration.ZERO)).headline())
                .startsWith("NOT WELL: The guards have only one network path");
    }

    @Test
    void nodesOfOneHostNeedNoSecondPath() {
        onHosts(_ -> "same");
        allReport(WELL, ONE);
        world.passes(2);

        assertThat(PromiseFindings.onePath(cluster.state())).isEmpty();
    }

    @Test
    void aStallIsNotSaidToKillGuestsThatHavePromises() {
        assertThat(ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ofSeconds(4)))
                        .headline())
                .isEqualTo("NOT WELL: No heartbeat for 4 s: nothing restarts or fails over meanwhile.");
    }

    private ClusterHealth health() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO));
    }

    /** Node a sends no heartbeats, and the others hear that of its guard. */
    private void silent(HeardGuard guard, int seconds) {
        cluster.crash("a");
        allReport(guard, TWO);
        world.passes(seconds);
    }

    private void restart(int seconds) {
        silent(RESTARTS, seconds);
        // New services may report the probe before their first heartbeat.
        cluster.orders.answers("db", true);
        cluster.machine("a").up = true;
        allReport(WELL, TWO);
    }

    private void allReport(HeardGuard ofA, PeerPaths paths) {
        cluster.machines.forEach((name, machine) -> machine.guard = report(name, ofA, paths));
    }

    private GuardReport report(String node, HeardGuard ofA, PeerPaths paths) {
        Map<String, HeardGuard> heard = new HashMap<>();
        Map<String, PeerPaths> toPeers = new HashMap<>();
        for (String peer : cluster.machines.keySet()) {
            if (!peer.equals(node)) {
                heard.put(peer, peer.equals("a") ? ofA : WELL);
                toPeers.put(peer, paths);
            }
        }
        return new GuardReport(heard, true, toPeers, null);
    }

    private void onHosts(UnaryOperator<String> hardware) {
        cluster.machines.forEach((name, machine) -> machine.host = new MachineHost(
                null,
                false,
                0,
                List.of(),
                List.of(new HostInterface(List.of("eth0"), hardware.apply(name), Carrier.UP, List.of()))));
    }
}
