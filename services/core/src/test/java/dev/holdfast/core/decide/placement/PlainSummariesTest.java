package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.reason.PlainReason;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Summaries are plain, and the sentences of older rules stay as they were released. */
class PlainSummariesTest {

    @Test
    void aFenceIsShownInPlainWordsAndStoredInTheReleasedOnes() {
        Cluster cluster = Cluster.ofThree();
        cluster.declare(Guests.db());
        cluster.orders.carryOutAll();
        cluster.replicated("db", "b", "c");
        cluster.crashUntilFenced("a");
        cluster.orders.carryOutAll();

        assertThat(cluster.last(NodeEvent.NodeFenced.class).summary())
                .matches("a/1\\.1 fenced: no heartbeat for [\\d.]+ s \\(limit [\\d.]+ s\\), confirmed by b and c");
        assertThat(cluster.last(GuestEvent.GuestRecovered.class).fence())
                .matches("a/1\\.1 fenced: silent since offset \\d+; b and c prove \\d+ ms, needed \\d+ ms");
    }

    @Test
    void aReportThatBecomesAProofKeepsItsReleasedWords() {
        Incarnation first = new Incarnation(1, 1);

        assertThat(proofOf(new GuestReport.StartFailed("db", 1, "a", first, Duration.ZERO, false, false, "why")))
                .isEqualTo("db did not start on a under epoch 1: why");
        assertThat(proofOf(stopped(true))).isEqualTo("db stopped on a under epoch 1: why");
        assertThat(proofOf(stopped(false))).isEqualTo("db ended by itself on a under epoch 1: why");
    }

    private static String proofOf(GuestReport report) {
        Cluster cluster = Cluster.withDbOnA();
        cluster.report(report);
        return cluster.last(GuestEvent.RunnerDischarged.class).proof();
    }

    private static GuestReport stopped(boolean asked) {
        return new GuestReport.GuestStopped("db", 1, "a", new Incarnation(1, 1), Duration.ZERO, asked, "why", null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            silent since offset 9; b and c prove 17299 ms, needed 17000 ms \
            | no heartbeat for 17.2 s (limit 17 s), confirmed by b and c
            it may still run on [a/1.1 epoch 3] | a copy may still be running on node a. It can start when that copy \
            stops or a is fenced. If a is powered off, run 'fence confirm a'
            it may still run on [a/1.1 epoch 3, b/2.1 epoch 4] \
            | a copy may still be running on a/1.1 epoch 3, b/2.1 epoch 4
            failure 0, next attempt after 500 ms of log time | next attempt in 500 ms
            failure 10, next attempt after 500 ms of log time | failure 10, next attempt in 500 ms
            a is 2.1 now | a restarted as incarnation 2.1
            it is wanted stopped | its requested state is stopped
            """)
    void aKnownReasonIsReworded(String stored, String plain) {
        assertThat(PlainReason.of(stored)).isEqualTo(plain);
    }

    @Test
    void aReasonThatOnlyContainsAKnownOneIsUnchanged() {
        String stored = "the script says 100%: it is wanted stopped";

        assertThat(PlainReason.of(stored)).isEqualTo(stored);
    }
}
