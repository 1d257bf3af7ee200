package dev.holdfast.core.decide.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Devices;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.FenceEvent.FenceCheckOrdered;
import dev.holdfast.core.event.FenceEvent.FenceLevelJudged;
import dev.holdfast.core.event.FenceEvent.FenceLevelStale;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule F10: an untested level is never used, and what ends the trust in one. */
class LevelVerificationTest {

    private final Cluster cluster = Cluster.withDbOnA();
    private final Devices devices = new Devices(cluster);

    private LevelState bmc() {
        return devices.level("a", "bmc");
    }

    @Test
    void aLevelThatOnlyReadsOnIsNotUsed() {
        devices.read("a", "bmc", "b", Power.ON, Devices.guid("a"));

        cluster.crashUntilFenced("a");

        assertThat(bmc().whyNotUsed()).isEqualTo("it was never tested");
        assertThat(cluster.events(FenceNode.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A123456789ABCDEF0011223344556677",
                "7766554433221100efcdab89674523a1",
                "674523a1ab89efcd0011223344556677"
            })
    void theBmcThatTheMachineNamesIsTestedInAnyByteOrder(String read) {
        devices.read("a", "bmc", "a", Power.UNKNOWN, Devices.guid("a"));
        devices.read("a", "bmc", "b", Power.ON, read);

        assertThat(bmc().isUsable()).isTrue();
        assertThat(bmc().reason()).isEqualTo("it is a's own BMC");
    }

    @Test
    void theBmcOfAnotherMachineIsNamedUntilItsAddressIsMended() {
        devices.withOwnBmc("a").withOwnBmc("b");

        devices.read("a", "bmc", "c", Power.ON, Devices.guid("b"));
        assertThat(bmc().whyNotUsed()).isEqualTo("bmc of a answers as another machine: is bmc-a the address of b?");

        devices.read("a", "bmc", "c", Power.ON, Devices.guid("a"));
        assertThat(bmc().isUsable()).isTrue();
    }

    @Test
    void aTestedAddressThatAnswersNothingAndThenAsAnotherMachineIsVoid() {
        devices.ask(new OperatorCommand.TestFencing("b", "bmc"));
        cluster.beatsFor(Cluster.TIMING.beat());
        cluster.crash("b");
        devices.prove();
        devices.await(PowerOnNode.class);
        devices.switchOn(true);
        cluster.beatsFor(Cluster.TIMING.beat());
        cluster.reboot("b");
        devices.read("b", "bmc", "a", Power.ON, Devices.guid("b"));
        devices.read("b", "bmc", "a", Power.UNKNOWN, null);
        assertThat(devices.level("b", "bmc").isUsable()).isTrue();

        devices.read("b", "bmc", "a", Power.ON, Devices.guid("c"));

        assertThat(devices.level("b", "bmc").whyNotUsed()).startsWith("bmc of b answers as another machine");
    }

    @Test
    void anOwnBmcThatAnswersAsAnotherMachineIsVoidAlsoWhileItsNodeNamesNone() {
        devices.withOwnBmc("a");
        devices.read("a", "bmc", "a", Power.UNKNOWN, null);
        devices.read("a", "bmc", "b", Power.ON, Devices.guid("a"));
        assertThat(bmc().isUsable()).isTrue();

        devices.read("a", "bmc", "b", Power.ON, Devices.guid("c"));
        assertThat(bmc().whyNotUsed()).startsWith("bmc of a answers as another machine");

        devices.withOwnBmc("a");
        assertThat(bmc().isUsable()).isTrue();
    }

    @Test
    void aGuidThatTwoMachinesHaveProvesNothing() {
        devices.withOwnBmc("a");

        devices.read("b", "bmc", "b", Power.UNKNOWN, Devices.guid("a"));

        assertThat(bmc().whyNotUsed())
                .isEqualTo("the BMCs of a and b have the same GUID: only a test tells them apart");
    }

    @Test
    void aGuidThatWasNeverSetProvesNothing() {
        devices.read("a", "bmc", "a", Power.UNKNOWN, "0".repeat(32));
        devices.read("a", "bmc", "b", Power.ON, "0".repeat(32));

        assertThat(bmc().isTested()).isFalse();
    }

    @Test
    void offWhileTheNodeBeatsVoidsTheLevelUntilATest() {
        devices.withOwnBmc("a");

        devices.read("a", "bmc", "b", Power.OFF, Devices.guid("a"));
        devices.await(FenceLevelJudged.class);
        devices.withOwnBmc("a");

        assertThat(bmc().whyNotUsed()).isEqualTo("its power was read as off while a was running");
    }

    @Test
    void offAtARealLossOfPowerVoidsNothing() {
        devices.withOwnBmc("a");

        devices.read("a", "bmc", "b", Power.OFF, Devices.guid("a"));
        cluster.beat("a");
        cluster.crashUntilFenced("a");
        cluster.reboot("a");
        cluster.beatsFor(LevelVerification.AFTER_BOOT.plusSeconds(5));

        assertThat(bmc().isUsable()).isTrue();
    }

    @Test
    void offThatIsFiledJustAfterABootIsReadAgainBeforeItCounts() {
        devices.withOwnBmc("a");
        cluster.reboot("a");

        devices.read("a", "bmc", "b", Power.OFF, Devices.guid("a"));
        devices.await(FenceCheckOrdered.class);
        assertThat(bmc().isUsable()).isTrue();

        devices.read("a", "bmc", "b", Power.OFF, Devices.guid("a"));
        devices.await(FenceLevelJudged.class);
        assertThat(bmc().isTested()).isFalse();
    }

    @Test
    void aNodeThatComesBackFromTheSameBootAfterAProofVoidsTheLevel() {
        devices.withOwnBmc("a");
        cluster.crashUntilSuspect("a");
        devices.prove();

        cluster.restart("a");

        assertThat(devices.await(PowerOnNode.class).reason()).isEqualTo("bmc may have switched off another machine");
        assertThat(bmc().isTested()).isFalse();
    }

    @Test
    void aLateProofAboutANodeThatBeatsOnVoidsTheLevel() {
        devices.withOwnBmc("a");
        cluster.beatsFor(Duration.ofSeconds(3), "b", "c");
        cluster.beat("a");

        devices.prove();

        assertThat(devices.await(FenceLevelJudged.class).proof()).isEqualTo(LevelProof.NONE);
    }

    @Test
    void aLevelIsNotUsedADayAfterItsLastOnUntilTheNext() {
        devices.withOwnBmc("a");
        cluster.alertClockJumps(LevelState.FRESH_FOR.minusSeconds(10));
        cluster.beatsFor(Duration.ofSeconds(2));
        assertThat(bmc().isUsable()).isTrue();

        devices.await(FenceLevelStale.class);
        assertThat(bmc().whyNotUsed()).isEqualTo("no node has read its power as on for 24 h");

        devices.read("a", "bmc", "c", Power.ON, null);
        assertThat(bmc().isUsable()).isTrue();
    }

    @Test
    void otherSettingsVoidTheLevelAndOldReadingsDoNotMendIt() {
        devices.withOwnBmc("a");
        String old = bmc().digest();

        devices.set("a", Devices.bmc("d"));
        for (String by : List.of("a", "b")) {
            cluster.report(new FenceCheck(
                    "a", "bmc", by, old, Power.ON, Devices.guid("a"), Duration.ZERO, "", Instant.EPOCH, null));
        }

        assertThat(bmc().whyNotUsed()).isEqualTo("its settings have changed");
        assertThat(cluster.node("a").fencing().levels()).containsOnlyKeys("bmc");
    }

    @Test
    void anotherTimeLimitVoidsNothing() {
        devices.withOwnBmc("a");
        FenceLevel same = Devices.bmc("a");

        devices.set(
                "a",
                new FenceLevel("bmc", same.agent(), same.options(), same.secrets(), List.of(), Duration.ofSeconds(9)));

        assertThat(cluster.events(ClusterEvent.SettingsRefused.class)).isEmpty();
        assertThat(bmc().isUsable()).isTrue();
    }

    @Test
    void anotherMachineVoidsTheLevelsAndHasThemReadWhenItJoins() {
        devices.withOwnBmc("b");
        cluster.crashUntilFenced("b");

        devices.ask(new OperatorCommand.ReplaceNode("b", "new"));
        cluster.machine("b").incarnation = new Incarnation(999, 1);
        cluster.reboot("b");

        assertThat(devices.level("b", "bmc").whyNotUsed()).isEqualTo("its machine was replaced");
        assertThat(cluster.last(FenceCheckOrdered.class).node()).isEqualTo("b");
    }
}
