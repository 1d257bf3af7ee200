package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.NodeEvent.NodeJoined;
import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import dev.holdfast.core.event.RoleEvent.MoveRoles;
import dev.holdfast.core.event.RoleEvent.RolesMoveEnded;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.roles.RoleState;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.read.LastBeats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leading roles leave the nodes with guests by themselves, after ten minutes of calm. It costs no lease and moves no guest. */
@Tag("release")
class RoleMoveIT {

    private static final Duration STEP = Duration.ofMinutes(3);

    @Test
    @Timeout(25 * 60)
    void everyRoleGoesToTheVoterWithoutGuestsThoughKafkaWouldElectAnother() throws IOException {
        try (TestCluster cluster = TestCluster.ofItsOwn("roles", Blueprint.of(3, "fast"), machines -> {})) {
            String controller = new Leaders(cluster).awaitTogether();
            List<String> others = cluster.machines().config().voters().stream()
                    .filter(node -> !node.equals(controller))
                    .toList();
            String quiet = others.getLast();
            if (!cluster.owner().equals(controller)) {
                cluster.moveTo(controller);
            }
            addGuestOn(cluster, others.getFirst());
            int starts = cluster.events(StartGuest.class).size();
            int joins = cluster.events(NodeJoined.class).size();
            int lapses = cluster.events(NodeLapsed.class).size();

            try (TopicPauses log = new TopicPauses(cluster.access(), TopicCatalogue.NODE_HEARTBEATS);
                    TopicPauses journal = new TopicPauses(cluster.access(), TopicCatalogue.AUDIT_JOURNAL)) {
                cluster.await(
                        "a move is ordered",
                        RoleState.CALM.plus(STEP),
                        () -> !cluster.events(MoveRoles.class).isEmpty());
                report("before the move", log, journal);
                cluster.await(
                        "the controller has moved",
                        STEP,
                        () -> !cluster.events(RolesMoveEnded.class).isEmpty());
                report("controller and log leaders", log, journal);
                assertThat(rolesOf(cluster, quiet).controller())
                        .as("%s is the controller", quiet)
                        .isTrue();
                cluster.await(
                        quiet + " holds every role",
                        STEP,
                        () -> rolesOf(cluster, quiet).holdsAll());
                cluster.awaitCalm();
                report("decision maker", log, journal);
            }

            assertThat(cluster.events(RolesMoveEnded.class))
                    .hasSameSizeAs(cluster.events(MoveRoles.class))
                    .allMatch(RolesMoveEnded::moved);
            assertThat(cluster.events(NodeLapsed.class)).as("lapses").hasSize(lapses);
            assertThat(cluster.events(NodeJoined.class)).as("new incarnations").hasSize(joins);
            assertThat(cluster.events(StartGuest.class)).as("starts").hasSize(starts);
            assertThat(cluster.holdfast(ExitCode.OK, "status")).contains("controller, log leader, decision maker");
            cluster.proveSafety();
        }
    }

    private static void addGuestOn(TestCluster cluster, String node) throws IOException {
        Path file = Files.writeString(cluster.folder().resolve("idle.yaml"), """
                name: idle
                command: [sleep, infinity]
                port: 7777
                probe: {kind: command, command: ["true"]}
                nodes: {preferred: [%s]}
                """.formatted(node));
        cluster.holdfast(ExitCode.OK, "guest", "add", file.toString());
        cluster.await(
                "idle runs on " + node,
                STEP,
                () -> LastBeats.read(cluster.access())
                        .of(node)
                        .filter(last -> last.beat().running().containsKey("idle"))
                        .isPresent());
    }

    private static NodeRoles rolesOf(TestCluster cluster, String node) {
        return LastBeats.read(cluster.access())
                .of(node)
                .map(last -> last.beat().roles())
                .orElse(NodeRoles.NONE);
    }

    private static void report(String step, TopicPauses log, TopicPauses journal) {
        System.out.printf(
                "%s: longest pause of the log %d ms, of decisions %d ms%n",
                step, log.take().toMillis(), journal.take().toMillis());
    }
}
