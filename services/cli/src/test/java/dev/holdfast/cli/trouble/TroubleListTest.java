package dev.holdfast.cli.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.trouble.Claims;
import dev.holdfast.operations.trouble.SubjectName;
import dev.holdfast.view.output.OutputFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TroubleListTest {

    private static final Attention ATTENTION = Attention.NONE
            .withClaims(List.of(claim(Subject.guest("a")), claim(Subject.node("a"))))
            .withTroubles(List.of(
                    lost("a").opened("Node a is fenced"), lost("b"), lost("c").opened("Node c is silent")));

    @Test
    void openTroublesStandFirstWithTheirClaimsAndOtherClaimsAfterThem() {
        assertThat(TroubleList.LISTING.lines(OutputFormat.TSV, Claims.lines(ATTENTION)))
                .containsExactly(
                        "SUBJECT\tWHO\tSINCE\tWHY\tTROUBLE",
                        "node/a\tnightshift\t1970-01-01T00:00:01Z\tat the rack\tNode a is fenced",
                        "node/c\t-\t-\t-\tNode c is silent",
                        "guest/a\tnightshift\t1970-01-01T00:00:01Z\tat the rack\t-");
        assertThat(TroubleList.LISTING
                        .lines(OutputFormat.JSON, Claims.lines(ATTENTION))
                        .get(1))
                .contains("\"subject\":\"node/c\"", "\"trouble\":\"Node c is silent\"");
    }

    @Test
    void aSubjectIsFoundByItsNameOrAsItIsListed() {
        ClusterState state = ClusterState.EMPTY.with(
                new ClusterSettings(
                        1, "cluster-1", "log-1", List.of("a", "b", "c"), Timing.FAST, Duration.ZERO, 3, "who", "why"),
                Map.of());

        assertThat(SubjectName.find(state, "A")).isEqualTo(Subject.node("a"));
        assertThat(SubjectName.find(state, "node/b")).isEqualTo(Subject.node("b"));
        assertThat(SubjectName.find(state, "cluster")).isEqualTo(Subject.CLUSTER);
        assertThatThrownBy(() -> SubjectName.find(state, "guest/a"))
                .hasMessageContaining("no node or guest is named 'guest/a'");
    }

    private static Trouble lost(String node) {
        return Trouble.watched(new TroubleId(TroubleId.Kind.NODE, node), Duration.ZERO);
    }

    private static Claim claim(Subject subject) {
        return new Claim(
                subject,
                "nightshift (proven; says root@a)",
                "at the rack",
                Instant.ofEpochMilli(1_500),
                Duration.ZERO,
                null);
    }
}
