package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A client in another language, with libraries that are none of ours: it reads every topic as we do, declares a guest,
 * asks something of the cluster and understands the answer. The client is what infra/examples offers to be copied.
 * SchemaRegistryIT has it do the same where there is a registry. It reads whole topics: first of those that share a cluster.
 */
@Order(5)
@Tag("long")
class ForeignClientIT {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String GUEST = "files";
    private static final int PORT = 8080;

    @BeforeAll
    static void needs() {
        OutsidePrograms.orSkip();
    }

    @Test
    void aForeignClientReadsAndWritesWhatIsMeantByTheFingerprintsOfSchemasWhereThereIsNoRegistry() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("foreign", Duration.ofSeconds(3))) {
            Foreigner foreigner = new Foreigner(cluster, SchemaIds.derived(CATALOGUE), Optional.empty());
            foreigner.declaresAGuestAndAsksForThings();
            foreigner.readsEveryTopicAsWeDo();
            foreigner.readsPastBytesThatAreNobodys();
            cluster.proveSafety();
        }
    }

    /** One client of one cluster. */
    static final class Foreigner {

        private final TestCluster cluster;
        private final SchemaIds ids;
        private final List<String> registry;
        private final OutsidePrograms programs;

        Foreigner(TestCluster cluster, SchemaIds ids, Optional<URI> registry) throws IOException {
            this.cluster = cluster;
            this.ids = ids;
            this.registry = registry.map(url -> List.of("--registry", url.toString())).orElse(List.of());
            this.programs = new OutsidePrograms(cluster.processes().config(), cluster.folder());
        }

        void declaresAGuestAndAsksForThings() throws Exception {
            String address = cluster.processes().config().net() + ".100.2";
            try (OutsidePrograms.Running follower = programs.start(example("follow_events.py", "--json", "--from-beginning"))) {
                assertThat(said(0, "declare_guest.py", GUEST, "--address", address, "--who", "foreigner", "--why", "to be read"))
                        .isEqualTo("saved the specification of files");
                cluster.await("the follower sees the guest answer", Duration.ofSeconds(90), () -> decided(follower, "GuestAnswering"));
                proveItAnswers(address);

                assertThat(said(0, "send_command.py", "RequestStop", GUEST, "--who", "foreigner", "--why", "enough"))
                        .contains(GUEST);
                cluster.await("the guest stands still", Duration.ofSeconds(60), () -> cluster.state()
                        .filter(state -> state.guests().get(GUEST).phase() instanceof GuestPhase.Idle)
                        .isPresent());
                cluster.await("the follower sees the answer", Duration.ofSeconds(20), () -> decided(follower, "CommandAnswered"));

                assertThat(said(1, "send_command.py", "RequestStop", "nobody")).contains("nobody");
            }
            proveWhatItWrote();
        }

        private static void proveItAnswers(String address) throws IOException, InterruptedException {
            try (HttpClient http = HttpClient.newHttpClient()) {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + ":" + PORT + "/"))
                        .timeout(Duration.ofSeconds(10))
                        .build();
                assertThat(http.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
            }
        }

        /** Whether the follower has written down an event of that kind about the guest. */
        private static boolean decided(OutsidePrograms.Running follower, String event) {
            return lines(follower.written()).stream()
                    .map(line -> line.at("/body/Decision/event/" + event))
                    .anyMatch(found -> GUEST.equals(found.path("guest").asText(found.path("target").asText())));
        }

        /** Our own decoder understands it, with its headers and by the ids in force. */
        private void proveWhatItWrote() {
            List<Received.Message> specs = messages(TopicCatalogue.GUEST_SPECS);
            assertThat(specs).hasSize(1).allSatisfy(message -> {
                GuestSpecChange change = (GuestSpecChange) message.body();
                assertThat(change.who()).isEqualTo("foreigner");
                assertThat(change.why()).isEqualTo("to be read");
                assertThat(change.spec().name()).isEqualTo(GUEST);
                assertThat(message.event()).get().satisfies(event -> {
                    assertThat(event.type()).isEqualTo("dev.holdfast.GuestSpecChange");
                    assertThat(event.subject()).isEqualTo(GUEST);
                    assertThat(event.source()).isEqualTo("/example/python");
                });
            });
            assertThat(messages(TopicCatalogue.OPERATOR_COMMANDS))
                    .extracting(message -> ((OperatorCommand) message.body()).request())
                    .contains(new OperatorCommand.DeclareGuest(GUEST), new OperatorCommand.RequestStop(GUEST));
        }

        /** What stands there about the foreigner's guest. */
        private List<Received.Message> messages(Topic topic) {
            List<Received.Message> found = new ArrayList<>();
            try (var tail = cluster.access().tail(topic).fromBeginning()) {
                tail.readToEnd(received -> {
                    if (received instanceof Received.Message message && message.key().equals(GUEST)) {
                        found.add(message);
                    }
                });
            }
            return found;
        }

        /** Keys, headers, ids, summaries and bodies by Python, and every byte by kcat. */
        void readsEveryTopicAsWeDo() throws Exception {
            int written = 0;
            // Each program waits most of its time.
            try (ExecutorService readers = Executors.newFixedThreadPool(3)) {
                for (Future<Boolean> hasRecords : TopicCatalogue.ALL.stream().map(topic -> readers.submit(() -> readsAsWeDo(topic))).toList()) {
                    written += hasRecords.get() ? 1 : 0;
                }
            }
            assertThat(written).as("topics with records").isGreaterThan(8);
        }

        /** Returns whether it has records. */
        private boolean readsAsWeDo(Topic topic) throws Exception {
            List<JsonNode> byPython = lines(programs.run(
                    example("follow_events.py", "--json", "--from-beginning", "--to-end", "--topic", topic.name())));
            SortedMap<Long, Raw> byKcat = byKcat(topic, byPython.size());
            SortedMap<Long, ConsumerRecord<byte[], byte[]>> ours = ours(topic);

            assertThat(byKcat).as("%s by kcat", topic).isEqualTo(upTo(byKcat, ours).entrySet().stream().collect(
                    Collectors.toMap(Map.Entry::getKey, entry -> Raw.of(entry.getValue()), (one, other) -> one, TreeMap::new)));
            SortedMap<Long, JsonNode> python = new TreeMap<>();
            byPython.forEach(record -> python.put(record.get("offset").asLong(), record));
            assertThat(python.keySet()).as("%s by Python", topic).isEqualTo(upTo(python, ours).keySet());
            python.forEach((offset, record) -> proveSame(topic, ours.get(offset), record));
            return !ours.isEmpty();
        }

        /** So many records from the beginning: kcat would wait for ever for a silence on the topic of the beats. */
        private SortedMap<Long, Raw> byKcat(Topic topic, int records) throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(List.of(
                    "kcat", "-q", "-C", "-b", cluster.processes().config().brokers(), "-t", topic.name(), "-p", "0", "-o", "beginning",
                    "-f", "%o\\n%k\\n%h\\n%R%s"));
            command.addAll(records == 0 ? List.of("-e") : List.of("-c", String.valueOf(records)));
            OutsidePrograms.Ended ended = programs.run(command);
            assertThat(ended.status()).as(Files.readString(ended.complaints())).isZero();
            return parse(ended.written());
        }

        /** The topic may have grown since the other read it. */
        private static <T> SortedMap<Long, T> upTo(SortedMap<Long, ?> other, SortedMap<Long, T> ours) {
            return other.isEmpty() ? new TreeMap<>() : ours.headMap(other.lastKey() + 1);
        }

        private void proveSame(Topic topic, ConsumerRecord<byte[], byte[]> ours, JsonNode theirs) {
            String where = topic + "@" + ours.offset();
            assertThat(theirs.get("key").asText()).as(where).isEqualTo(ours.key() == null ? "" : text(ours.key()));
            Map<String, String> headers = headers(ours);
            assertThat(theirs.get("headers")).as(where).isEqualTo(JSON.valueToTree(headers));
            if (ours.value() == null) {
                assertThat(theirs.get("body").isNull()).as(where).isTrue();
                return;
            }
            int id = ByteBuffer.wrap(ours.value()).getInt(1);
            assertThat(theirs.get("schema_id").asInt()).as(where).isEqualTo(id);
            JsonNode value = AvroAsJson.of(ids.byId(id).orElseThrow().schema(), ours.value());
            assertThat(theirs.get("summary").asText()).as(where).isNotBlank().isEqualTo(value.get("summary").asText());
            assertThat(theirs.get("body")).as(where).isEqualTo(sameNumbers(value.get("body")));
            proveHeaders(where, theirs, headers);
            boolean saysIds = theirs.get("body").has("RegisteredSchemas");
            assertThat(id).as(where).isEqualTo(saysIds ? CATALOGUE.versions(topic.subject()).getFirst().id() : ids.idFor(topic));
        }

        /** They say what docs/topics.md promises, by what the client itself has read. */
        private static void proveHeaders(String where, JsonNode record, Map<String, String> headers) {
            assertThat(record.get("body").size()).as(where).isEqualTo(1);
            assertThat(headers).as(where)
                    .containsEntry("ce_specversion", "1.0")
                    .containsEntry("ce_type", "dev.holdfast." + record.get("body").fieldNames().next())
                    .containsEntry("content-type", "application/avro")
                    .containsKeys("ce_id", "ce_source");
            assertThat(headers.getOrDefault("ce_subject", "")).as(where).isEqualTo(record.get("key").asText());
            assertThat(Instant.parse(headers.get("ce_time"))).as(where).isAfterOrEqualTo(Instant.EPOCH);
        }

        /** With no node to ask, so that nothing but the registry can have told the schema. */
        void decodesDecisionsWithNothingButTheRegistry(URI registry) throws Exception {
            List<JsonNode> decisions = lines(programs.run(OutsidePrograms.example(
                    "follow_events.py", "--json", "--from-beginning", "--to-end", "--node", "http://127.0.0.1:1", "--registry",
                    registry.toString())));
            assertThat(decisions).extracting(record -> record.at("/body/Decision/sequence").asLong())
                    .isNotEmpty()
                    .isSorted()
                    .doesNotHaveDuplicates()
                    .startsWith(1L);
        }

        /** What kcat writes is no value at all: the client says so and goes on, and finds it put aside. */
        void readsPastBytesThatAreNobodys() throws Exception {
            Path garbage = Files.writeString(cluster.folder().resolve("garbage"), "no value of Holdfast");
            OutsidePrograms.Ended written = programs.run(List.of(
                    "kcat", "-P", "-b", cluster.processes().config().brokers(), "-t", TopicCatalogue.GUEST_SPECS.name(), "-p", "0",
                    "-k", "garbage", garbage.toString()));
            assertThat(written.status()).as(Files.readString(written.complaints())).isZero();
            String place = TopicCatalogue.GUEST_SPECS + "@" + ours(TopicCatalogue.GUEST_SPECS).lastKey();

            OutsidePrograms.Ended read = programs.run(example(
                    "follow_events.py", "--json", "--from-beginning", "--to-end", "--topic", TopicCatalogue.GUEST_SPECS.name()));
            assertThat(lines(read)).isNotEmpty().noneMatch(record -> record.get("key").asText().equals("garbage"));
            assertThat(Files.readString(read.complaints())).contains(place + ": no value of Holdfast");

            cluster.await("it is put aside", Duration.ofSeconds(30), () -> !ours(TopicCatalogue.DEAD_LETTERS).isEmpty());
            List<JsonNode> aside = lines(programs.run(example(
                    "follow_events.py", "--json", "--from-beginning", "--to-end", "--topic", TopicCatalogue.DEAD_LETTERS.name())));
            assertThat(aside).extracting(record -> record.get("key").asText()).containsExactly(place);
            assertThat(aside.getFirst().get("summary").asText()).contains(TopicCatalogue.GUEST_SPECS.name());
        }

        private List<String> example(String name, String... arguments) {
            List<String> command = new ArrayList<>(OutsidePrograms.example(name, arguments));
            command.addAll(registry);
            return command;
        }

        private String said(int status, String name, String... arguments) throws IOException, InterruptedException {
            OutsidePrograms.Ended ended = programs.run(example(name, arguments));
            String written = Files.readString(ended.written()).strip();
            assertThat(ended.status()).as("%s %s: %s, %s", name, List.of(arguments), written, Files.readString(ended.complaints()))
                    .isEqualTo(status);
            return written;
        }

        private SortedMap<Long, ConsumerRecord<byte[], byte[]>> ours(Topic topic) {
            SortedMap<Long, ConsumerRecord<byte[], byte[]>> records = new TreeMap<>();
            TopicPartition partition = new TopicPartition(topic.name(), 0);
            ClientSettings settings = new ClientSettings(cluster.processes().config().brokers(), "foreign-client-it");
            try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings.reader("reader"))) {
                consumer.assign(List.of(partition));
                consumer.seekToBeginning(List.of(partition));
                long end = consumer.endOffsets(List.of(partition)).get(partition);
                while (consumer.position(partition) < end) {
                    consumer.poll(Duration.ofMillis(200)).forEach(record -> records.put(record.offset(), record));
                }
            }
            return records;
        }
    }

    /** A record as it stands, without a word about what it means. */
    private record Raw(String key, String headers, String bytes) {

        static Raw of(ConsumerRecord<byte[], byte[]> record) {
            String headers = ForeignClientIT.headers(record).entrySet().stream()
                    .map(header -> header.getKey() + "=" + header.getValue())
                    .collect(Collectors.joining(","));
            return new Raw(record.key() == null ? "" : text(record.key()), headers, Arrays.toString(record.value()));
        }
    }

    /** By offset, what kcat wrote in the format that it was given. */
    private static SortedMap<Long, Raw> parse(Path written) throws IOException {
        SortedMap<Long, Raw> records = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(written)))) {
            for (String offset = line(in); offset != null; offset = line(in)) {
                String key = line(in);
                String headers = line(in);
                int length = in.readInt();
                byte[] value = length < 0 ? null : in.readNBytes(length);
                records.put(Long.parseLong(offset), new Raw(key, headers, Arrays.toString(value)));
            }
        }
        return records;
    }

    private static String line(DataInputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                if (line.isEmpty()) {
                    return null;
                }
                throw new EOFException("kcat stopped in the middle of a line");
            }
            line.append((char) next);
        }
        return line.toString();
    }

    private static List<JsonNode> lines(OutsidePrograms.Ended ended) throws IOException {
        assertThat(ended.status()).as(Files.readString(ended.complaints())).isZero();
        return lines(ended.written());
    }

    /** Whole lines; the last one may still be on its way. */
    private static List<JsonNode> lines(Path written) {
        try {
            String text = Files.readString(written);
            List<JsonNode> records = new ArrayList<>();
            for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
                records.add(JSON.readTree(line));
            }
            return records;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Jackson tells numbers apart by the size they were made with; what was read from text has the smallest. */
    private static JsonNode sameNumbers(JsonNode node) {
        try {
            return JSON.readTree(node.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> headers(ConsumerRecord<byte[], byte[]> record) {
        return StreamSupport.stream(record.headers().spliterator(), false).collect(
                Collectors.toMap(Header::key, header -> text(header.value()), (first, last) -> last, LinkedHashMap::new));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
