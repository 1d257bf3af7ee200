package dev.holdfast.encoding.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.Position;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Unreadable;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SchemaGateTest {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();
    private static final Codecs NEWEST = new Codecs(SchemaIds.derived(CATALOGUE));
    private static final Codecs OLDER =
            new Codecs(SchemaIds.given(CATALOGUE, RegisteredSchemas.ofFirstRelease(CATALOGUE)));

    @Test
    void alertsAreNotTurnedOnBeforeTheirSchemasAreInForceAlsoInALaterReplay() {
        Consumed journalled = new SchemaGate(OLDER).pass(record(new OperatorCommand.EnableAlerts(null)));

        assertThat(new InputReader(NEWEST).read(journalled).input().body()).isInstanceOf(Unreadable.class);
    }

    @Test
    void whatCanBeAnsweredPasses() {
        Consumed alerts = record(new OperatorCommand.EnableAlerts(null));
        Consumed stop = record(new OperatorCommand.RequestStop("db"));

        assertThat(new SchemaGate(NEWEST).pass(alerts)).isSameAs(alerts);
        assertThat(new SchemaGate(OLDER).pass(stop)).isSameAs(stop);
    }

    private static Consumed record(OperatorCommand.Request request) {
        byte[] value = NEWEST.of(TopicCatalogue.OPERATOR_COMMANDS)
                .encode(new OperatorCommand("id", "who", "why", Instant.EPOCH, request));
        return new Consumed(
                new Position(TopicCatalogue.OPERATOR_COMMANDS.name(), 3),
                Instant.EPOCH,
                request.target().getBytes(StandardCharsets.UTF_8),
                value,
                Map.of());
    }
}
