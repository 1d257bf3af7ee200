package dev.holdfast.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** What people and programs outside read of the contract is what the schemas and the catalogue of topics say. */
class ContractDocumentsTest {

    /** What makes both documents anew. */
    static final String RENEW = "mvn -pl schemas test -Dgenerate=docs";

    private static final Path TOPICS = Path.of("../docs/topics.md");
    private static final Path ASYNC_API = Path.of("../docs/asyncapi.yaml");
    private static final Pattern COMPONENT = Pattern.compile("[a-zA-Z0-9._-]+");
    private static final int ANY_SIZE = 64 * 1024 * 1024;

    private final SchemaCatalogue catalogue = SchemaCatalogue.load();
    private final AsyncApiDocument asyncApi =
            new AsyncApiDocument(catalogue, System.getProperty("holdfast.version").replace("-SNAPSHOT", ""));

    @Test
    @DisabledIfSystemProperty(named = "generate", matches = "docs")
    void theTablesOfTheTopicsAreCurrent() throws IOException {
        String page = Files.readString(TOPICS);
        assertThat(page.equals(new TopicTables(catalogue).in(page))).as("%s is current; renew it with: %s", TOPICS, RENEW).isTrue();
    }

    @Test
    @DisabledIfSystemProperty(named = "generate", matches = "docs")
    void theAsyncApiDocumentIsCurrent() throws IOException {
        boolean current = Files.exists(ASYNC_API) && Files.readString(ASYNC_API).equals(asyncApi.yaml());
        assertThat(current).as("%s is current; renew it with: %s", ASYNC_API, RENEW).isTrue();
    }

    /** Run with -Dgenerate=docs after a change of a schema or of the catalogue. */
    @Test
    @EnabledIfSystemProperty(named = "generate", matches = "docs")
    void generate() throws IOException {
        Files.writeString(TOPICS, new TopicTables(catalogue).in(Files.readString(TOPICS)));
        Files.writeString(ASYNC_API, asyncApi.yaml());
    }

    @Test
    void theAsyncApiDocumentHasWhatTheStandardRequires() {
        JsonNode document = parsed();
        assertThat(document.path("asyncapi").asText()).isEqualTo("3.0.0");
        assertThat(names(document)).isSubsetOf(Set.of(
                "asyncapi", "id", "info", "servers", "defaultContentType", "channels", "operations", "components"));
        assertThat(document.path("info").path("title").asText()).isNotBlank();
        assertThat(document.path("info").path("version").asText()).matches("\\d+\\.\\d+\\.\\d+");
        each(document.path("servers"), (name, server) -> {
            assertThat(server.path("host").asText()).as(name).isNotBlank();
            assertThat(server.path("protocol").asText()).as(name).isEqualTo(server.path("security").isEmpty() ? "kafka" : "kafka-secure");
            Pattern.compile("\\{(.*?)}").matcher(server.path("host").asText()).results().forEach(variable ->
                    assertThat(server.path("variables").has(variable.group(1))).as(variable.group()).isTrue());
        });
        each(document.path("operations"), (name, operation) -> {
            assertThat(operation.path("action").asText()).as(name).isIn("send", "receive");
            String channel = operation.path("channel").path("$ref").asText();
            assertThat(channel).as(name).startsWith("#/channels/");
            // An operation names messages by the channel that it uses, not by the components.
            assertThat(operation.path("messages")).isNotEmpty().allSatisfy(message ->
                    assertThat(message.path("$ref").asText()).as(name).startsWith(channel + "/messages/"));
        });
        each(document.path("components"), (kind, components) -> each(components, (name, component) ->
                assertThat(name).as("name in components.%s", kind).matches(COMPONENT)));
        each(document.path("components").path("messages"), (name, message) -> {
            assertThat(message.path("name").asText()).as(name).isNotBlank();
            assertThat(message.path("summary").asText()).as(name).isNotBlank();
            assertThat(message.path("payload")).as(name).isNotEmpty();
        });
    }

    @Test
    void everyReferenceInTheAsyncApiDocumentIsToSomething() {
        JsonNode document = parsed();
        List<JsonNode> references = document.findValues("$ref");
        assertThat(references).hasSizeGreaterThan(100).allSatisfy(reference -> {
            assertThat(reference.asText()).startsWith("#/");
            assertThat(document.at(reference.asText().substring(1)).isMissingNode()).as(reference.asText()).isFalse();
        });
    }

    @Test
    void everyTopicIsAChannelWithAMessageForEachRecordItCarries() {
        JsonNode document = parsed();
        assertThat(names(document.path("channels"))).containsExactlyElementsOf(
                TopicCatalogue.ALL.stream().map(Topic::name).toList());
        for (Topic topic : TopicCatalogue.ALL) {
            JsonNode channel = document.path("channels").path(topic.name());
            assertThat(channel.path("address").asText()).isEqualTo(topic.name());
            assertThat(names(channel.path("messages"))).containsAll(topic.carries());
            assertThat(channel.path("messages").has("Removal")).as("removals on %s", topic).isEqualTo(topic.tombstones());
        }
    }

    @Test
    void everySchemaInTheAsyncApiDocumentIsTheOneThatIsWritten() {
        JsonNode schemas = parsed().path("components").path("schemas");
        for (Topic topic : TopicCatalogue.ALL) {
            JsonNode schema = schemas.path(topic.subject());
            Schema avro = new Schema.Parser().parse(schema.path("schema").toString());
            assertThat(avro).as(topic.subject()).isEqualTo(catalogue.current(topic));
            assertThat(schema.path("x-derived-id").asInt()).isEqualTo(SchemaId.of(avro));
        }
    }

    @Test
    void aTableThatIsOutOfDateIsMadeAnewAndTheWordsAroundItStay() {
        String place = "<!-- generated: %s -->\nold\n<!-- end of what is generated -->\n";
        String older = "before\n" + place.formatted("topics") + "between\n" + place.formatted("records") + place.formatted("ids")
                + "after\n";
        String renewed = new TopicTables(catalogue).in(older);
        assertThat(renewed).startsWith("before\n").contains("\nbetween\n").endsWith("after\n").doesNotContain("old\n")
                .contains("| `node.heartbeats` |", "| Heartbeat | `node.heartbeats` |", "| `node.heartbeats-value` | 1 |");
        assertThat(new TopicTables(catalogue).in(renewed)).isEqualTo(renewed);
    }

    private JsonNode parsed() {
        LoadSettings settings = LoadSettings.builder().setCodePointLimit(ANY_SIZE).build();
        return new ObjectMapper().valueToTree(new Load(settings).loadFromString(asyncApi.yaml()));
    }

    private static void each(JsonNode object, BiConsumer<String, JsonNode> check) {
        Set<Map.Entry<String, JsonNode>> entries = object.properties();
        assertThat(entries).isNotEmpty();
        entries.forEach(entry -> check.accept(entry.getKey(), entry.getValue()));
    }

    private static List<String> names(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).toList();
    }
}
