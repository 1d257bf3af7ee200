package dev.holdfast.core.decide.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Devices;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.FencingWithdrawn;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.safety.CutRule;
import dev.holdfast.core.state.Liveness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules F1, F2, F4 and F5: orders to cut the power of a silent node, and their answers. */
class FencingRuleTest {

    private final Cluster cluster = Cluster.withDbOnA();

    private Devices tested() {
        return new Devices(cluster).withOwnBmc("a");
    }

    private FenceNode ordered(Devices devices) {
        cluster.crash("a");
        return devices.await(FenceNode.class);
    }

    @Test
    void theProofFencesTheNodeAndItsGuestStartsElsewhereAtOnce() {
        Devices devices = tested();
        FenceNode order = ordered(devices);
        assertThat(cluster.decisions().getLast().sequence()).isEqualTo(order.order());

        devices.prove();
        cluster.orders.carryOutAll();

        assertThat(cluster.last(NodeEvent.NodeFenced.class).proof())
                .isEqualTo("power read off by b over bmc, order " + order.order() + ", 0.9 s");
        assertThat(cluster.startedOn()).isNotEqualTo("a");
    }

    @Test
    void f1SilenceFencesAtTheSameHeartbeatWhenNoAgentAnswers() {
        Cluster without = Cluster.withDbOnA();
        new Devices(without);
        tested();

        cluster.crashUntilFenced("a");
        without.crashUntilFenced("a");

        assertThat(cluster.events(FenceNode.class)).isNotEmpty();
        assertThat(without.events(FenceNode.class)).isEmpty();
        assertThat(causeOf(cluster, NodeEvent.NodeFenced.class))
                .isEqualTo(causeOf(without, NodeEvent.NodeFenced.class));
        assertThat(cluster.node("a").fencing().cut()).isNull();
    }

    @Test
    void f2AtProfileFastTheOrderComesWithTheSuspicion() {
        ordered(tested());

        assertThat(causeOf(cluster, FenceNode.class).input())
                .isEqualTo(causeOf(cluster, NodeEvent.NodeSuspected.class).input());
    }

    @Test
    void f2APauseShorterThanThePatienceCutsNothing() {
        Devices devices = new Devices(cluster, Duration.ofSeconds(6), Devices.POWER_ON_AFTER).withOwnBmc("a");
        cluster.beatsFor(Duration.ofMillis(5_500), "b", "c");
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
        cluster.beatsFor(Duration.ofSeconds(1));
        assertThat(cluster.events(FenceNode.class)).isEmpty();

        Duration lastBeat = cluster.world();
        ordered(devices);

        assertThat(cluster.world().minus(lastBeat)).isBetween(Duration.ofSeconds(6), Duration.ofSeconds(7));
    }

    @Test
    void f2AStallOfTheLogDoesNotCountAsPatience() {
        new Devices(cluster, Duration.ofSeconds(4), Devices.POWER_ON_AFTER).withOwnBmc("a");
        cluster.crashUntilSuspect("a");

        cluster.silenceFor(Duration.ofSeconds(5));
        cluster.beatsFor(Cluster.TIMING.beat());

        assertThat(cluster.events(FenceNode.class)).isEmpty();
    }

    @Test
    void f2HeartbeatsThatComeEarlyDoNotShortenThePatience() {
        new Devices(cluster, Duration.ofSeconds(4), Devices.POWER_ON_AFTER).withOwnBmc("a");

        for (int round = 0; round < 20; round++) {
            cluster.beat("b");
            cluster.beat("c");
        }

        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
        assertThat(cluster.events(FenceNode.class)).isEmpty();
    }

    @Test
    void f2RoundsFromBeforeAChangeOfTheSettingsCutNothingAndTheSilenceFences() {
        NodeReports.ready(cluster);
        new Devices(cluster, Duration.ofSeconds(4), Devices.POWER_ON_AFTER).withOwnBmc("a");
        cluster.crashUntilSuspect("a");
        ClusterSettings before = cluster.state().settings();
        ClusterSettings next = before.nextWithFencing(before.fencing(), "test", "test");
        cluster.read("cluster.settings", "cluster", next);
        List.of("b", "c").forEach(node -> cluster.machine(node).takesOn(next));
        cluster.beatsFor(Duration.ofSeconds(12));

        assertThat(cluster.state().settings()).isEqualTo(next);
        assertThat(cluster.events(FenceNode.class)).isEmpty();
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.FENCED);
    }

    @Test
    void f3AnOrderSaysByTheClockOfItsNodeUntilWhenItMayBeBegun() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        Devices devices = tested();

        FenceNode order = ordered(devices);

        Duration now = cluster.machine(order.by()).clock(cluster.world());
        assertThat(CutRule.isLate(order, now.plusSeconds(5))).isFalse();
        assertThat(CutRule.isLate(order, now.plus(Cluster.TIMING.lease()))).isTrue();
        devices.prove();
        assertThat(devices.await(FenceEvent.PowerOnNode.class).beginBy()).isGreaterThan(order.beginBy());
    }

    @Test
    void f5AGuardThatIsHeardAgainClosesTheOrderAndNoOtherFollows() {
        Devices devices = tested();
        ordered(devices);

        NodeReports.hears(cluster, "c", "a");
        cluster.beatsFor(Duration.ofSeconds(2));
        devices.prove();

        assertThat(cluster.events(FenceNode.class)).hasSize(1);
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
    }

    @Test
    void f5AProofFencesNoNodeWhileItsGuardIsHeard() {
        Devices devices = tested();
        cluster.ask(new OperatorCommand.CutPower("a", true));
        NodeReports.hears(cluster, "c", "a");
        cluster.crashUntilSuspect("a");

        devices.prove();
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);

        cluster.machine("c").guard = null;
        cluster.beatsFor(Cluster.TIMING.beat());
        assertThat(cluster.last(NodeEvent.NodeFenced.class).proof()).startsWith("power read off");
    }

    @Test
    void f2ANodeWithoutGuestsIsNotCut() {
        new Devices(cluster).withOwnBmc("b");

        cluster.crashUntilFenced("b");

        assertThat(cluster.events(FenceNode.class)).isEmpty();
    }

    @Test
    void f2NothingIsCutWhileTheLogIsInDoubt() {
        tested();
        cluster.logLoses(1);

        cluster.crashUntilSuspect("a");

        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
        assertThat(cluster.events(FenceNode.class)).isEmpty();
    }

    @Test
    void f2NothingIsCutWithoutAMajority() {
        Cluster five = Cluster.beating("a", "b", "c", "d", "e");
        five.declare(Guests.db());
        five.orders.carryOutAll();
        new Devices(five).withOwnBmc("a");

        five.crashUntilSuspect("d");
        five.crashUntilSuspect("e");
        five.crash("a");
        five.beatsFor(Duration.ofSeconds(4));

        assertThat(five.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
        assertThat(five.events(FenceNode.class)).isEmpty();
    }

    @Test
    void f2AMachineThatIsSlowToBootAfterAColdStartIsNotCut() {
        tested();
        cluster.crash("a", "b", "c");
        cluster.reboot("b");
        cluster.reboot("c");

        cluster.beatsFor(Duration.ofSeconds(4));

        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
        assertThat(cluster.events(FenceNode.class)).isEmpty();
    }

    @Test
    void f4OnlyTheNodeThatWasAskedAnswersAndOnlyUnderItsOrder() {
        FenceNode order = ordered(tested());
        cluster.mark();

        cluster.report(new FenceReport("a", order.incarnation(), true, "b", "off"));
        cluster.report(
                new FenceReport("a", order.incarnation(), true, "b", "", order.order() - 1, "bmc", Duration.ZERO));
        cluster.report(new FenceReport("a", order.incarnation(), true, "c", "", order.order(), "bmc", Duration.ZERO));
        cluster.report(new FenceReport("a", new Incarnation(2, 1), true, "b", "", order.order(), "bmc", Duration.ZERO));

        assertThat(cluster.events()).hasSize(4).hasOnlyElementsOfType(ClusterEvent.RecordRefused.class);
        assertThat(cluster.node("a").fencing().cut().number()).isEqualTo(order.order());
    }

    @Test
    void f4AProofByALevelThatTheOrderDoesNotNameFencesNobody() {
        FenceNode order = ordered(tested());
        assertThat(order.levels()).containsExactly("bmc");

        cluster.report(new FenceReport("a", order.incarnation(), true, "b", "", order.order(), "pdu", Duration.ZERO));

        assertThat(cluster.last(FencingWithdrawn.class).reason())
                .isEqualTo("b used level 'pdu', which the order does not name");
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
    }

    @Test
    void f4AProofByALevelThatLostItsTrustMeanwhileFencesNobody() {
        Devices devices = tested();
        ordered(devices);
        devices.read("a", "bmc", "c", Power.ON, Devices.guid("c"));

        devices.prove();

        assertThat(cluster.last(FencingWithdrawn.class).reason()).isEqualTo("level bmc is not trusted any more");
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
    }

    @Test
    void f4ALateProofChangesNothing() {
        Devices devices = tested();
        FenceNode order = ordered(devices);
        devices.await(NodeEvent.NodeFenced.class);
        cluster.mark();

        devices.prove(order);

        assertThat(cluster.events())
                .singleElement()
                .extracting("reason")
                .isEqualTo("order " + order.order() + " is closed: a is already fenced");
    }

    @Test
    void f5AHeartbeatClosesTheOrderAlsoIfTheNodeFallsSilentAgain() {
        Devices devices = tested();
        FenceNode first = ordered(devices);

        cluster.beat("a");
        assertThat(cluster.last(FencingWithdrawn.class).reason()).isEqualTo("a was heard from again");
        FenceNode second = devices.await(FenceNode.class);
        devices.prove(first);

        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
        assertThat(cluster.node("a").fencing().cut().number()).isEqualTo(second.order());
    }

    @Test
    void f5ANewerIncarnationClosesTheOrder() {
        Devices devices = tested();
        ordered(devices);

        cluster.reboot("a");
        devices.prove();

        assertThat(cluster.last(FencingWithdrawn.class).reason()).isEqualTo("a is 2.1 now");
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.LIVE);
    }

    @Test
    void theNodeThatReachesTheDeviceCuts() {
        Devices devices = tested();
        devices.read("a", "bmc", "b", Power.UNKNOWN, null);

        assertThat(ordered(devices).by()).isEqualTo("c");
    }

    @Test
    void aNodeThatRunsOlderSettingsDoesNotCut() {
        Devices devices = tested();
        cluster.machine("b").settingsVersion--;

        assertThat(ordered(devices).by()).isEqualTo("c");
    }

    @Test
    void afterAFailureTheNextNodeIsAskedFourTimesInAll() {
        Devices devices = tested();
        ordered(devices);

        for (int failures = 0; failures < PowerCuts.MOST_ORDERS; failures++) {
            devices.fail();
        }
        devices.await(NodeEvent.NodeFenced.class);

        assertThat(cluster.events(FenceNode.class)).extracting(FenceNode::by).containsExactly("b", "c", "b", "c");
    }

    @Test
    void aNodeThatDoesNotAnswerInTimeIsReplaced() {
        Devices devices = tested();
        ordered(devices);

        assertThat(devices.await(FenceNode.class).by()).isEqualTo("c");
        assertThat(cluster.last(FencingWithdrawn.class).reason()).isEqualTo("b has not answered within 6 s");
    }

    @Test
    void aNodeThatRestartsWhileItCutsIsReplaced() {
        Devices devices = tested();
        ordered(devices);

        cluster.restart("b");

        assertThat(cluster.last(FencingWithdrawn.class).reason()).isEqualTo("b/1.1 is not live any more");
        assertThat(devices.await(FenceNode.class).by()).isEqualTo("c");
    }

    @Test
    void theLevelsOfANodeDoNotChangeWhileItIsCut() {
        Devices devices = tested();
        ordered(devices);

        devices.set(null);

        assertThat(cluster.last(ClusterEvent.SettingsRefused.class).reason())
                .startsWith("a is being cut by b: its levels cannot change");
    }

    @Test
    void settingsThatBreakARuleAreRefusedWhoeverWroteThem() {
        tested().set("x", Devices.bmc("x"));

        assertThat(cluster.last(ClusterEvent.SettingsRefused.class).reason())
                .isEqualTo("fencing.nodes.x is no node; the nodes are a, b, c");
    }

    private static Cause causeOf(Cluster cluster, Class<? extends Event> kind) {
        return cluster.decisions().stream()
                .filter(decision -> kind.isInstance(decision.event()))
                .findFirst()
                .orElseThrow()
                .cause();
    }
}
