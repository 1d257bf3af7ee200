package dev.holdfast.core.decide.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Devices;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.decide.RoleHolders;
import dev.holdfast.core.event.FenceEvent.FenceCheckOrdered;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.FenceTestAdvanced;
import dev.holdfast.core.event.FenceEvent.FenceTestEnded;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.roles.NodeRoles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The test of a level, from the command to its end. */
class FenceTestsTest {

    private static final Instant AT = Instant.parse("2027-01-03T03:00:00Z");

    private final Cluster cluster = Cluster.withDbOnA();
    private final Devices devices = new Devices(cluster);

    private void begin() {
        cluster.read(
                "operator.commands",
                "a",
                new OperatorCommand("test-1", "ann", "", AT, new OperatorCommand.TestFencing("a", "pdu")));
    }

    private FenceNode untilOrdered() {
        begin();
        cluster.orders.carryOutAll();
        cluster.beatsFor(Cluster.TIMING.beat());
        return cluster.last(FenceNode.class);
    }

    private void untilSwitchedOn() {
        untilOrdered();
        cluster.crash("a");
        devices.prove();
        switchOn();
    }

    private void switchOn() {
        devices.await(PowerOnNode.class);
        devices.switchOn(true);
        cluster.beatsFor(Cluster.TIMING.beat());
    }

    private FenceTestEnded overdue() {
        cluster.alertClockJumps(FenceTests.STAGE_LIMIT);
        return devices.await(FenceTestEnded.class);
    }

    private String result() {
        return cluster.last(FenceTestEnded.class).result();
    }

    private LevelState pdu() {
        return devices.level("a", "pdu");
    }

    @Test
    void aLevelIsUsedOnceItsNodeFellSilentAndBootedAgain() {
        untilSwitchedOn();
        assertThat(pdu().isTested()).isFalse();

        cluster.reboot("a");

        assertThat(result()).isEqualTo("pdu of a is tested and used from now on");
        assertThat(cluster.events(FenceTestAdvanced.class))
                .extracting(FenceTestAdvanced::stage)
                .containsExactly(
                        FenceTestStage.CUTTING,
                        FenceTestStage.WATCHING,
                        FenceTestStage.SWITCHING_ON,
                        FenceTestStage.REJOINING);
        assertThat(pdu().isUsable()).isTrue();
        assertThat(pdu().testedAt()).isEqualTo(AT);
        assertThat(cluster.node("a").takesGuests()).isTrue();
        assertThat(cluster.events(NodeEvent.NodeFenced.class))
                .noneMatch(fenced -> fenced.proof().startsWith("power"));
    }

    @Test
    void nothingIsCutBeforeTheGuestsHaveLeft() {
        begin();
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(cluster.events(FenceNode.class)).isEmpty();

        cluster.orders.carryOutAll();
        cluster.beatsFor(Cluster.TIMING.beat());

        assertThat(cluster.startedOn()).isNotEqualTo("a");
        assertThat(cluster.last(FenceNode.class).levels()).containsExactly("pdu");
    }

    @Test
    void nothingIsCutWhileAnotherVoterCatchesUp() {
        RoleHolders.are(cluster, "b", "b");
        cluster.machine("c").roles = NodeRoles.NONE;
        cluster.beatsFor(Cluster.TIMING.beat());
        begin();
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(2));
        assertThat(cluster.events(FenceNode.class)).isEmpty();

        RoleHolders.are(cluster, "b", "b");

        assertThat(cluster.events(FenceNode.class)).hasSize(1);
    }

    @Test
    void aNodeThatBeatsOnFailsTheTest() {
        untilOrdered();
        devices.prove();

        switchOn();

        assertThat(result())
                .isEqualTo(
                        "a still beats 5 s after its outlets went off: has it another power supply, or is this another "
                                + "machine's outlet? Switched on again. The level is not used");
        assertThat(pdu().needsTest()).isTrue();
        assertThat(pdu().triedAt()).isEqualTo(AT);
        assertThat(pdu().testedAt()).isNull();
        assertThat(cluster.node("a").takesGuests()).isTrue();
    }

    @Test
    void anotherNodeThatFallsSilentIsNamedAlsoAfterAStallOfTheLog() {
        untilOrdered();
        cluster.crash("c");
        devices.prove();
        cluster.silenceFor(Duration.ofSeconds(7));

        switchOn();

        assertThat(result()).isEqualTo("c fell silent, not a: outlet 4 of 10.77.9.20 belongs to c. Switched on again");
    }

    @Test
    void anotherNodeWhoseGuardIsHeardHasNotLostItsPower() {
        untilOrdered();
        NodeReports.hears(cluster, "b", "c");
        cluster.crashUntilSuspect("c");
        devices.prove();
        cluster.machine("c").up = true;
        cluster.crash("a");
        switchOn();
        cluster.reboot("a");

        assertThat(pdu().isTested()).isTrue();
    }

    @Test
    void aNodeThatCutsItsOwnPowerIsSwitchedOnByAnother() {
        cluster.crash(untilOrdered().by());

        switchOn();

        assertThat(result()).isEqualTo("b fell silent, not a: outlet 4 of 10.77.9.20 belongs to b. Switched on again");
        assertThat(cluster.last(PowerOnNode.class).by()).isEqualTo("c");
    }

    @Test
    void aNodeThatComesBackFromTheSameBootFailsTheTest() {
        untilSwitchedOn();

        cluster.restart("a");

        assertThat(result()).startsWith("a fell silent but did not boot again");
        assertThat(pdu().isTested()).isFalse();
    }

    @Test
    void anAgentThatFailsLeavesAnEarlierProofStanding() {
        devices.withOwnBmc("a");
        devices.ask(new OperatorCommand.TestFencing("a", null));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Cluster.TIMING.beat());

        devices.fail();
        switchOn();

        assertThat(result())
                .isEqualTo("the power of a was not read as off: b has no proof: no answer. Switched on again");
        assertThat(devices.level("a", "bmc").isUsable()).isTrue();
    }

    @Test
    void guestsThatDoNotMoveEndTheTest() {
        begin();

        assertThat(overdue().result())
                .isEqualTo("a was not ready to lose its power within 20 min: db did not move. Nothing was switched");
    }

    @Test
    void aNodeThatDoesNotComeBackEndsTheTest() {
        untilSwitchedOn();

        assertThat(overdue().result()).startsWith("a has not joined within 20 min after it was switched on");
        assertThat(pdu().isTested()).isFalse();
    }

    @Test
    void powerThatCannotBeSwitchedOnEndsTheTest() {
        untilOrdered();
        cluster.crash("a");
        devices.prove();

        assertThat(devices.await(FenceTestEnded.class).result())
                .isEqualTo(
                        "a fell silent. The power may still be off: check outlet 4 of 10.77.9.20, then run 'holdfast fence on a'");
        assertThat(devices.ask(new OperatorCommand.RestorePower("a")).accepted())
                .isTrue();
        assertThat(cluster.node("a").fencing().off().openOn()).isNotNull();
    }

    @Test
    void aVoterThatIsLostBeforeTheCutEndsTheTestAndRefusesTheNext() {
        String obstacle = "c is not live: an outlet that was never tested may belong to another node";
        begin();

        cluster.crashUntilSuspect("c");

        assertThat(result()).isEqualTo(obstacle + ". Nothing was switched");
        assertThat(devices.ask(new OperatorCommand.TestFencing("a", "pdu")).answer())
                .isEqualTo(obstacle);
    }

    @Test
    void thereIsOneTestAtATime() {
        begin();

        assertThat(List.of(new OperatorCommand.TestFencing("b", null), new OperatorCommand.RestorePower("a")))
                .allSatisfy(request -> assertThat(devices.ask(request).answer())
                        .isEqualTo("the test of pdu of a is under way: ask again when that is over"));
    }

    @Test
    void noLevelIsTestedWhileAWatchdogIs() {
        cluster.machine("b").guardKind = "i6300ESB timer";
        cluster.beatsFor(Cluster.TIMING.beat());
        assertThat(devices.ask(new OperatorCommand.TestWatchdog("b")).accepted())
                .isTrue();

        assertThat(devices.ask(new OperatorCommand.TestFencing("b", null)).answer())
                .startsWith("the watchdog of b is being tested");
    }

    @Test
    void aTestIsRefusedIfAGuestCannotLeaveOrTheLevelIsUnknown() {
        cluster.declare(Guests.allowedOn("a"));
        devices.set("c");

        assertThat(devices.ask(new OperatorCommand.TestFencing("a", "pdu")).answer())
                .startsWith("no other node can take db: ");
        assertThat(devices.ask(new OperatorCommand.TestFencing("a", "ups")).answer())
                .isEqualTo("a has no level 'ups'; its levels are bmc, pdu");
        assertThat(devices.ask(new OperatorCommand.TestFencing("c", null)).answer())
                .startsWith("c has no fence level");
    }

    @Test
    void aCheckIsPassedOnToTheNodesUnderTheIdOfItsCommand() {
        String id = cluster.ask(new OperatorCommand.CheckFencing("a"));

        assertThat(cluster.events(FenceCheckOrdered.class)).containsExactly(new FenceCheckOrdered("a", id));
    }
}
