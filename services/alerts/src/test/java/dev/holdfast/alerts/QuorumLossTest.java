package dev.holdfast.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.AlertMessage.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a voter reports by itself. Each word of a story is a condition and its seconds; the limit is 120 s. */
class QuorumLossTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration STEP = Duration.ofSeconds(5);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            all is well                    | well:3600                           | ''
            a failover of the log          | lost:115 well:3600                  | ''
            lost for good                  | lost:3600                           | TROUBLE@120
            lost and back                  | lost:200 well:3600                  | TROUBLE@120 OVER@800
            short losses do not add up     | lost:100 well:30 lost:100 well:30   | ''
            a moment of quorum is none     | lost:100 well:25 lost:100           | TROUBLE@145
            flapping is one trouble        | lost:200 well:595 lost:200 well:600 | TROUBLE@120 OVER@1595
            a second trouble               | lost:120 well:600 lost:120          | TROUBLE@120 OVER@720 TROUBLE@840
            silenced                       | silenced:3600 well:3600             | ''
            still lost after the silence   | silenced:600 lost:60                | TROUBLE@605
            a planned stop and slow start  | well:60 stop:0 lost:595 well:60     | ''
            the start after it fails       | well:60 stop:0 lost:3600            | TROUBLE@660
            the usual limit is back        | stop:0 lost:60 well:30 lost:120     | TROUBLE@210
            a stop repeats nothing         | lost:120 stop:0 lost:3600           | TROUBLE@120
            no receiver is reached at once | unreachable:300 lost:60             | TROUBLE@305
            nor before it is over          | unreachable:300 well:600            | OVER@900
            """)
    void aVoterReportsOnceAndOnceWhenItIsOver(String name, String story, String expected) {
        QuorumLoss loss = QuorumLoss.NONE;
        Instant now = Instant.EPOCH;
        List<String> sent = new ArrayList<>();
        for (String word : story.split(" ")) {
            String condition = word.split(":")[0];
            boolean silenced = condition.equals("silenced");
            loss = condition.equals("stop") ? loss.stopped() : loss;
            Instant end = now.plusSeconds(Long.parseLong(word.split(":")[1]));
            while (now.isBefore(end)) {
                now = now.plus(STEP);
                loss = condition.equals("well")
                        ? loss.withQuorum(STEP)
                        : loss.withoutQuorum(STEP, now, LIMIT, silenced);
                Optional<Kind> due = loss.due(LIMIT, silenced);
                if (due.isPresent() && !condition.equals("unreachable")) {
                    sent.add(due.get() + "@" + now.getEpochSecond());
                    loss = loss.sent(due.get());
                }
            }
        }

        assertThat(String.join(" ", sent)).isEqualTo(expected);
    }
}
