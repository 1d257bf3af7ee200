package dev.holdfast.operations.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Seen;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorTest {

    private static final Codecs OLDER = older();
    private static final Seen SEEN = new Seen(
            "cluster-1",
            new Seen.Node(new Incarnation(3, 1), Duration.ofNanos(1_234_567_891)),
            new Seen.Guest(4, "a", "4-2-abc", Duration.ofNanos(987_654_321)));

    private static Codecs older() {
        SchemaCatalogue catalogue = SchemaCatalogue.load();
        SchemaIds ids = SchemaIds.awaited(catalogue);
        ids.learn(RegisteredSchemas.ofFirstRelease(catalogue));
        return new Codecs(ids);
    }

    private static OperatorCommand command(OperatorCommand.Request request, Seen seen) {
        return new OperatorCommand("1", "nightshift", "why", Instant.EPOCH, request, seen);
    }

    @Test
    void whatWasSeenIsSentWithTheSchemasOfThisRelease() {
        OperatorCommand command = command(new OperatorCommand.ConfirmOff("a"), SEEN);
        assertThat(Operator.asCarried(command, Codecs.derivingIds())).isEqualTo(command);
    }

    @Test
    void olderSchemasTakeAHarmlessCommandWithoutWhatWasSeen() {
        OperatorCommand.Request start = new OperatorCommand.RequestStart("db");
        assertThat(Operator.asCarried(command(start, SEEN), OLDER)).isEqualTo(command(start, null));
    }

    @Test
    void settingsAreNotWrittenWithoutWhatOlderSchemasCannotCarry() {
        ClusterSettings plain = new ClusterSettings(
                1, "cluster", "topic", List.of("a", "b", "c"), Timing.FAST, Duration.ZERO, 3, "", "");
        Operator.requireCarried(plain, OLDER);

        for (ClusterSettings next : List.of(
                plain.nextWithFencing(new FencingSettings(null, Duration.ZERO, null, Map.of()), "", ""),
                plain.withGap(new MeasuredGap(5, Duration.ofSeconds(3))))) {
            Operator.requireCarried(next, Codecs.derivingIds());
            assertThatThrownBy(() -> Operator.requireCarried(next, OLDER))
                    .hasMessageContaining("holdfast schemas register");
        }
    }

    @Test
    void olderSchemasTakeNoFencingNoLossAndNoNewCommand() {
        for (OperatorCommand.Request request : List.of(
                new OperatorCommand.ConfirmOff("a"),
                new OperatorCommand.AcceptLoss("db"),
                new OperatorCommand.TestAlert(null))) {
            assertThatThrownBy(() -> Operator.asCarried(command(request, SEEN), OLDER))
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining("holdfast schemas register");
        }
    }
}
