package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A volume goes away, or comes up empty, while its node lives. */
@Order(40)
@Tag("long")
class DamagedVolumeIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String NAME = "damaged";

    private TestCluster cluster;

    @Test
    void theGuestGoesOnFromAReplicaAndWhatComesBackIsABranch() throws IOException {
        try (TestCluster started = TestCluster.withDatabase(NAME, Duration.ofSeconds(2))) {
            cluster = started;
            String first = cluster.owner();
            Files.writeString(live(first).resolve("marker"), "replicated");
            cluster.holdfast(ExitCode.OK, "replicate", "now", NAME);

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

    private void goesAwayUnderItsGuest(String node) throws IOException {
        Path live = live(node);
        cluster.holdfast(ExitCode.OK, "guest", "set", NAME, "maxDataLoss=0s");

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

        cluster.holdfast(ExitCode.OK, "guest", "accept-loss", NAME);
        cluster.awaitAnsweringElsewhere(node);
        assertThat(cluster.holdfast(ExitCode.OK, "events", "--guest", NAME)).contains(live.toString());
        await("the log gives that volume up", guest -> !guest.liveCopies().contains(node));
        Files.move(away, live);
    }

    private void comesUpEmpty(String node) throws IOException {
        Path live = live(node);
        cluster.holdfast(ExitCode.OK, "guest", "set", NAME, "maxDataLoss=1h");
        cluster.awaitReplicated();
        cluster.holdfast(ExitCode.OK, "guest", "stop", NAME);
        // A last copy that meets the folder half emptied takes that for a person's change.
        await(
                "its last copy is on another node",
                guest ->
                        guest.runners().isEmpty() && guest.holdersOfNewestData().size() > 1);
        FileTree.children(live).forEach(FileTree::discard);

        cluster.holdfast("guest", "start", NAME);

        cluster.awaitAnsweringElsewhere(node);
        assertThat(live(cluster.owner()).resolve("marker")).hasContent("replicated");
        assertThat(cluster.holdfast(ExitCode.OK, "events", "--guest", NAME))
                .contains(live + " is empty, but its newest snapshot has files");
    }

    private Path live(String node) throws IOException {
        return cluster.machines().data().toRealPath().resolve(node + "/volumes/" + NAME + "/live");
    }

    private void await(String what, Predicate<GuestState> condition) {
        cluster.await(what, SOON, () -> cluster.guest().filter(condition).isPresent());
    }
}
