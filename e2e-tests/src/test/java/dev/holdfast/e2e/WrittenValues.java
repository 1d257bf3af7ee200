package dev.holdfast.e2e;

import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.message.GuestReport.GuestStarted;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Decoded;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Values as the release writes and reads them from whose class path this class is loaded. What two releases say to each
 * other in one test are types of Java alone.
 */
public final class WrittenValues {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();
    private static final Incarnation FIRST = new Incarnation(1, 1);

    /** One record of each topic of which the next release has another schema. */
    private static final Map<String, Record> RECORDS = Map.of(
            "node.heartbeats", new Heartbeat(
                    "a", "topic", FIRST, "boot", 3, Map.of(), 2, 7, Duration.ofSeconds(9), Duration.ofSeconds(7),
                    Duration.ofSeconds(3), "process", 1, Map.of("db", 4L), null),
            "guest.reports", new GuestStarted("db", 4, "a", FIRST, Duration.ofSeconds(9), 77),
            "cluster.state", NodeState.absent("a"),
            "audit.journal", new JournalInput(
                    1, 2, new Position("node.heartbeats", 7), Instant.EPOCH, null, new byte[] {1}, Map.of(), "a beat"));

    private WrittenValues() {}

    /** Writes the record of a topic, given the schemas in force as a value of cluster.settings; null for its own. */
    public static BiFunction<String, byte[], byte[]> writer() {
        return (topic, inForce) -> codecs(inForce).named(topic).orElseThrow().encode(RECORDS.get(topic));
    }

    /** Writes a report that only the next release knows. */
    public static Function<byte[], byte[]> writerOfPaused() {
        return inForce -> {
            try {
                Record paused = (Record) Class.forName("dev.holdfast.core.message.GuestReport$GuestPaused")
                        .getDeclaredConstructors()[0].newInstance("db", 4L, "a", FIRST, Duration.ofSeconds(9));
                return codecs(inForce).of(TopicCatalogue.GUEST_REPORTS).encode(paused);
            } catch (ReflectiveOperationException unknown) {
                throw new IllegalStateException(unknown);
            }
        };
    }

    /** Says what a value of a topic is. */
    public static BiFunction<String, byte[], String> reader() {
        return (topic, value) -> switch (codecs(null).named(topic).orElseThrow().decode(value)) {
            case Decoded.Value known -> known.body().toString().replaceAll("\\[B@\\w+", "bytes");
            case Decoded.Unreadable unreadable -> "unreadable: " + unreadable.sentence();
        };
    }

    /** Every schema of this release in force, as a value of cluster.settings. */
    public static Function<Long, byte[]> inForce() {
        return version -> codecs(null).of(TopicCatalogue.CLUSTER_SETTINGS)
                .encode(RegisteredSchemas.byContent(CATALOGUE, version));
    }

    private static Codecs codecs(byte[] inForce) {
        if (inForce == null) {
            return new Codecs(SchemaIds.derived(CATALOGUE));
        }
        Decoded read = codecs(null).of(TopicCatalogue.CLUSTER_SETTINGS).decode(inForce);
        return new Codecs(SchemaIds.given(CATALOGUE, (RegisteredSchemas) ((Decoded.Value) read).body()));
    }
}
