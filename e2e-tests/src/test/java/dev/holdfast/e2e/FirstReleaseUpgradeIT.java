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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A running cluster of an older release goes over to this one node by node, and its guest's data goes from each release to the
 * other. With 0.1 also by copies when a node of this release loses its power.
 */
@Order(101)
@Tag("long")
class FirstReleaseUpgradeIT {

    private static final String GUEST = "files";
    private static final Duration SOON = Duration.ofSeconds(90);

    /** Writes a line five times a second, and shows its files. */
    private static final String SPECIFICATION = """
            name: files
            command:
              - /bin/sh
              - -c
              - 'while echo $HOLDFAST_NODE $HOLDFAST_EPOCH >> "$0/lines"; do sleep 0.2; done &
                exec "$1" -m jdk.httpserver --bind-address "$2" --port 8080 --directory "$0"'
              - ${volume}
              - ${java}
              - ${address}
            port: 8080
            probe: {kind: http, path: /}
            replication: {interval: 5s}
            """;

    static {
        // The machine's disk is made from the sources.
        System.setProperty("holdfast.home", Path.of("..").toAbsolutePath().normalize().toString());
    }

    private final List<String> written = new ArrayList<>();
    private TestCluster cluster;

    /** From 0.3. The machine gets a mirror on this release, and then migrates to it. MirrorIT goes on with the nodes. */
    @Test
    void theLastReleaseIsUpgradedUnderLoadAndNobodyIsFencedAndNoRowIsLost() throws Exception {
        DemoGuest machine = DemoGuest.ofKind("vm").orElseThrow().synchronous().named("upgraded");
        Assumptions.assumeTrue(machine.missing().isEmpty(), () -> machine.missing().orElse("") + "; infra/ci/prepare installs it");
        FirstRelease old = FirstRelease.third();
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
                upgradeUnderTheMachine();
            } finally {
                witness.run();
            }
            expectNoHarm();
            cluster.upgraded();
        }
    }

    private void upgradeUnderTheMachine() {
        String owner = cluster.owner();
        String mirror = awaitMirror();
        String spare = cluster.machines().config().nodes().stream()
                .filter(node -> !node.equals(owner) && !node.equals(mirror))
                .findFirst()
                .orElseThrow();

        restartBesideTheGuest(spare);
        awaitStatus("nodes run different versions: " + Releases.CURRENT + " on " + spare + "; 0.3 on "
                + String.join(", ", Stream.of(owner, mirror).sorted().toList()));
        assertThat(cluster.json(ExitCode.OK, "status").getFirst().get("nodes").findValuesAsText("version"))
                .containsExactlyInAnyOrder(Releases.CURRENT.toString(), "0.3", "0.3");
        assertThat(cluster.holdfast(ExitCode.FAILED, "schemas", "register")).contains("Nothing was written");

        restartBesideTheGuest(mirror);
        awaitMirror();
        // The last node hands its guest over when it is stopped.
        restart(owner);
        assertThat(cluster.events(RunnerDischarged.class)).anyMatch(event -> event.summary().contains("it migrated live"));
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

    /** From 0.2. */
    @Test
    @Tag("release")
    void theReleaseBeforeTheLastIsUpgradedUnderLoad() throws Exception {
        FirstRelease old = FirstRelease.second();
        Path data = Files.createDirectories(Path.of("target", "e2e", "last-" + System.nanoTime()).toAbsolutePath()).resolve("data");
        SharedMachines.end();
        old.holdfast(ExitCode.OK, data, "up", "--profile", "fast");
        try (TestCluster all = TestCluster.withDatabaseOn(data, "upgrade", Duration.ofSeconds(3))) {
            cluster = all;
            String first = cluster.owner();
            List<String> others = cluster.machines().config().nodes().stream().filter(node -> !node.equals(first)).toList();
            cluster.beginLoad();

            restartBesideTheGuest(others.getFirst());
            awaitStatus(Releases.CURRENT + " on " + others.getFirst() + "; 0.2 on ");
            cluster.moveTo(others.getFirst());
            cluster.moveTo(others.getLast());
            restartBesideTheGuest(first);
            assertThat(old.holdfast(ExitCode.OK, data, "status")).contains("3 of 3 voters live");
            // The last node hands its guest over when it is stopped.
            restart(others.getLast());

            assertThat(cluster.holdfast(ExitCode.OK, "schemas", "register")).contains("are in force now");
            cluster.moveTo(others.getLast());
            expectNoHarm();
        }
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

    @Test
    @Tag("release")
    void dataGoesFromEachReleaseToTheOtherOnDirectories() throws Exception {
        goOver(false);
    }

    @Nested
    @Tag("release")
    class OnZfs {

        @RegisterExtension
        private static final TestPools POOLS = new TestPools();

        @Test
        void dataGoesFromEachReleaseToTheOther() throws Exception {
            goOver(true, "--dataset", POOLS.pools().dataset());
        }
    }

    /** @param whole whether copies keep all that a file system knows of a file, whichever release makes them */
    private void goOver(boolean whole, String... options) throws Exception {
        FirstRelease old = FirstRelease.built();
        Path folder = Files.createDirectories(Path.of("target", "e2e", "first-" + System.nanoTime()).toAbsolutePath());
        Path data = folder.resolve("data");
        List<String> up = new ArrayList<>(List.of("up", "--profile", "fast"));
        up.addAll(List.of(options));
        SharedMachines.end();
        old.holdfast(ExitCode.OK, data, up.toArray(String[]::new));
        try (TestCluster all = TestCluster.onData(data, GUEST)) {
            cluster = all;
            cluster.keepFromOthers();
            old.holdfast(ExitCode.OK, data, "guest", "add", Files.writeString(folder.resolve("files.yaml"), SPECIFICATION).toString());
            moveTo("a");

            upgrade("c");
            awaitStatus(Releases.CURRENT + " on c; 0.1 on a, b");
            moveTo("c");
            makeSpecialFiles();
            moveTo("b");
            assertThat(hasSpecialFiles()).as("links, owners and modes on a node of the first release").isEqualTo(whole);

            moveTo("c");
            write();
            copy();
            cluster.kill("c");
            cluster.awaitAnsweringElsewhere("c");
            expectAll();
            cluster.start("c");
            cluster.awaitLive("c");
            copy();

            // It can go back, with what this release has stored.
            cluster.holdfast(ExitCode.OK, "node", "stop", "c");
            old.holdfast(ExitCode.OK, data, "node", "start", "c");
            cluster.awaitLive("c");
            moveTo("c");

            upgrade("c");
            upgrade("b");
            moveTo("b");
            upgrade("a");
            moveTo("a");
            cluster.await("no clock deletes the journal any more, and it is kept as before", SOON,
                    () -> cluster.holdfast("doctor", "--all").text().contains("kept for 400 d"));
            cluster.holdfast(ExitCode.OK, "schemas", "register");
            makeSpecialFiles();
            moveTo("c");
            assertThat(hasSpecialFiles()).as("links, owners and modes once all nodes run this release").isTrue();

            cluster.proveNobodyFencedBut("c");
            cluster.proveSafety();
        }
    }

    /** As docs/upgrades.md says. */
    private void upgrade(String node) {
        cluster.awaitReplicated();
        cluster.holdfast(ExitCode.OK, "node", "stop", node);
        cluster.start(node);
        cluster.awaitLive(node);
        expectAll();
        copy();
    }

    private void moveTo(String node) {
        cluster.awaitReplicated();
        write();
        if (!cluster.owner().equals(node)) {
            cluster.holdfast(ExitCode.OK, "guest", "switchover", GUEST, "--to", node);
            cluster.await("it answers on " + node, SOON, () -> cluster.runner().filter(node::equals).isPresent());
        }
        expectAll();
    }

    private void copy() {
        cluster.awaitReplicated();
        cluster.await("a copy that was asked for is everywhere", SOON,
                () -> cluster.holdfast("replicate", "now", GUEST).code() == ExitCode.OK);
    }

    private Path live() {
        return cluster.processes().node(cluster.owner()).folder().volumes().resolve(GUEST).resolve("live");
    }

    private void write() {
        String name = "file-" + written.size();
        try {
            Files.writeString(live().resolve(name), name.repeat(10_000));
            written.add(name);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private void expectAll() {
        Path live = live();
        assertThat(written).allSatisfy(name -> assertThat(live.resolve(name)).hasContent(name.repeat(10_000)));
    }

    /** A program with the setuid bit, which has two names and belongs to somebody else. */
    private void makeSpecialFiles() throws IOException {
        Path program = live().resolve("program");
        Files.deleteIfExists(program.resolveSibling("link"));
        Files.deleteIfExists(program);
        Files.writeString(program, "#!/bin/sh\n");
        Files.createLink(program.resolveSibling("link"), program);
        Files.setAttribute(program, "unix:uid", 1234);
        Files.setAttribute(program, "unix:mode", 04755);
    }

    private boolean hasSpecialFiles() throws IOException {
        Path program = live().resolve("program");
        assertThat(program).hasContent("#!/bin/sh\n").isExecutable();
        assertThat(program.resolveSibling("link")).hasContent("#!/bin/sh\n");
        return Files.getAttribute(program, "unix:nlink").equals(2) && Files.getAttribute(program, "unix:uid").equals(1234)
                && ((int) Files.getAttribute(program, "unix:mode") & 07777) == 04755;
    }
}
