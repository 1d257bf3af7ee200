package dev.holdfast.core.decide.membership;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.RoleHolders;
import dev.holdfast.core.event.ClusterEvent.SettingsApplied;
import dev.holdfast.core.event.ClusterEvent.SettingsRefused;
import dev.holdfast.core.event.RoleEvent.MoveRoles;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What counts as a gap of the log, and the lease of profile quick that follows from it. */
class GapRulesTest {

    private final Cluster cluster = Cluster.ofThree();

    @Test
    void fiveRehearsalsAllowOneAndAHalfTimesTheLongestGap() {
        for (long gap : new long[] {2_000, 3_000, 2_500, 2_000}) {
            rehearse(ofMillis(gap));
        }
        setQuick(ofMillis(4_500), measured());
        assertThat(cluster.last(SettingsRefused.class).reason()).contains("at least 6 s");

        rehearse(ofSeconds(2));
        assertThat(measured()).isEqualTo(new MeasuredGap(5, ofSeconds(3)));
        setQuick(ofMillis(4_499), measured());
        assertThat(cluster.last(SettingsRefused.class).reason()).contains("at least 4500 ms: 1.5 x 3 s");
        setQuick(ofMillis(4_500), measured());
        assertThat(lease()).isEqualTo(ofMillis(4_500));
    }

    @Test
    void aGapThatTheLogHasNotMeasuredIsRefused() {
        rehearse(ofSeconds(3));

        setQuick(ofMillis(4_500), new MeasuredGap(5, ofSeconds(3)));
        setQuick(ofSeconds(6), new MeasuredGap(1, ofSeconds(2)));

        assertThat(cluster.events(SettingsRefused.class))
                .hasSize(2)
                .allMatch(refused -> refused.reason().contains("3000 ms in 1"));
    }

    @Test
    void onlyAnAnnouncedLossOfTheNodeWithEveryRoleThatStallsTheLogIsARehearsal() {
        RoleHolders.are(cluster, "a", "a");
        lose("a", ofSeconds(2));
        announce("a");
        lose("a", ofMillis(500));
        announce("b");
        lose("b", ofSeconds(2));
        announce("a");
        cluster.alertClockJumps(Duration.ofMinutes(11));
        cluster.beatsFor(ofSeconds(1));
        lose("a", ofSeconds(2));

        assertThat(measured()).isEqualTo(new MeasuredGap(0, ofSeconds(2)));
    }

    @Test
    void anAnnouncementBringsTheDecisionMakerToTheControllerAtOnce() {
        RoleHolders.are(cluster, "a", "c");
        announce("a");

        assertThat(cluster.events(MoveRoles.class))
                .singleElement()
                .matches(move -> move.node().equals("c") && move.to().equals("a"));
    }

    @Test
    void aLongerGapRaisesTheLeaseAndShorterOnesNeverLowerIt() {
        RoleHolders.are(cluster, "a", "a");
        setQuick(ofSeconds(6), measured());
        takeOn();
        cluster.mark();

        lose("b", ofSeconds(5));
        assertThat(lease()).isEqualTo(ofMillis(7_500));
        for (int run = 0; run < 10; run++) {
            rehearse(ofSeconds(2));
        }

        assertThat(lease()).isEqualTo(ofMillis(7_500));
        assertThat(cluster.decisions())
                .filteredOn(decision -> decision.event() instanceof SettingsApplied)
                .singleElement()
                .matches(decision -> decision.cause().rule() == Rule.LOG_GAP);
        assertThat(measured()).as("a person may lower it now").isEqualTo(new MeasuredGap(10, ofSeconds(2)));
    }

    @Test
    void theRaiseWaitsUntilEveryNodeRunsTheVersionInForceAndIsBounded() {
        RoleHolders.are(cluster, "a", "a");
        setQuick(ofSeconds(6), measured());

        stall("a", ofSeconds(20));
        cluster.crashUntilFenced("a");
        assertThat(lease()).isEqualTo(ofSeconds(6));

        takeOn();
        assertThat(lease()).isEqualTo(ofSeconds(15));
    }

    @Test
    void otherProfilesKeepTheirLeaseAndTheConstant() {
        RoleHolders.are(cluster, "a", "a");
        lose("a", ofSeconds(6));

        assertThat(cluster.state().settings().timing()).isEqualTo(Timing.FAST);
        assertThat(TimingRule.refusalOf(Timing.FAST.withLease(ofSeconds(5)), new MeasuredGap(5, ofSeconds(2))))
                .contains("at least 6 s");
    }

    @Test
    void aGapThatCostTheOthersTheirLeasesCountsAsLongAsTheLease() {
        RoleHolders.are(cluster, "a", "a");
        stall("a", ofSeconds(12));
        cluster.restart("b");
        cluster.restart("c");
        cluster.crashUntilFenced("a");

        assertThat(measured().longest()).isEqualTo(Timing.FAST.lease());
    }

    @Test
    void aColdStartAStoppedVoterAndALostMajorityMeasureNothing() {
        RoleHolders.are(cluster, "a", "a");
        stall("a", ofSeconds(12));
        cluster.reboot("b");
        fencedAndBack("a");

        cluster.lapse("b", Lapsed.Reason.STOPPED);
        stall("a", ofSeconds(12));
        cluster.restart("b");
        fencedAndBack("a");

        stall("a", ofSeconds(60));
        cluster.restart("b");
        cluster.restart("c");
        fencedAndBack("a");

        assertThat(GapRules.losses(cluster.state())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"20, 1", "600, 0"})
    void anOutageThatTheOthersOutliveOnPromisesIsNoFailover(int seconds, int losses) {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        RoleHolders.are(cluster, "a", "a");

        lose("a", ofSeconds(seconds));

        assertThat(GapRules.losses(cluster.state())).hasSize(losses);
    }

    @Test
    void theTimeInWhichAWitnessRestartedIsNoGap() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        RoleHolders.are(cluster, "a", "a");

        stall("a", ofSeconds(20));
        cluster.machine("b").ackedSeq = 0;
        cluster.machine("b").acked = -1;
        fencedAndBack("a");

        assertThat(GapRules.losses(cluster.state())).isEmpty();
    }

    private void rehearse(Duration gap) {
        RoleHolders.are(cluster, "a", "a");
        announce("a");
        lose("a", gap);
    }

    private void announce(String node) {
        cluster.read(
                "operator.commands",
                node,
                new OperatorCommand(
                        "drill-" + cluster.logEnd(),
                        "test",
                        GapRules.REHEARSAL,
                        Instant.EPOCH,
                        new OperatorCommand.DrillNode(node, null)));
        cluster.beatsFor(ofSeconds(1));
    }

    private void lose(String node, Duration gap) {
        stall(node, gap);
        fencedAndBack(node);
    }

    private void stall(String node, Duration gap) {
        cluster.crash(node);
        cluster.silenceFor(gap.minus(Cluster.TIMING.beat()));
    }

    private void fencedAndBack(String node) {
        cluster.crashUntilFenced(node);
        cluster.beatsFor(ofSeconds(1));
        assertThat(cluster.node(node).isActing(cluster.machine(node).incarnation))
                .isFalse();
        cluster.reboot(node);
        takeOn();
    }

    private void setQuick(Duration lease, MeasuredGap gap) {
        ClusterSettings present = cluster.state().settings();
        cluster.read(
                "cluster.settings",
                "cluster",
                present.next(present.version(), Timing.QUICK.withLease(lease), "test", "")
                        .withGap(gap));
    }

    private void takeOn() {
        cluster.machines
                .values()
                .forEach(machine -> machine.takesOn(cluster.state().settings()));
        cluster.beatsFor(ofSeconds(1));
    }

    private MeasuredGap measured() {
        return GapRules.measured(cluster.state());
    }

    private Duration lease() {
        return cluster.state().settings().timing().lease();
    }
}
