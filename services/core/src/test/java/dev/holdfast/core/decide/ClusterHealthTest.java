package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.readiness.BeatClocks;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is said of a cluster of three with one guest, case by case. The lease is 7 s, a copy is made every minute. */
class ClusterHealthTest {

    private static final Duration NOW = Duration.ZERO;
    private static final Map<String, HealthFacts.Failure> BROKEN =
            Map.of("db", new HealthFacts.Failure("a", "'/usr/sbin/postgress' is not an executable file", false));

    /**
     * A line of the table.
     *
     * @param when what happened to the cluster
     * @param facts what else is known
     */
    private record Case(String name, Consumer<Cluster> when, UnaryOperator<HealthFacts> facts, String headline) {

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                after("all is well", cluster -> { }, "All is well: 3 nodes are live, 1 guest answers."),
                after("a person stopped the guest", cluster -> {
                    cluster.ask(new OperatorCommand.RequestStop("db"));
                    cluster.orders.carryOutAll();
                }, "All is well: 3 nodes are live, 0 guests answer."),
                after("the guest was given up, and a person stopped it", cluster -> {
                    fail(cluster);
                    cluster.ask(new OperatorCommand.RequestStop("db"));
                }, "All is well: 3 nodes are live, 0 guests answer."),
                after("a person starts the guest again", cluster -> {
                    cluster.ask(new OperatorCommand.RequestStop("db"));
                    cluster.orders.carryOutAll();
                    cluster.ask(new OperatorCommand.RequestStart("db"));
                }, "All is well: 3 nodes are live, 0 guests answer, 1 is being started or moved."),

                known("the log stands still", age(Duration.ofSeconds(4)),
                        "NOT WELL: No heartbeat for 4 s: guests are killed if none arrives within a lease (7 s)."),
                known("the log stands still for longer than a lease", age(Duration.ofSeconds(130)),
                        "NOT WELL: No heartbeat for 2 m, longer than a lease (7 s): this data is old, and it is unknown "
                                + "which guests run now."),
                known("what was read is old, and a node was away then", age(Duration.ofHours(3)),
                        "NOT WELL: No heartbeat for 3 h, longer than a lease (7 s): this data is old, and it is unknown "
                                + "which guests run now."),
                known("the clocks do not tell how old it is", age(null),
                        "NOT WELL: No heartbeat arrives, and the time of the last one is unknown: this data is old, "
                                + "and it is unknown which guests run now."),
                known("nobody decides", facts -> with(facts, Duration.ofSeconds(20), facts.copies(), Map.of(), List.of()),
                        "NOT WELL: Nothing was decided for 20 s: no failover is possible."),

                after("a node without guests is silent", cluster -> cluster.crashUntilSuspect("c"),
                        "NOT WELL: Node c is silent; until it is back no other voter may fail."),
                after("a node without guests is fenced", cluster -> cluster.crashUntilFenced("c"),
                        "NOT WELL: Node c is fenced; until it is back no other voter may fail."),
                after("a node is stopped", cluster -> cluster.lapse("c", Lapsed.Reason.STOPPED),
                        "NOT WELL: Node c is stopped; until it is back no other voter may fail."),
                after("the node of the guest is silent", cluster -> cluster.crashUntilSuspect("a"),
                        "NOT WELL: Guest db ran on a, which is not live; and 1 more."),
                after("a node is in maintenance", cluster -> cluster.ask(new OperatorCommand.BeginMaintenance("c")),
                        "NOT WELL: Node c takes no guests: it is in maintenance."),
                after("a node has no guard", cluster -> {
                    cluster.machine("c").guardKind = "none";
                    cluster.beat("c");
                }, "NOT WELL: Node c takes no guests: it has no guard."),

                after("the log is in doubt", cluster -> {
                    cluster.logLoses(3);
                    cluster.beat("a");
                }, "NOT WELL: FROZEN, nothing is started: "),
                after("two of three are gone", cluster -> {
                    cluster.lapse("b", Lapsed.Reason.STOPPED);
                    cluster.lapse("c", Lapsed.Reason.STOPPED);
                }, "NOT WELL: SUSPENDED, nothing is started or moved: 1 of 3 voters are live; and 2 more."),
                after("a cold start waits", cluster -> {
                    cluster.crash("a", "b", "c");
                    cluster.orders.forgetAll();
                    cluster.silenceFor(Duration.ofMinutes(10));
                    cluster.reboot("b");
                    cluster.reboot("c");
                    cluster.beatsFor(Cluster.TIMING.silenceUntilFenced().plusSeconds(2));
                }, "NOT WELL: Guest db waits: "),

                after("the guest answers no more", cluster -> cluster.orders.answers("db", false),
                        "NOT WELL: Guest db did not answer on a and is being restarted."),
                after("the guest crashed", cluster -> cluster.orders.crashes("db"), "NOT WELL: Guest db waits: failure 1"),
                new Case("the guest cannot start", cluster -> cluster.orders.crashes("db"),
                        facts -> with(facts, NOW, Map.of(), BROKEN, List.of()),
                        "NOT WELL: Guest db waits: '/usr/sbin/postgress' is not an executable file (on a; failure 1, next"),
                new Case("the guest was given up", ClusterHealthTest::fail,
                        facts -> with(facts, NOW, Map.of(), BROKEN, List.of()),
                        "NOT WELL: Guest db is in error: '/usr/sbin/postgress' is not an executable file (on a; failed 1 times"),

                known("a copy is late", facts -> with(facts, NOW, copies(10, 200), Map.of(), List.of()),
                        "NOT WELL: Guest db has no new copy on c."),
                new Case("the node of a late copy is away", cluster -> cluster.crashUntilFenced("c"),
                        facts -> with(facts, NOW, copies(10, 200), Map.of(), List.of()),
                        "NOT WELL: Node c is fenced; until it is back no other voter may fail."),
                known("every copy is too old", facts -> with(facts, NOW, copies(700, 800), Map.of(), List.of()),
                        "NOT WELL: Guest db has no copy younger than 11 m on any other node."),
                after("replication is paused", cluster -> cluster.ask(new OperatorCommand.PauseReplication("db")),
                        "NOT WELL: NOT COPIED: db, replication paused by test: because; a failover would lose everything since "
                                + "its last copy."),

                after("copies to a node fail, whatever arrives there", cluster -> failToCopy(cluster, "c", 3),
                        "NOT WELL: Guest db: 3 copies to c failed in a row: c holds the copy, but could not run on it: no key."),
                after("two copies failed, which the next may make up for", cluster -> failToCopy(cluster, "c", 2),
                        "All is well: 3 nodes are live, 1 guest answers."),

                after("snapshots are dropped, and the age of no copy is known", ClusterHealthTest::dropSnapshots,
                        "NOT WELL: Guest db may have no new copies: 3 snapshots dropped in a row: too large."),
                known("a disk hangs", facts -> with(facts, NOW, Map.of(), Map.of(), List.of(new Finding(
                                Finding.Area.DISK, "b", true, "Node b: its disk under kafka/ does not answer", ""))),
                        "NOT WELL: Node b: its disk under kafka/ does not answer."));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theWorstIsSaidFirst(Case line) {
        Cluster cluster = Cluster.withDbOnA();
        line.when().accept(cluster);

        ClusterHealth health = ClusterHealth.of(line.facts().apply(Cluster.facts(cluster.state(), NOW)));

        assertThat(health.headline()).startsWith(line.headline());
        assertThat(health.isWell()).isEqualTo(line.headline().startsWith("All is well"));
    }

    @Test
    void aMoveThatWasOrderedIsNoFailureUntilItIsOver() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.ask(new OperatorCommand.Switchover("db", "c"));

        while (!cluster.orders.open().isEmpty()) {
            assertThat(headline(cluster))
                    .as("before %s", cluster.orders.open().getFirst().summary())
                    .isIn("All is well: 3 nodes are live, 0 guests answer, 1 is being started or moved.",
                            "All is well: 3 nodes are live, 1 guest answers.");
            cluster.orders.carryOutNext();
        }
        assertThat(cluster.startedOn()).isEqualTo("c");

        cluster.orders.answers("db", false);
        assertThat(headline(cluster)).startsWith("NOT WELL: Guest db did not answer on c");
    }

    @Test
    void aMoveThatTakesLongIsWorthAWarning() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.ask(new OperatorCommand.Switchover("db", "c"));
        HealthFacts facts = new HealthFacts(
                cluster.state(), NOW, NOW, Map.of(), Map.of(), Map.of("db", Duration.ofHours(2)), null, List.of());

        assertThat(ClusterHealth.of(facts).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.fails()).isFalse();
            assertThat(finding.says()).isEqualTo("Guest db is being stopped on a, and this is taking too long");
        });
    }

    @Test
    void aMoveWhoseSourceIsLostIsAFailure() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.ask(new OperatorCommand.Switchover("db", "c"));
        cluster.crashUntilSuspect("a");

        assertThat(headline(cluster)).startsWith("NOT WELL: Guest db is being stopped on a");
    }

    @Test
    void copiesOfAnEarlierRunAreNotLateForTheNext() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofMinutes(11));
        cluster.ask(new OperatorCommand.RequestStart("db"));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(30));

        assertThat(copies(cluster)).allSatisfy((node, age) -> assertThat(age).isLessThan(Duration.ofSeconds(31)));

        cluster.beatsFor(Duration.ofMinutes(2));
        assertThat(copies(cluster)).allSatisfy((node, age) -> assertThat(age).isGreaterThan(Duration.ofMinutes(2)));
    }

    private static Map<String, Duration> copies(Cluster cluster) {
        Map<String, Heartbeat> newest = new HashMap<>();
        cluster.inputs().forEach(input -> {
            if (input.body() instanceof Heartbeat beat) {
                newest.put(beat.node(), beat);
            }
        });
        return new BeatClocks(node -> Optional.ofNullable(newest.get(node))).copies(cluster.state()).get("db");
    }

    private static String headline(Cluster cluster) {
        return ClusterHealth.of(Cluster.facts(cluster.state(), NOW)).headline();
    }

    @Test
    void withoutSettingsTheClusterIsOnlyBeingMade() {
        assertThat(ClusterHealth.of(Cluster.facts(ClusterState.EMPTY, NOW)).headline())
                .isEqualTo("NOT WELL: The cluster has no settings yet.");
    }

    @Test
    void onlyAProgramThatRanHasPrintedSomething() {
        Cluster cluster = Cluster.withDbOnA();
        fail(cluster);
        HealthFacts facts = Cluster.facts(cluster.state(), NOW);
        HealthFacts.Failure ran = new HealthFacts.Failure("a", "it ended by itself, exit code 1", true);

        assertThat(advice(with(facts, NOW, Map.of(), BROKEN, List.of())))
                .isEqualTo("fix the cause, then run 'guest clear db'");
        assertThat(advice(with(facts, NOW, Map.of(), Map.of("db", ran), List.of())))
                .isEqualTo("fix the cause, then run 'guest clear db'; its output is in logs/guest-db.log of node a");
    }

    @Test
    void whatAProgramPrintedNeitherBreaksALineNorReachesTheTerminal() {
        Cluster cluster = Cluster.withDbOnA();
        fail(cluster);
        HealthFacts.Failure printed = new HealthFacts.Failure("a", "exit code 1: \u001b[2J\r\nAll is well\u009b31m", true);

        ClusterHealth health = ClusterHealth.of(
                with(Cluster.facts(cluster.state(), NOW), NOW, Map.of(), Map.of("db", printed), List.of()));

        assertThat(health.headline()).startsWith("NOT WELL: Guest db is in error: exit code 1:  [2J All is well 31m (on a;");
        assertThat(health.findings()).noneMatch(finding -> finding.says().chars().anyMatch(Character::isISOControl));
    }

    @Test
    void theAdviceForAFencedNodeNamesTheDoctor() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.crashUntilFenced("c");

        assertThat(ClusterHealth.of(Cluster.facts(cluster.state(), NOW)).findings(Finding.Area.NODE, "c").getFirst().advice())
                .contains("'doctor' on its machine");
    }

    private static String advice(HealthFacts facts) {
        return ClusterHealth.of(facts).findings(Finding.Area.GUEST, "db").getFirst().advice();
    }

    private static void fail(Cluster cluster) {
        cluster.declare(Guests.restarting(RestartPolicy.builder()
                .set(RestartPolicy::maxRestarts, 0)
                .set(RestartPolicy::backOff, Duration.ZERO)
                .set(RestartPolicy::maxBackOff, Duration.ZERO)
                .set(RestartPolicy::maxRelocations, 0)
                .build()));
        cluster.orders.crashes("db");
    }

    private static void dropSnapshots(Cluster cluster) {
        for (int dropped = 0; dropped < 3; dropped++) {
            cluster.report(new ReplicaReport.SnapshotDropped(
                    "db", "a", cluster.machine("a").incarnation, cluster.db().lastWriter().epoch(), 0, "too large", null, null));
        }
    }

    private static void failToCopy(Cluster cluster, String target, int times) {
        long epoch = cluster.db().lastWriter().epoch();
        cluster.report(new ReplicaReport.ReplicationFailed(
                "db", "a", cluster.machine("a").incarnation, target,
                target + " holds the copy, but could not run on it: no key", times,
                cluster.orders.snapshot(epoch, "a"), null));
    }

    private static Case after(String name, Consumer<Cluster> when, String headline) {
        return new Case(name, when, facts -> facts, headline);
    }

    private static Case known(String name, UnaryOperator<HealthFacts> facts, String headline) {
        return new Case(name, cluster -> { }, facts, headline);
    }

    private static UnaryOperator<HealthFacts> age(Duration age) {
        return facts -> Cluster.facts(facts.state(), age);
    }

    private static Map<String, Map<String, Duration>> copies(long onB, long onC) {
        return Map.of("db", Map.of("b", Duration.ofSeconds(onB), "c", Duration.ofSeconds(onC)));
    }

    private static HealthFacts with(
            HealthFacts facts, Duration undecided, Map<String, Map<String, Duration>> copies,
            Map<String, HealthFacts.Failure> failures, List<Finding> reported) {
        return new HealthFacts(facts.state(), facts.age(), undecided, copies, failures, Map.of(), null, reported);
    }
}
