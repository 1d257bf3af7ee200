package dev.holdfast.core.decide.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.ScrubEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.volume.CopyCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrubRulesTest {
    private static final String ROT = "disk system.raw is damaged near byte 65536";

    private final Cluster cluster = Cluster.ofThree();

    /** A machine runs on a, with replicas on b and c. */
    @BeforeEach
    void start() {
        MachineDisk disk =
                MachineDisk.builder().set(MachineDisk::file, "system.raw").build();
        cluster.declare(Guests.db().toBuilder()
                .set(GuestSpec::command, List.of())
                .set(
                        GuestSpec::machine,
                        MachineSpec.builder()
                                .set(MachineSpec::memoryBytes, 1L << 30)
                                .set(MachineSpec::disks, List.of(disk))
                                .build())
                .build());
        cluster.orders.carryOutAll();
        cluster.replicated("db", "b", "c");
    }

    private void raiseRules() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
    }

    private void mirrorOnC() {
        say(new Mirror(1, 1, Mirror.Stage.IN_SYNC, "c", cluster.db().replicas().get("c"), null, 0));
    }

    private void say(Mirror mirror) {
        cluster.report(new ReplicaReport.MirrorReport("db", "a", cluster.machine("a").incarnation, mirror));
    }

    private void found(String node, boolean live, long healed, String damage) {
        cluster.report(new ReplicaReport.Scrubbed(
                "db", cluster.machine(node).incarnation, new CopyCheck(node, live, Instant.EPOCH, healed, damage)));
    }

    private List<Finding> findings() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO)).findings().stream()
                .filter(finding -> finding.says().contains("damaged"))
                .toList();
    }

    @Test
    void healingIsSaidOnceAndIsNoFinding() {
        raiseRules();
        found("b", false, 2, null);
        found("b", false, 2, null);
        found("b", false, 3, null);
        assertThat(cluster.events(ScrubEvent.CopyHealed.class))
                .extracting("blocks")
                .containsExactly(2L, 1L);
        assertThat(cluster.db().replication().check("b", false).provenAt()).isEqualTo(Instant.EPOCH);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aDamagedReplicaIsKeptAndSentAgainAndWarnsUntilItIsSound() {
        raiseRules();
        found("b", false, 0, "its stored " + ROT);
        found("b", false, 0, "its stored " + ROT);
        assertThat(cluster.events(ScrubEvent.CopyDamaged.class)).hasSize(1);
        assertThat(cluster.events(GuestEvent.ReplicateNow.class))
                .extracting("node")
                .containsExactly("a");
        assertThat(cluster.db().replicas()).containsKey("b");
        assertThat(findings()).extracting(Finding::fails).containsExactly(false);
        found("b", false, 0, null);
        assertThat(cluster.last(ScrubEvent.CopyHealed.class).summary()).isEqualTo("db: its data on b is sound again");
        assertThat(findings()).isEmpty();
    }

    @Test
    void aRottenLiveDiskIsAFailureThatNamesTheRemedyAndStopsNothing() {
        raiseRules();
        found("a", true, 0, ROT);
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(findings())
                .singleElement()
                .matches(Finding::fails)
                .asString()
                .contains("node a", ROT, "guest switchover db");
        assertThat(cluster.events(GuestEvent.MoveBegun.class)).isEmpty();

        cluster.ask(new OperatorCommand.Switchover("db", "b"));
        cluster.orders.carryOutAll();
        found("a", true, 0, ROT);
        assertThat(cluster.startedOn()).isEqualTo("b");
        assertThat(cluster.db().replication().checks()).isEmpty();
    }

    @Test
    void anAlertNamesTheDiskAndTheRemedy() {
        raiseRules();
        AlertedCluster world = new AlertedCluster(cluster);
        found("a", true, 0, ROT);
        world.passes(30);
        assertThat(world.messages()).singleElement().asString().contains("node a", ROT, "guest switchover db");
    }

    @Test
    void aMirroredMachineMigratesLiveToItsMirror() {
        raiseRules();
        mirrorOnC();
        found("a", true, 0, ROT);
        assertThat(cluster.db().move()).extracting("to", "onlyLive").containsExactly("c", true);
        assertThat(cluster.db().openMigration()).isPresent();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"the mirror is damaged", "it has spread", "disarmed"})
    void itStaysWhereAMoveWouldNotHelpOrCouldHarm(String why) {
        raiseRules();
        mirrorOnC();
        found("c", false, 0, why.startsWith("the mirror") ? ROT : null);
        if (why.equals("disarmed")) {
            cluster.ask(new OperatorCommand.Disarm(Duration.ofHours(1)));
        }
        found("a", true, 0, why.endsWith("spread") ? ROT + CopyCheck.SPREAD : ROT);
        assertThat(cluster.db().move()).isNull();
        assertThat(findings()).anyMatch(Finding::fails);
    }

    @Test
    void olderRulesKeepTheResultAndDecideNothing() {
        mirrorOnC();
        cluster.mark();
        found("a", true, 1, ROT);
        assertThat(cluster.events()).isEmpty();
        assertThat(findings()).isEmpty();
        assertThat(cluster.db().replication().check("a", true).damage()).isEqualTo(ROT);
    }
}
