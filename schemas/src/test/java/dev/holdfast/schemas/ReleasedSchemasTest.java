package dev.holdfast.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.SchemaCompatibilityType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Whatever any release wrote, this one reads; and while a cluster is upgraded, this one can write as the release before did.
 */
class ReleasedSchemasTest {

    private static final Path FROZEN = Path.of("src/main/frozen");

    /** The index of the frozen schemas as the last release has it. */
    private static final Path RELEASED = Path.of("released.txt");

    private final SchemaCatalogue catalogue = SchemaCatalogue.load();

    @Test
    void everyTopicHasAReleasedSchema() {
        assertThat(catalogue.subjects()).allSatisfy(subject ->
                assertThat(catalogue.versions(subject).getFirst().released()).as(subject).isTrue());
    }

    @Test
    void aReleasedSchemaIsNeverChanged() {
        assertThat(catalogue.subjects().stream().flatMap(FrozenSchemas::entries)).isNotEmpty().allSatisfy(entry ->
                assertThat(SchemaId.of(FrozenSchemas.read(entry))).isEqualTo(entry.id()));
    }

    @Test
    void everySchemaOfTheLastReleaseIsStillThere() throws IOException {
        assertThat(Files.readAllLines(FROZEN.resolve(FrozenSchemas.INDEX))).containsAll(Files.readAllLines(RELEASED));
    }

    @Test
    void everyVersionReadsWhatAllEarlierOnesWrote() {
        for (String subject : catalogue.subjects()) {
            List<PublishedSchema> versions = catalogue.versions(subject);
            for (PublishedSchema writer : versions) {
                versions.subList(writer.version(), versions.size()).forEach(reader -> assertThat(
                                problems(reader.schema(), writer.schema()))
                        .as("%s version %d reading version %d; if version %d was in no release yet, replace it with "
                                + "schemas/freeze", subject, reader.version(), writer.version(),
                                writer.version())
                        .isEmpty());
            }
        }
    }

    @Test
    void whatThisReleaseSaysCanBeWrittenWithTheSchemaOfTheOneBefore() {
        for (String subject : catalogue.subjects()) {
            List<PublishedSchema> versions = catalogue.versions(subject);
            for (int i = 1; i < versions.size(); i++) {
                assertThat(lacking(versions.get(i).schema(), versions.get(i - 1).schema()))
                        .as("%s version %d written as version %d", subject, i + 1, i)
                        .isEmpty();
            }
        }
    }

    @Test
    void aFieldThatIsGoneOrOfAnotherTypeIsFoundAndANewOneIsNoProblem() {
        Schema one = sample(", {\"name\": \"b\", \"type\": \"string\"}");
        assertThat(lacking(sample(""), one)).containsExactly("Sample.b is gone");
        assertThat(lacking(sample(", {\"name\": \"b\", \"type\": \"long\"}"), one))
                .containsExactly("Sample.b is long, was string");
        assertThat(lacking(one, sample(""))).isEmpty();
    }

    @Test
    void aNewFieldWithoutADefaultIsFound() {
        Schema one = sample("");
        assertThat(problems(sample(", {\"name\": \"b\", \"type\": \"string\"}"), one)).isNotEmpty();
        assertThat(problems(sample(", {\"name\": \"b\", \"type\": \"string\", \"default\": \"\"}"), one)).isEmpty();
    }

    @Test
    void aNewKindOfMessageIsNoProblemAndARemovedOneIs() {
        Schema one = sample(", {\"name\": \"body\", \"type\": [%s]}".formatted(empty("A")));
        Schema two = sample(", {\"name\": \"body\", \"type\": [%s, %s]}".formatted(empty("A"), empty("B")));
        assertThat(problems(two, one)).isEmpty();
        assertThat(problems(one, two)).isNotEmpty();
    }

    /** Run by schemas/freeze. Keeps the versions of the last release, and makes each schema that differs the next version. */
    @Test
    @EnabledIfSystemProperty(named = "freeze", matches = "new|anew")
    void freeze() throws IOException {
        List<String> released = Files.readAllLines(RELEASED);
        List<String> index = new ArrayList<>();
        for (Topic topic : TopicCatalogue.ALL) {
            List<PublishedSchema> kept = new ArrayList<>(catalogue.versions(topic.subject()));
            kept.removeIf(schema -> !released.contains(line(topic, schema.version(), schema.id())));
            Files.deleteIfExists(FROZEN.resolve(FrozenSchemas.path(topic.subject(), kept.size() + 1)));
            kept.forEach(schema -> index.add(line(topic, schema.version(), schema.id())));
            Schema now = catalogue.current(topic);
            if (kept.isEmpty() || kept.getLast().id() != SchemaId.of(now)) {
                index.add(line(topic, kept.size() + 1, SchemaId.of(now)));
                write(FrozenSchemas.path(topic.subject(), kept.size() + 1), now.toString());
            }
        }
        write(FrozenSchemas.INDEX, String.join("\n", index));
    }

    private static String line(Topic topic, int version, int id) {
        return topic.subject() + " " + version + " " + id;
    }

    private static void write(String path, String text) throws IOException {
        Files.createDirectories(FROZEN.resolve(path).getParent());
        Files.writeString(FROZEN.resolve(path), text + "\n");
    }

    private static String empty(String name) {
        return "{\"type\": \"record\", \"name\": \"" + name + "\", \"fields\": []}";
    }

    private static Schema sample(String more) {
        return new Schema.Parser().parse("{\"type\": \"record\", \"name\": \"Sample\", \"fields\": "
                + "[{\"name\": \"a\", \"type\": \"string\"}" + more + "]}");
    }

    /** What an older schema needs and a newer one does not say. New fields, kinds and symbols are no matter of it. */
    private static List<String> lacking(Schema newer, Schema older) {
        Map<String, Schema> known = records(newer);
        List<String> found = new ArrayList<>();
        records(older).forEach((name, record) -> {
            for (Schema.Field field : known.containsKey(name) ? record.getFields() : List.<Schema.Field>of()) {
                Schema.Field now = known.get(name).getField(field.name());
                String was = record.getName() + "." + field.name();
                if (now == null && !field.hasDefaultValue()) {
                    found.add(was + " is gone");
                } else if (now != null && !shape(now.schema()).equals(shape(field.schema()))) {
                    found.add(was + " is " + shape(now.schema()) + ", was " + shape(field.schema()));
                }
            }
        });
        return found;
    }

    private static Map<String, Schema> records(Schema schema) {
        Map<String, Schema> records = new TreeMap<>();
        collect(schema, records);
        return records;
    }

    private static void collect(Schema schema, Map<String, Schema> records) {
        switch (schema.getType()) {
            case UNION -> schema.getTypes().forEach(branch -> collect(branch, records));
            case ARRAY -> collect(schema.getElementType(), records);
            case MAP -> collect(schema.getValueType(), records);
            case RECORD -> {
                if (records.put(schema.getFullName(), schema) == null) {
                    schema.getFields().forEach(field -> collect(field.schema(), records));
                }
            }
            default -> { }
        }
    }

    /** A type without what may be added to it: branches of records to a union, fields, symbols. */
    private static String shape(Schema schema) {
        return switch (schema.getType()) {
            case UNION -> schema.isNullable() ? "nullable" : "union";
            case ARRAY -> "array of " + shape(schema.getElementType());
            case MAP -> "map of " + shape(schema.getValueType());
            default -> schema.getName();
        };
    }

    private static List<String> problems(Schema reader, Schema writer) {
        SchemaCompatibility.SchemaPairCompatibility pair =
                SchemaCompatibility.checkReaderWriterCompatibility(reader, writer);
        return pair.getType() == SchemaCompatibilityType.COMPATIBLE
                ? List.of()
                : pair.getResult().getIncompatibilities().stream()
                        .map(problem -> problem.getLocation() + " " + problem.getType() + " " + problem.getMessage())
                        .toList();
    }
}
