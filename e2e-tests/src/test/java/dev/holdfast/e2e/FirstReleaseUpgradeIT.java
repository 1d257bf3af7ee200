package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.release.Releases;
import dev.holdfast.cluster.release.VersionFile;
import dev.holdfast.core.event.ClusterEvent.RecordRefused;
import dev.holdfast.core.event.GuestEvent.RunnerDischarged;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running cluster of the last release goes over to this one node by node, under a mirrored machine that takes rows. */
@Order(101)
@Tag("long")
class FirstReleaseUpgradeIT {

    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String LAST = "0.4.0";

    static {
        // The machine's disk is made from the sources.
        System.setProperty("holdfast.home", Path.of("..").toAbsolutePath().normalize().toString());
    }

    private TestCluster cluster;

    /** The machine gets a mirror on this release, and then migrates to it. MirrorIT goes on with the nodes. */
    @Test
    void theLastReleaseIsUpgradedUnderLoadAndNobodyIsFencedAndNoRowIsLost() throws Exception {
        upgrade(FirstRelease.last(), () -> {
            restartEachNode();
            finish();
        });
    }

    /** The guards keep the last release's code, so no other class gets these nodes. */
    @Test
    @Tag("release")
    void aReloadOfEachNodeUpgradesItWhileTheMachineRunsOn(@TempDir Path installed) throws Exception {
        FirstRelease old = FirstRelease.last().copyTo(installed.resolve("holdfast"));
        try {
            upgrade(old, () -> {
                old.replaceLibraries();
                long epoch = cluster.epoch();
                for (String node : cluster.machines().config().nodes()) {
                    awaitMirror();
                    cluster.holdfast(ExitCode.OK, "node", "reload", node);
                    cluster.awaitCalm();
                }
                finish();
                assertThat(cluster.epoch()).as("the machine's run").isEqualTo(epoch);
            });
        } finally {
            SharedMachines.end();
        }
    }

    private interface Steps {

        void run() throws Exception;
    }

    private void upgrade(FirstRelease old, Steps steps) throws Exception {
        DemoGuest machine = DemoGuest.ofKind("vm").orElseThrow().synchronous().named("upgraded");
        Assumptions.assumeTrue(machine.missing().isEmpty(), () -> machine.missing().orElse("") + "; infra/ci/prepare installs it");
        Path data = Files.createDirectories(Path.of("target", "e2e", "last-" + System.nanoTime()).toAbsolutePath()).resolve("data");
        SharedMachines.end();
        old.holdfast(ExitCode.OK, data, "up", "--profile", "fast");
        SharedMachines.on(data, data.resolveSibling("evidence"));
        try (TestCluster all = TestCluster.with(machine, Duration.ofSeconds(3))) {
            cluster = all;
            cluster.keepFromOthers();
            Runnable witness = machine.witness(cluster.machines().evidence());
            try {
                cluster.beginLoad(machine.load(cluster.machines().guestAddress(), "run"));
                steps.run();
            } finally {
                witness.run();
            }
            expectNoHarm();
            cluster.upgraded();
        }
    }

    private void restartEachNode() {
        String owner = cluster.owner();
        String mirror = awaitMirror();
        String spare = cluster.machines().config().nodes().stream()
                .filter(node -> !node.equals(owner) && !node.equals(mirror))
                .findFirst()
                .orElseThrow();

        restartBesideTheGuest(spare);
        awaitStatus("nodes run different versions: " + Releases.CURRENT + " on " + spare + "; " + LAST + " on "
                + String.join(", ", Stream.of(owner, mirror).sorted().toList()));
        assertThat(cluster.json(ExitCode.OK, "status").getFirst().get("nodes").findValuesAsText("version"))
                .containsExactlyInAnyOrder(Releases.CURRENT.toString(), LAST, LAST);
        assertThat(cluster.holdfast(ExitCode.FAILED, "schemas", "register")).contains("Nothing was written");

        restartBesideTheGuest(mirror);
        awaitMirror();
        // The last node hands its guest over when it is stopped.
        restart(owner);
        assertThat(cluster.events(RunnerDischarged.class)).anyMatch(event -> event.summary().contains("it migrated live"));
    }

    private void finish() {
        awaitStatus("All nodes run Holdfast " + Releases.CURRENT);

        assertThat(cluster.holdfast(ExitCode.OK, "schemas", "register")).contains("are in force now");
        cluster.await("the rules of this release apply", SOON,
                () -> cluster.state().filter(state -> state.hasRules(RulesVersion.NEWEST)).isPresent());
        int newest = SchemaCatalogue.load().published(TopicCatalogue.AUDIT_JOURNAL).id();
        cluster.await("each node's folder names the schemas in force", SOON, () -> cluster.processes().nodes().stream()
                .allMatch(node -> new VersionFile(node.folder()).read().filter(last -> last.schemas().contains(newest)).isPresent()));
        awaitMirror();
        int rows = cluster.load().rowsAcknowledged();
        cluster.await("it takes rows", SOON, () -> cluster.load().rowsAcknowledged() > rows);
    }

    private String awaitMirror() {
        cluster.await("its mirror is in sync", SOON, () -> cluster.guest()
                .filter(guest -> guest.completeMirror().isPresent() && guest.openMigration().isEmpty())
                .isPresent());
        return cluster.guest().orElseThrow().mirror().node();
    }

    private void awaitStatus(String words) {
        cluster.await("status says: " + words, SOON, () -> cluster.holdfast("status").text().replaceAll("\\s+", " ").contains(words));
    }

    private void expectNoHarm() throws Exception {
        LoadReport report = cluster.load().check(SOON);
        assertThat(report.rowsLost()).as("rows lost").isZero();
        assertThat(report.rowsCorrupt()).as("corrupt rows").isZero();
        assertThat(cluster.events(RecordRefused.class)).as("records that a node could not read").isEmpty();
        cluster.proveNobodyFencedBut();
        cluster.proveSafety();
    }

    private void restartBesideTheGuest(String node) {
        long epoch = cluster.epoch();
        restart(node);
        assertThat(cluster.epoch()).as("the run of a guest that was elsewhere").isEqualTo(epoch);
    }

    /** As docs/upgrades.md says: it comes back with this release. */
    private void restart(String node) {
        cluster.holdfast(ExitCode.OK, "node", "stop", node);
        cluster.start(node);
        cluster.awaitCalm();
    }
}
