package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The controller's node stalls at a random moment of a commit, and another controller is elected. */
class ControllerChangesIT {

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
    private static final int COMMIT_MILLIS = 120;

    @Test
    @Tag("release")
    @Timeout(10 * 60)
    void decisionsGoOnAfterEachChangeAndTheJournalStaysWhole() throws Exception {
        assertThat(pausesOfDecisions(10)).hasSizeGreaterThanOrEqualTo(10);
    }

    /** {@code -Dholdfast.changes=N} says how often. The limit holds on an idle host; docs/benchmarks.md has a busy one. */
    @Test
    @Tag("bench")
    @Timeout(30 * 60)
    void whileTheHeartbeatLogMovesDecisionsNeverPauseForMoreThanFiveSeconds() throws Exception {
        assertThat(pausesOfDecisions(Integer.getInteger("holdfast.changes", 50)))
                .allMatch(pause -> pause.compareTo(LONGEST_PAUSE) <= 0);
    }

    /** Fails if decisions do not go on after a change. */
    private static List<Duration> pausesOfDecisions(int wanted) throws Exception {
        Random random = new Random(42);
        List<Duration> pauses = new ArrayList<>();
        try (TestCluster cluster = TestCluster.withoutGuests("controller-changes");
                DecisionPauses decisions = new DecisionPauses(cluster.access());
                TopicPauses journal = new TopicPauses(cluster.access(), TopicCatalogue.AUDIT_JOURNAL)) {
            cluster.keepFromOthers();
            Leaders leaders = new Leaders(cluster);
            awaitDecisions(cluster, decisions);
            decisions.take();
            String controller = leaders.awaitController();
            for (int changes = 0; changes < wanted; ) {
                causeCommit(cluster);
                Thread.sleep(random.nextInt(COMMIT_MILLIS));
                leaders.stall(controller);
                awaitDecisions(cluster, decisions);
                leaders.awaitCopies(3);
                awaitDecisions(cluster, decisions);
                String before = controller;
                controller = leaders.awaitController();
                changes += controller.equals(before) ? 0 : 1;
                pauses.add(decisions.take());
                System.out.printf(
                        "change %d, %s to %s: no decision for %d ms, for %d ms of which the log moved%n",
                        changes,
                        before,
                        controller,
                        journal.take().toMillis(),
                        pauses.getLast().toMillis());
            }
            System.out.println("pauses in ms: "
                    + pauses.stream().sorted().map(Duration::toMillis).toList());
            cluster.proveSafety();
        }
        return pauses;
    }

    /** The answer to a command is committed at once. */
    private static void causeCommit(TestCluster cluster) {
        OperatorCommand command = new OperatorCommand(
                UUID.randomUUID().toString(),
                "tester",
                "test",
                Instant.now(),
                new OperatorCommand.RequestStart("none"));
        cluster.access()
                .producer()
                .send(cluster.access().encoder().record(TopicCatalogue.OPERATOR_COMMANDS, "none", command));
    }

    private static void awaitDecisions(TestCluster cluster, DecisionPauses decisions) {
        long before = decisions.entries();
        causeCommit(cluster);
        cluster.await("the journal grows", Duration.ofMinutes(2), () -> decisions.entries() > before);
    }
}
