package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Frozen;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.view.overview.ClusterLines;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.LastBeats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogChecksTest {

    @Test
    void lessThanAMajorityIsAFailureAndADeadNodeAWarning() {
        List<Check> checks = checks(null, Timing.FAST, beat("a", 1, 500, 0, "process"));

        assertThat(verdict(checks, "majority", "cluster")).isEqualTo(Verdict.FAIL);
        assertThat(verdict(checks, "node", "b")).isEqualTo(Verdict.WARN);
    }

    @Test
    void aFrozenClusterSaysWhy() {
        List<Check> checks = checks(new Frozen("a gap", LogTimer.startingAfter(3)), Timing.FAST);

        assertThat(checks).anySatisfy(check -> assertThat(check.measured()).contains("FROZEN, nothing is started: a gap"));
    }

    @Test
    void aNodeWithoutAGuardIsAFailureAndAProcessSaysWhatItDoesNotCover() {
        List<Check> checks = checks(
                null, Timing.FAST, beat("a", 1, 500, 0, "none"), beat("b", 1, 500, 0, "process"));

        assertThat(verdict(checks, "guard", "a")).isEqualTo(Verdict.FAIL);
        assertThat(verdict(checks, "guard", "b")).isEqualTo(Verdict.OK);
        assertThat(verdict(checks, "guard", "c")).isEqualTo(Verdict.WARN);
        assertThat(checks).anySatisfy(check -> assertThat(check.measured()).contains("frozen as a whole"));
    }

    @Test
    void aLeaseThatAFailoverOfKafkaWouldEndIsAFailureWithTheArithmetic() {
        Timing short5 = new Timing("own", Duration.ofMillis(500), Duration.ofSeconds(5), Duration.ofSeconds(3),
                Duration.ofMillis(500), Duration.ofSeconds(1), 0.001);

        Check gap = check(checks(null, short5), "kafka-gap", "cluster");

        assertThat(gap.verdict()).isEqualTo(Verdict.FAIL);
        assertThat(gap.measured()).contains("timing.lease is 5 s", "1.5 x 4 s");
    }

    @Test
    void aWaitThatTheLeaseHardlySurvivedIsAFailureAndALongOneAWarning() {
        assertThat(check(checks(null, Timing.DEFAULT, waited(3_500)), "kafka-gap", "cluster").verdict())
                .isEqualTo(Verdict.OK);
        assertThat(check(checks(null, Timing.DEFAULT, waited(5_000)), "kafka-gap", "cluster").verdict())
                .isEqualTo(Verdict.WARN);
        assertThat(check(checks(null, Timing.DEFAULT, waited(7_000)), "kafka-gap", "cluster").verdict())
                .isEqualTo(Verdict.FAIL);
    }

    @Test
    void aMachineThatOnlyOneNodeCanRunIsAFailureAndSaysWhatTheOthersLack() {
        MachineHost able = new MachineHost("7.2", true, 16L << 30, List.of());
        MachineHost bare = new MachineHost(null, true, 16L << 30, List.of());

        assertThat(machineCheck(able, able, able).verdict()).isEqualTo(Verdict.OK);
        assertThat(machineCheck(able, able, bare).verdict()).isEqualTo(Verdict.WARN);
        Check alone = machineCheck(able, bare, bare);
        assertThat(alone.verdict()).isEqualTo(Verdict.FAIL);
        assertThat(alone.measured()).isEqualTo("b has no QEMU; c has no QEMU");
    }

    @Test
    void neitherDoctorNorStatusQuotesAValueOfAGuestsEnvironment() {
        GuestSpec spec = ((GuestSpecReading.Accepted) GuestSpecFile.parse("shop.yaml", """
                name: shop
                command: [shop]
                environment: {LICENCE: AB12-CD34-EF56}
                port: 80
                probe: {kind: tcp}
                """)).spec();
        Frozen quoting = new Frozen("bad AB12-CD34-EF56", LogTimer.startingAfter(3));
        ClusterState state = Fold.apply(state(quoting, Timing.DEFAULT, Map.of()), new GuestEvent.GuestDeclared("shop", spec));
        LogChecks checks = new LogChecks(state, new BeatHistory(List.of(), 0), Map.of(), Duration.ZERO, Map.of());
        Overview overview = new Overview(state, LastBeats.of(List.of()), Map.of());

        assertThat(check(checks.all(), "majority", "cluster").measured()).contains("bad (masked)");
        assertThat(ClusterLines.text("clinic", overview, "now")).anyMatch(line -> line.contains("bad (masked)"));
        assertThat(ClusterLines.fields("clinic", overview).map().get("headline")).asString().contains("bad (masked)");
    }

    @Test
    void anOlderClusterIsToldOfAHostWithoutMemoryForItselfAndOfAModelThatIsNotEnforced() {
        GuestSpec spec = ((GuestSpecReading.Accepted) GuestSpecFile.parse("shop.yaml",
                "{name: shop, machine: {memory: 15GiB, cpu: Westmere, disks: [{file: a.raw}]}, port: 80, probe: {kind: http}}")).spec();
        ClusterState state = state(null, Timing.DEFAULT, Map.of("a", having("a", new MachineHost("7.2", true, 16L << 30, List.of()))));
        state = Fold.apply(state, new GuestEvent.GuestDeclared("shop", spec));
        state = Fold.apply(state, new GuestEvent.StartGuest("shop", 1, "a", new Incarnation(1, 1), true, spec));

        assertThat(MachineChecks.of(state)).allMatch(Check::isNote).hasSize(2).asString()
                .contains("machine.cpu=Westmere,enforce=on", "machines have 15 GiB of its 16 GiB", "overcommitMemory: false");
    }

    private static Check machineCheck(MachineHost a, MachineHost b, MachineHost c) {
        GuestSpec spec = ((GuestSpecReading.Accepted) GuestSpecFile.parse("shop.yaml", """
                name: shop
                machine: {memory: 1GiB, disks: [{file: system.raw}]}
                port: 80
                probe: {kind: http}
                """)).spec();
        Map<String, MachineHost> hosts = Map.of("a", a, "b", b, "c", c);
        ClusterState empty = state(null, Timing.DEFAULT, hosts.keySet().stream().collect(Collectors.toMap(
                name -> name, name -> having(name, hosts.get(name)))));
        ClusterState state = Fold.apply(empty, new GuestEvent.GuestDeclared("shop", spec));
        LogChecks checks = new LogChecks(state, new BeatHistory(List.of(), 0), Map.of(), Duration.ZERO, Map.of());
        return check(checks.all(), "machine", "shop");
    }

    private static NodeState having(String name, MachineHost host) {
        NodeState node = NodeState.absent(name);
        return new NodeState(
                name, node.incarnation(), node.bootId(), node.liveness(), false, false, null, null, -1, -1, 0, Duration.ZERO,
                Duration.ZERO, null, 0, Map.of(), null, host, Map.of(), null, null, null, null, null, null);
    }

    @Test
    void doctorNamesTheVoterThatAGuardDoesNotReachAlthoughAThirdOnePromises() {
        PeerPaths one = new PeerPaths(1, List.of());
        ClusterState state = state(null, Timing.DEFAULT, Map.of(
                "a", covered("a", Map.of("b", new PeerPaths(0, List.of()), "c", one)),
                "b", covered("b", Map.of()),
                "c", covered("c", Map.of("a", one, "b", one))));

        List<Check> checks = new LogChecks(state, new BeatHistory(List.of(), 0), Map.of(), Duration.ZERO, Map.of()).all();

        assertThat(check(checks, "promises", "a").measured()).isEqualTo("enough voters promise, but its guard does not reach b");
        assertThat(check(checks, "promises", "c").measured()).isEqualTo("its guests would outlive the log");
    }

    private static NodeState covered(String name, Map<String, PeerPaths> paths) {
        return new NodeState(
                name, new Incarnation(1, 1), "boot", Liveness.LIVE, false, false, null, null, 1, 1, 0, Duration.ZERO,
                Duration.ZERO, "process", 1, Map.of(), null, null, Map.of(), null, null, null, null, null, null)
                .withGuard(new GuardReport(Map.of(), true, paths, null));
    }

    @Test
    void theWorstVerdictIsTheExitCode() {
        assertThat(Stream.of(Verdict.OK, Verdict.WARN, Verdict.FAIL).map(Verdict::exitCode)).containsExactly(0, 1, 2);
        assertThat(Verdict.worse(Verdict.FAIL, Verdict.WARN)).isEqualTo(Verdict.FAIL);
    }

    private static Heartbeat[] waited(long millis) {
        return new Heartbeat[] {beat("a", 1, 500, 0, "process"), beat("a", 2, 1_000 + millis, 1, "process")};
    }

    private static List<Check> checks(Frozen frozen, Timing timing, Heartbeat... beats) {
        ClusterState state = state(frozen, timing, Map.of(
                "a", NodeState.absent("a"), "b", NodeState.absent("b"), "c", NodeState.absent("c")));
        return new LogChecks(state, new BeatHistory(List.of(beats), beats.length), Map.of(), Duration.ZERO, Map.of()).all();
    }

    private static ClusterState state(Frozen frozen, Timing timing, Map<String, NodeState> nodes) {
        return new ClusterState(
                new ClusterSettings(1, "cluster", "topic", List.of("a", "b", "c"), timing, Duration.ofSeconds(180), 3,
                        "jo", ""),
                10, false, frozen, null, 0, 0, List.of(), nodes, Map.of());
    }

    private static Verdict verdict(List<Check> checks, String name, String where) {
        return check(checks, name, where).verdict();
    }

    private static Check check(List<Check> checks, String name, String where) {
        return checks.stream()
                .filter(check -> check.name().equals(name) && check.where().equals(where))
                .findFirst()
                .orElseThrow();
    }

    private static Heartbeat beat(String node, long seq, long sentAtMillis, long ackedSeq, String guard) {
        return new Heartbeat(
                node, "topic", new Incarnation(1, 1), "boot", seq, Map.of(), ackedSeq, ackedSeq,
                Duration.ofMillis(sentAtMillis), Duration.ofSeconds(10), Duration.ofSeconds(5), guard, 1, Map.of(), null);
    }
}
