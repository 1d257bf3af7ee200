package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A command that waits for a move sees it through. */
@NullMarked
@Tag("release")
class FollowedMoveIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Longer than a client waits for one answer. */
    private static final Duration STALL = Duration.ofSeconds(15);

    /** Its arguments are the file that says that it is asked to stop, and the file that lets it. */
    private static final String GUEST = """
            name: slow
            command: [sh, -c, 'trap "touch %s; until [ -e %s ]; do sleep 1; done; exit" TERM; sleep 3600 & wait']
            port: 7778
            probe: {kind: command, command: ["true"]}
            stopGrace: 2m
            """;

    @Test
    void aStallOfTheLogDoesNotEndTheWait() throws Exception {
        try (TestCluster cluster = TestCluster.withoutGuests("slow", Blueprint.of(3, "default"))) {
            cluster.keepFromOthers();
            Path stopping = cluster.folder().resolve("stopping");
            Path released = cluster.folder().resolve("released");
            Path file = Files.writeString(cluster.folder().resolve("slow.yaml"), GUEST.formatted(stopping, released));
            cluster.holdfast(ExitCode.OK, "guest", "add", file.toString());
            String from = cluster.owner();
            cluster.awaitReplicated();
            FutureTask<String> move =
                    new FutureTask<>(() -> cluster.holdfast(ExitCode.OK, "guest", "switchover", "slow", "--wait"));
            Thread.ofPlatform().daemon().start(move);
            cluster.await("the guest is asked to stop", PATIENCE, () -> Files.exists(stopping));
            // So the command has its answer, and follows the move.
            cluster.awaitCalmNodes();

            signalAllServices(cluster, "STOP");
            Waiting.pause(STALL);
            signalAllServices(cluster, "CONT");
            Files.createFile(released);

            assertThat(move.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .contains("Waiting for the log to answer", "runs on ")
                    .doesNotContain("runs on " + from);
        }
    }

    private static void signalAllServices(TestCluster cluster, String signal) {
        AdminHosts.NODES.forEach(node -> cluster.machines().signalServices(node, signal));
    }
}
