package dev.holdfast.schemas;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.avro.Schema;

/**
 * docs/asyncapi.yaml: a cluster's topics for whoever comes from outside, in AsyncAPI 3. What a client needs is in this one
 * file: each topic is a channel, each record that it carries a message, and each value's whole Avro schema a component.
 */
final class AsyncApiDocument {

    /** Ports of a node; this module has no other use for them. */
    private static final int BROKER_PORT = 19092;
    private static final int HTTP_PORT = 19095;

    private static final int PASSWORD_PORT = 19096;
    private static final int DEEPEST_INDENT = 3;
    private static final String BINDINGS = "0.5.0";
    private static final String AVRO = "application/vnd.apache.avro;version=1.9.0";
    private static final String CLOUD_EVENT = "CloudEventHeaders";
    private static final String REMOVAL = "Removal";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final SchemaCatalogue catalogue;
    private final String version;

    /**
     * @param version of Holdfast
     */
    AsyncApiDocument(SchemaCatalogue catalogue, String version) {
        this.catalogue = catalogue;
        this.version = version;
    }

    /** JSON, which is YAML too. Each message and schema has one line: indented all the way, the document would have 20,000. */
    String yaml() {
        return lines(JSON.valueToTree(document()), "") + "\n";
    }

    private static String lines(JsonNode value, String indent) {
        if (!value.isObject() || indent.length() == DEEPEST_INDENT) {
            return value.toString();
        }
        String inner = indent + " ";
        return value.properties().stream()
                .map(field -> inner + TextNode.valueOf(field.getKey()) + ": " + lines(field.getValue(), inner))
                .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
    }

    private Map<String, Object> document() {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("asyncapi", "3.0.0");
        document.put("info", map(
                "title", "Holdfast",
                "version", version,
                "description", "The topics of a Holdfast cluster. Operations are named as seen from the cluster: it receives what "
                        + "operators write, and sends the rest. A value is 0x00, the id of its schema in four bytes "
                        + "(big-endian), and Avro. Every topic has one partition. The topics in JSON, cluster.feed and "
                        + "requests.NAME, are described in the manual's page programs.md."));
        document.put("defaultContentType", "application/avro");
        document.put("servers", map(
                "cluster", server(BROKER_PORT, "without access control", null),
                "byCertificate", server(BROKER_PORT, "with access control, for programs", "certificate"),
                "byPassword", server(PASSWORD_PORT, "with access control, for people", "password")));
        Map<String, Object> channels = new LinkedHashMap<>();
        Map<String, Object> operations = new LinkedHashMap<>();
        Map<String, Object> messages = new LinkedHashMap<>();
        Map<String, Object> schemas = new LinkedHashMap<>();
        schemas.put(CLOUD_EVENT, cloudEventHeaders());
        for (Topic topic : TopicCatalogue.ALL) {
            channels.put(topic.name(), channel(topic));
            operations.put(operationId(topic), operation(topic));
            messages(topic).forEach((name, message) -> messages.put(topic + "." + name, message));
            schemas.put(topic.subject(), schema(topic));
        }
        document.put("channels", channels);
        document.put("operations", operations);
        document.put("components", map("messages", messages, "schemas", schemas, "securitySchemes", map(
                "certificate", map("type", "X509", "description", "TLS with a certificate of the cluster's authority."),
                "password", map("type", "scramSha512", "description", "SASL_SSL with a person's name and password."))));
        return document;
    }

    /** @param scheme null if the port asks for no login */
    private static Map<String, Object> server(int port, String cluster, String scheme) {
        return map(
                "host", "{node}.holdfast:" + port,
                "protocol", scheme == null ? "kafka" : "kafka-secure",
                "security", scheme == null ? List.of() : List.of(ref("components", "securitySchemes", scheme)),
                "description", "The broker of a node, in a cluster " + cluster + ". A client must know the nodes by these names, for "
                        + "example from its /etc/hosts. Each node serves the schemas at its port " + HTTP_PORT + ".",
                "variables", Map.of("node", map("default", "a", "description", "Name of a voter of the cluster.")),
                "bindings", kafka(
                        "schemaRegistryUrl", "http://a.holdfast:" + HTTP_PORT,
                        "schemaRegistryVendor", "confluent"));
    }

    private Map<String, Object> channel(Topic topic) {
        Map<String, Object> messages = new LinkedHashMap<>();
        messages(topic).keySet().forEach(name ->
                messages.put(name, ref("components", "messages", topic + "." + name)));
        return map(
                "address", topic.name(),
                "title", ValueSchema.nameFor(topic),
                "summary", topic.purpose(),
                "description", "Written by: " + topic.writtenBy() + ". Kept: " + TopicTables.kept(topic) + ".",
                "messages", messages,
                "bindings", kafka(
                        "topic", topic.name(),
                        "partitions", Topic.PARTITIONS,
                        "replicas", (int) Topic.REPLICAS,
                        "topicConfiguration", configuration(topic)));
    }

    /** Those of the topic's settings that the binding has a name for. */
    private static Map<String, Object> configuration(Topic topic) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("cleanup.policy", List.of(topic.settings().get("cleanup.policy")));
        for (String number : List.of("retention.ms", "delete.retention.ms", "max.message.bytes")) {
            if (topic.settings().containsKey(number)) {
                settings.put(number, Long.parseLong(topic.settings().get(number)));
            }
        }
        return settings;
    }

    private Map<String, Object> operation(Topic topic) {
        Map<String, Object> operation = map(
                "action", isFromOutside(topic) ? "receive" : "send",
                "channel", ref("channels", topic.name()),
                "summary", topic.purpose(),
                "messages", messages(topic).keySet().stream()
                        .map(name -> ref("channels", topic.name(), "messages", name))
                        .toList());
        if (isFromOutside(topic)) {
            operation.put("reply", map(
                    "channel", ref("channels", TopicCatalogue.CLUSTER_EVENTS.name()),
                    "messages", List.of(ref("channels", TopicCatalogue.CLUSTER_EVENTS.name(), "messages", "Decision"))));
        }
        return operation;
    }

    private static boolean isFromOutside(Topic topic) {
        return topic.writtenBy().startsWith("operators");
    }

    /** {@code receiveGuestSpecs} for {@code guest.specs}. */
    private static String operationId(Topic topic) {
        return (isFromOutside(topic) ? "receive" : "send") + ValueSchema.nameFor(topic).replaceFirst("Value$", "");
    }

    /** By name, in the order of the value schema's union. */
    private Map<String, Map<String, Object>> messages(Topic topic) {
        Map<String, Map<String, Object>> messages = new LinkedHashMap<>();
        for (Schema record : catalogue.current(topic).getField(ValueSchema.BODY).schema().getTypes()) {
            messages.put(record.getName(), message(topic, record));
        }
        if (topic.tombstones()) {
            messages.put(REMOVAL, map(
                    "name", REMOVAL,
                    "title", REMOVAL,
                    "summary", "A record without a value: what its key names is removed. It has no headers.",
                    "payload", map("type", "null"),
                    "bindings", messageBindings(topic)));
        }
        return messages;
    }

    private static Map<String, Object> message(Topic topic, Schema record) {
        Map<String, Object> type = map("const", "dev.holdfast." + record.getName());
        return map(
                "name", record.getName(),
                "title", record.getName(),
                "summary", record.getDoc(),
                "headers", map("allOf", List.of(
                        ref("components", "schemas", CLOUD_EVENT),
                        map("type", "object", "properties", map("ce_type", type)))),
                "payload", ref("components", "schemas", topic.subject()),
                "bindings", messageBindings(topic));
    }

    private static Map<String, Object> messageBindings(Topic topic) {
        List<Object> binding = new ArrayList<>();
        if (!topic.key().isEmpty()) {
            binding.addAll(List.of("key", map("type", "string", "description", "UTF-8: " + topic.key() + ".")));
        }
        binding.addAll(List.of(
                "schemaIdLocation", "payload",
                "schemaIdPayloadEncoding", "confluent",
                "schemaLookupStrategy", "TopicNameStrategy"));
        return kafka(binding.toArray());
    }

    private static Map<String, Object> cloudEventHeaders() {
        return map(
                "type", "object",
                "description", "CloudEvents 1.0 in Kafka's binary mode. Nothing in Holdfast decides by them.",
                "required", List.of("ce_specversion", "ce_id", "ce_type", "ce_source", "ce_time", "content-type"),
                "properties", map(
                        "ce_specversion", map("type", "string", "const", "1.0"),
                        "ce_id", text("Unique together with the source."),
                        "ce_type", text("dev.holdfast. and the name of the record in the body."),
                        "ce_decisiontype", text("Only of a Decision: dev.holdfast. and the name of its event."),
                        "ce_source", text("Who wrote it: /holdfast/CLUSTER/NODE/SERVICE for Holdfast's own writers."),
                        "ce_time", map("type", "string", "format", "date-time", "description", "The writer's wall clock."),
                        "ce_subject", text("The record's key, if it has one."),
                        "content-type", map("type", "string", "const", "application/avro")));
    }

    private Map<String, Object> schema(Topic topic) {
        PublishedSchema published = catalogue.published(topic);
        return map(
                "schemaFormat", AVRO,
                "x-subject", published.subject(),
                "x-version", published.version(),
                "x-derived-id", published.id(),
                "schema", asData(published.schema()));
    }

    private static Object asData(Schema schema) {
        try {
            return JSON.readValue(schema.toString(), Object.class);
        } catch (JsonProcessingException e) {
            throw new AssertionError("Avro writes JSON", e);
        }
    }

    private static Map<String, Object> text(String description) {
        return map("type", "string", "description", description);
    }

    private static Map<String, Object> kafka(Object... namesAndValues) {
        Map<String, Object> binding = map(namesAndValues);
        binding.put("bindingVersion", BINDINGS);
        return map("kafka", binding);
    }

    private static Map<String, Object> ref(String... path) {
        return map("$ref", "#/" + String.join("/", path));
    }

    /** Names and values in turn, in this order. */
    private static Map<String, Object> map(Object... namesAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }
}
