package dev.holdfast.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The manual lists each type of decision, as the schemas have it. */
@NullMarked
class EventTypesTest {
    private static final Path PAGE = Path.of("../docs/event-types.md");
    private static final String HEAD = """
            <!-- Generated from schemas/src/main/avro by schemas/freeze. Do not edit. -->
            # Types of events

            Each decision has one of these types. With `dev.holdfast.` before it, that is the `type` on [the feed](programs.md#the-feed),
            and the header `ce_decisiontype` on `cluster.events`. A later release may add types, so ignore those that you do not know.

            | type | what was decided |
            |---|---|
            """;

    @Test
    void theListIsCurrent() throws IOException {
        Schema decision = SchemaCatalogue.load()
                .current(TopicCatalogue.CLUSTER_EVENTS)
                .getField(ValueSchema.BODY)
                .schema()
                .getTypes()
                .getFirst();
        String page = decision.getField("event").schema().getTypes().stream()
                .sorted(Comparator.comparing(Schema::getName))
                .map(event -> "| `" + event.getName() + "` | " + event.getDoc().replace("|", "\\|") + " |\n")
                .collect(Collectors.joining("", HEAD, ""));
        if ("docs".equals(System.getProperty("generate"))) {
            Files.writeString(PAGE, page);
        }

        assertThat(page).contains("| `NodeFenced` |");
        assertThat(PAGE).as("renew it with schemas/freeze").hasContent(page);
    }
}
