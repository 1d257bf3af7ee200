import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Follows failovers in Avro, or stops a guest as a program. It needs kafka-clients, kafka-schema-registry-client and Jackson, and
 * nothing of Holdfast. Holdfast's folder of libraries has all three:
 *
 * <pre>
 * java -cp '/usr/lib/holdfast/lib/*' Failovers.java follow auditor.properties
 * java -cp '/usr/lib/holdfast/lib/*' Failovers.java stop ci.properties ci web-1
 * </pre>
 *
 * The first file holds an auditor's client settings and schema.registry.url. "security user add ci --program" writes the second.
 */
public final class Failovers {
    private static final Set<String> OF_A_FAILOVER =
            Set.of("dev.holdfast.NodeFenced", "dev.holdfast.StartGuest", "dev.holdfast.GuestRecovered");

    /** The byte 0, and the id of the schema. */
    private static final int PREFIX_BYTES = 5;

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    private Failovers() {}

    public static void main(String[] args) throws Exception {
        if (args.length == 2 && args[0].equals("follow")) {
            follow(settingsIn(args[1]));
        } else if (args.length == 4 && args[0].equals("stop")) {
            System.exit(stop(settingsIn(args[1]), args[2], args[3]) ? 0 : 1);
        } else {
            System.err.println("usage: Failovers.java follow SETTINGS | stop SETTINGS PROGRAM GUEST");
            System.exit(2);
        }
    }

    private static void follow(Properties settings) throws Exception {
        List<String> registries = List.of(settings.getProperty("schema.registry.url").split(","));
        try (SchemaRegistryClient registry = new CachedSchemaRegistryClient(registries, 100);
                KafkaConsumer<byte[], byte[]> events = readFromNow(settings, "cluster.events")) {
            System.out.println("Waiting for failovers.");
            while (true) {
                for (ConsumerRecord<byte[], byte[]> record : events.poll(POLL)) {
                    // The header says what was decided, so the other records need no decoding.
                    Header type = record.headers().lastHeader("ce_decisiontype");
                    if (type != null && OF_A_FAILOVER.contains(new String(type.value(), UTF_8))) {
                        GenericRecord value = decode(registry, record.value());
                        GenericRecord event = (GenericRecord) ((GenericRecord) value.get("body")).get("event");
                        System.out.println(event.getSchema().getName() + ": " + value.get("summary"));
                    }
                }
            }
        }
    }

    /** Confluent's KafkaAvroDeserializer does the same, if you have it. */
    private static GenericRecord decode(SchemaRegistryClient registry, byte[] value) throws Exception {
        AvroSchema schema = (AvroSchema) registry.getSchemaById(ByteBuffer.wrap(value).getInt(1));
        return new GenericDatumReader<GenericRecord>(schema.rawSchema())
                .read(null, DecoderFactory.get().binaryDecoder(value, PREFIX_BYTES, value.length - PREFIX_BYTES, null));
    }

    private static boolean stop(Properties settings, String program, String guest) throws Exception {
        String id = UUID.randomUUID().toString();
        String request = JSON.writeValueAsString(Map.of("request", "RequestStop", "guest", guest, "id", id, "why", "the Java example"));
        // The feed is opened first, so that the answer cannot be missed.
        try (KafkaConsumer<byte[], byte[]> feed = readFromNow(settings, "cluster.feed");
                KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("requests." + program, request)).get();
            Instant deadline = Instant.now().plus(ANSWER_WITHIN);
            while (Instant.now().isBefore(deadline)) {
                for (ConsumerRecord<byte[], byte[]> record : feed.poll(POLL)) {
                    JsonNode data = JSON.readTree(record.value()).path("data");
                    if (data.path("account").asText().equals(program) && data.path("requestId").asText().equals(id)) {
                        System.out.println(data.path("result").asText() + ": " + data.path("answer").asText());
                        return data.path("result").asText().equals("accepted");
                    }
                }
            }
        }
        System.out.println("No answer has come. The request stays on its topic, and is carried out when the cluster decides again.");
        return false;
    }

    private static KafkaConsumer<byte[], byte[]> readFromNow(Properties settings, String topic) {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        TopicPartition partition = new TopicPartition(topic, 0);
        consumer.assign(List.of(partition));
        consumer.seekToEnd(List.of(partition));
        consumer.position(partition);
        return consumer;
    }

    private static Properties settingsIn(String file) throws Exception {
        Properties settings = new Properties();
        try (Reader text = Files.newBufferedReader(Path.of(file))) {
            settings.load(text);
        }
        settings.setProperty("isolation.level", "read_committed");
        // Kafka's default would wait 30 s for a broker that has lost its power.
        settings.putIfAbsent("request.timeout.ms", "5000");
        return settings;
    }
}
