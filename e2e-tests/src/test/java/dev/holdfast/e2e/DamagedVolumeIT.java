package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A volume goes away, or comes up empty, while its node lives. */
@Order(40)
@Tag("long")
class DamagedVolumeIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    private TestCluster cluster;

    @Test
    void theGuestGoesOnFromAReplicaAndWhatComesBackIsABranch() throws IOException {
        try (TestCluster started = TestCluster.withDatabase("damaged", Duration.ofSeconds(2))) {
            cluster = started;
            String first = cluster.owner();
            replicateMarker(first);

            goesAwayUnderItsGuest(first);
            await(
                    "what came back is a branch",
                    guest -> guest.replication().branches().stream()
                            .anyMatch(branch -> branch.node().equals(first)));
            assertThat(FileTree.children(live(first).resolveSibling("aside")))
                    .anySatisfy(branch -> assertThat(branch.resolve("late")).hasContent("never replicated"));

            comesUpEmpty(cluster.owner());
            cluster.proveSafety();
        }
    }

    @Test
    @Tag("release")
    void aReplacedFolderIsNotCopiedAfterTheNodeIsReloaded() throws IOException {
        try (TestCluster started = TestCluster.withDatabase("replaced", Duration.ofSeconds(2))) {
            cluster = started;
            String node = cluster.owner();
            replaceFolderUnderItsGuest(node);

            cluster.holdfast(ExitCode.OK, "node", "reload", node);
            cluster.awaitCalmNodes();

            assertThat(cluster.holdfast("replicate", "now", cluster.database()).text())
                    .contains("was replaced or unmounted");
            cluster.holdfast(ExitCode.OK, "guest", "set", cluster.database(), "maxDataLoss=1h");
            cluster.awaitAnsweringElsewhere(node);
            assertThat(live(cluster.owner()).resolve("marker")).hasContent("replicated");
            cluster.proveSafety();
        }
    }

    @Test
    @Tag("release")
    void aGuestThatMustLeaveAVolumeThatWentBackGoesOnFromItsReplica() throws IOException {
        try (TestCluster started = TestCluster.withDatabase("went-back", Duration.ofHours(1))) {
            cluster = started;
            String node = cluster.owner();
            Path volume = live(node).getParent();
            Path image = cluster.folder().resolve("image");
            stopWithLastCopy();
            assertThat(Command.of(List.of("cp", "-a", volume.toString(), image.toString()))
                            .run()
                            .succeeded())
                    .isTrue();
            long epoch = cluster.epoch();
            cluster.holdfast(ExitCode.OK, "guest", "start", cluster.database());
            cluster.awaitAnsweringAgain(epoch);
            Files.writeString(live(node).resolve("marker"), "newer than the image");
            stopWithLastCopy();
            cluster.kill(node);
            FileTree.discard(volume);
            Files.move(image, volume);
            cluster.start(node);
            cluster.awaitCalmNodes();

            cluster.holdfast("node", "maintenance", "on", node);
            cluster.holdfast("guest", "start", cluster.database());

            cluster.awaitAnsweringElsewhere(node);
            assertThat(live(cluster.owner()).resolve("marker")).hasContent("newer than the image");
            assertThat(cluster.holdfast(ExitCode.OK, "events", "--guest", cluster.database()))
                    .contains("went back");
            cluster.holdfast(ExitCode.OK, "node", "maintenance", "off", node);
            cluster.proveSafety();
        }
    }

    @Test
    @Tag("release")
    void aFolderThatTookThePlaceOfALostOneWaitsForAPerson() throws IOException {
        try (TestCluster started = TestCluster.withDatabase("substitute", Duration.ofSeconds(2))) {
            cluster = started;
            String node = cluster.owner();
            replaceFolderUnderItsGuest(node);
            Files.writeString(live(node).resolve("marker"), "substitute");
            long epoch = cluster.epoch();

            cluster.guestProcesses(node).forEach(process -> cluster.signal(process, "KILL"));
            await("it has ended", guest -> guest.runners().isEmpty());
            // A node looks every 5 s for volumes that are back, and reports them at the second look.
            Waiting.pause(Duration.ofSeconds(20));

            assertThat(cluster.guest().orElseThrow().isDamagedOn(node)).isTrue();
            cluster.holdfast(ExitCode.OK, "guest", "stop", cluster.database());
            cluster.holdfast(ExitCode.OK, "guest", "start", cluster.database());
            cluster.awaitAnsweringAgain(epoch);
            assertThat(live(cluster.owner()).resolve("marker")).hasContent("substitute");
        }
    }

    @Test
    @Tag("release")
    void nothingIsLostAfterAPersonHasDeletedTheSnapshotsOfARunningGuest() throws IOException {
        try (TestCluster started = TestCluster.withDatabase("no-snapshots", Duration.ofHours(1))) {
            cluster = started;
            String node = cluster.owner();
            for (int snapshot = 0; snapshot < 4; snapshot++) {
                replicateMarker(node);
            }
            FileTree.children(live(node).resolveSibling("snapshots")).forEach(FileTree::discard);
            Files.writeString(live(node).resolve("marker"), "after the deletion");
            cluster.holdfast("replicate", "now", cluster.database());

            cluster.kill(node);

            cluster.awaitAnsweringElsewhere(node);
            assertThat(live(cluster.owner()).resolve("marker")).hasContent("after the deletion");
        }
    }

    /** The guest may lose nothing, so it runs on. */
    private void replaceFolderUnderItsGuest(String node) throws IOException {
        Path live = live(node);
        replicateMarker(node);
        cluster.holdfast(ExitCode.OK, "guest", "set", cluster.database(), "maxDataLoss=0s");
        Files.move(live, live.resolveSibling("x"));
        Files.createDirectory(live);
        await("the volume is found replaced", guest -> guest.isDamagedOn(node));
    }

    private void replicateMarker(String node) throws IOException {
        Files.writeString(live(node).resolve("marker"), "replicated");
        cluster.holdfast(ExitCode.OK, "replicate", "now", cluster.database());
    }

    private void stopWithLastCopy() {
        cluster.holdfast(ExitCode.OK, "guest", "stop", cluster.database());
        await(
                "its last copy is on another node",
                guest ->
                        guest.runners().isEmpty() && guest.holdersOfNewestData().size() > 1);
    }

    private void goesAwayUnderItsGuest(String node) throws IOException {
        Path live = live(node);
        cluster.holdfast(ExitCode.OK, "guest", "set", cluster.database(), "maxDataLoss=0s");

        Path away = Files.move(live, live.resolveSibling("x"));
        Files.writeString(away.resolve("late"), "never replicated");
        await("the running guest's volume is found missing", guest -> guest.isDamagedOn(node));
        cluster.guestProcesses(node).forEach(process -> cluster.signal(process, "KILL"));
        await(
                "it waits for a person",
                guest -> guest.runners().isEmpty()
                        && guest.waiting() != null
                        && guest.waiting().reason().contains("accept the loss"));
        assertThat(cluster.holdfast("status").text()).contains(live.toString());

        cluster.holdfast(ExitCode.OK, "guest", "accept-loss", cluster.database());
        cluster.awaitAnsweringElsewhere(node);
        assertThat(cluster.holdfast(ExitCode.OK, "events", "--guest", cluster.database()))
                .contains(live.toString());
        await("the log gives that volume up", guest -> !guest.liveCopies().contains(node));
        Files.move(away, live);
    }

    private void comesUpEmpty(String node) throws IOException {
        Path live = live(node);
        cluster.holdfast(ExitCode.OK, "guest", "set", cluster.database(), "maxDataLoss=1h");
        cluster.awaitReplicated();
        // A last copy that meets the folder half emptied takes that for a person's change.
        stopWithLastCopy();
        FileTree.children(live).forEach(FileTree::discard);

        cluster.holdfast("guest", "start", cluster.database());

        cluster.awaitAnsweringElsewhere(node);
        assertThat(live(cluster.owner()).resolve("marker")).hasContent("replicated");
        assertThat(cluster.holdfast(ExitCode.OK, "events", "--guest", cluster.database()))
                .contains(live + " is empty, but its newest snapshot has files");
    }

    private Path live(String node) throws IOException {
        return cluster.machines().data().toRealPath().resolve(node + "/volumes/" + cluster.database() + "/live");
    }

    private void await(String what, Predicate<GuestState> condition) {
        cluster.await(what, SOON, () -> cluster.guest().filter(condition).isPresent());
    }
}
