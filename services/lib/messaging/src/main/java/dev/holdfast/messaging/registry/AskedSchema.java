package dev.holdfast.messaging.registry;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.schemas.PublishedSchema;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;

/** The schema whose version and id a client looks up. */
record AskedSchema(Schema schema) {

    /** The largest schema has a quarter of these tokens. */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(100)
                    .maxTokenCount(50_000)
                    .build())
            .build());

    private static final int LONGEST_REQUEST = 1 << 20;

    /** Empty if the request holds no Avro schema. One at a time, because anybody may ask. */
    static synchronized Optional<AskedSchema> in(String request) {
        if (request.length() > LONGEST_REQUEST) {
            return Optional.empty();
        }
        try {
            String text = JSON.readTree(request).path("schema").asText();
            // Avro's own parser has no limits.
            JSON.readTree(text);
            return Optional.of(new AskedSchema(new Schema.Parser().parse(text)));
        } catch (JacksonException | RuntimeException invalid) {
            return Optional.empty();
        }
    }

    /** Avro's equality ignores documentation, in which alone two versions may differ: the same text goes first. */
    Optional<PublishedSchema> among(List<PublishedSchema> versions) {
        List<PublishedSchema> equal = versions.reversed().stream()
                .filter(version -> version.schema().equals(schema))
                .toList();
        return equal.stream()
                .filter(version -> version.schema().toString().equals(schema.toString()))
                .findFirst()
                .or(() -> equal.stream().findFirst());
    }
}
