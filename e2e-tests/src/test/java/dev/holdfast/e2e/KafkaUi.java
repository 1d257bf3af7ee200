package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.messaging.GatewayTopics;
import dev.holdfast.messaging.security.AccessTopic;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.avro.AvroSchemaUtils;
import io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.SchemaMetadata;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads a cluster with access control as a Kafka UI does: a plain consumer that logs in as auditor, and Confluent's
 * client with a node as its registry. No class of ours takes part in the decoding.
 */
final class KafkaUi {

    private static final Duration READ_WITHIN = Duration.ofSeconds(60);
    private static final int HEADER_BYTES = 5;

    private final SchemaRegistryClient registry;
    private final KafkaConsumer<byte[], byte[]> consumer;

    private KafkaUi(SchemaRegistryClient registry, KafkaConsumer<byte[], byte[]> consumer) {
        this.registry = registry;
        this.consumer = consumer;
    }

    /** Fails unless each record of each topic can be shown as JSON, and each schema can be looked up. */
    static void showsEveryRecordOf(TestCluster cluster) throws IOException, RestClientException {
        ClusterConfig config = cluster.machines().config();
        ClusterSecrets secrets = new ClusterFolder(cluster.machines().data()).secrets();
        String password = Files.readString(secrets.passwordOf("auditor")).strip();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", config.brokersForUsers(),
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"auditor\" "
                                + "password=\"" + password + "\";",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", secrets.authority().toString(),
                "auto.offset.reset", "earliest");
        String node = "http://" + config.hostOf(cluster.owner()) + ":" + Ports.HTTP;
        try (SchemaRegistryClient registry = new CachedSchemaRegistryClient(node, 100);
                var consumer =
                        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            KafkaUi ui = new KafkaUi(registry, consumer);
            ui.looksUpEverySchema();
            Map<String, Integer> shown = ui.readEveryTopic();
            System.out.println("records that a Kafka UI shows: " + shown);
            assertThat(shown.keySet())
                    .containsAll(TopicCatalogue.ALL.stream().map(Topic::name).toList());
            assertThat(List.of("node.heartbeats", "cluster.events", "cluster.state", "guest.specs", "audit.journal"))
                    .allSatisfy(topic -> assertThat(shown.get(topic)).as(topic).isPositive());
        }
    }

    private void looksUpEverySchema() throws IOException, RestClientException {
        assertThat(registry.getAllSubjects()).hasSameSizeAs(TopicCatalogue.ALL);
        for (String subject : registry.getAllSubjects()) {
            for (int version : registry.getAllVersions(subject)) {
                SchemaMetadata listed = registry.getSchemaMetadata(subject, version);
                assertThat(registry.getId(subject, new AvroSchema(listed.getSchema())))
                        .isEqualTo(listed.getId());
            }
        }
    }

    /** The number of values in each topic. A UI hides Kafka's own topics. */
    private Map<String, Integer> readEveryTopic() throws IOException, RestClientException {
        Map<String, Integer> shown = new TreeMap<>();
        List<TopicPartition> partitions = consumer.listTopics().values().stream()
                .flatMap(List::stream)
                .filter(each -> !each.topic().startsWith("__"))
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .toList();
        partitions.forEach(each -> shown.put(each.topic(), 0));
        consumer.assign(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        Instant deadline = Instant.now().plus(READ_WITHIN);
        while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
            assertThat(Instant.now()).as("read so far: %s", shown).isBefore(deadline);
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                if (record.value() != null) {
                    show(record);
                    shown.merge(record.topic(), 1, Integer::sum);
                }
            }
        }
        return shown;
    }

    /** The steps of Confluent's deserializer, which is no part of its client. The access list and the feed are plain JSON. */
    private void show(ConsumerRecord<byte[], byte[]> record) throws IOException, RestClientException {
        String where = record.topic() + " at " + record.offset();
        byte[] value = record.value();
        if (List.of(AccessTopic.NAME, GatewayTopics.FEED).contains(record.topic())) {
            assertThat(new ObjectMapper().readTree(value).isObject()).as(where).isTrue();
            return;
        }
        assertThat(value[0]).as(where).isZero();
        int id = ByteBuffer.wrap(value).getInt(1);
        AvroSchema schema = (AvroSchema) registry.getSchemaBySubjectAndId(record.topic() + "-value", id);
        BinaryDecoder bytes =
                DecoderFactory.get().binaryDecoder(value, HEADER_BYTES, value.length - HEADER_BYTES, null);
        Object decoded = new GenericDatumReader<>(schema.rawSchema()).read(null, bytes);
        assertThat(bytes.isEnd()).as("%s is read to its end", where).isTrue();
        assertThat(new String(AvroSchemaUtils.toJson(decoded), StandardCharsets.UTF_8))
                .as(where)
                .startsWith("{");
    }
}
