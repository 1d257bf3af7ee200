package dev.holdfast.schemas;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;

/**
 * Every value schema this build knows: the current one of each topic, and the frozen copies of all released ones,
 * which are needed to read what older releases wrote. Each is parsed when it is first asked for.
 */
public final class SchemaCatalogue {

    private static SchemaCatalogue loaded;

    private final SchemaFiles files = new SchemaFiles();
    private final Map<String, Topic> topics = new LinkedHashMap<>();
    private final Map<String, List<PublishedSchema>> released = new HashMap<>();
    private final Map<String, Current> current = new ConcurrentHashMap<>();
    private final Map<Integer, PublishedSchema> byId = new ConcurrentHashMap<>();

    /** @param versions the released ones, and this one after them if it is not the last of those */
    private record Current(Schema schema, int id, List<PublishedSchema> versions) {}

    private SchemaCatalogue() {
        for (Topic topic : TopicCatalogue.ALL) {
            topics.put(topic.subject(), topic);
            released.put(topic.subject(), FrozenSchemas.entries(topic.subject())
                    .map(entry -> new PublishedSchema(entry.subject(), entry.version(), entry.id(), () -> read(entry), true))
                    .toList());
        }
        released.values().forEach(ofSubject -> ofSubject.forEach(this::index));
    }

    /**
     * The one catalogue of this process.
     *
     * @throws IllegalArgumentException if two released schemas share an id
     */
    public static synchronized SchemaCatalogue load() {
        if (loaded == null) {
            loaded = new SchemaCatalogue();
        }
        return loaded;
    }

    /** The schema with which values of the topic are written and as which they are read. */
    public Schema current(Topic topic) {
        return currentOf(topic.subject()).schema();
    }

    /** The current schema of the topic as it is published. */
    public PublishedSchema published(Topic topic) {
        return versions(topic.subject()).getLast();
    }

    /** The schema of that id; empty if no release up to this one wrote it. */
    public Optional<PublishedSchema> byId(int id) {
        if (id >= SchemaId.SMALLEST && !byId.containsKey(id)) {
            // It may be one that is not released yet.
            topics.keySet().forEach(this::currentOf);
        }
        return Optional.ofNullable(byId.get(id));
    }

    /** Names of all subjects, in the catalogue's order. */
    public Set<String> subjects() {
        return topics.keySet();
    }

    /** All versions of a subject, oldest first; empty if there is no such subject. */
    public List<PublishedSchema> versions(String subject) {
        return topics.containsKey(subject) ? currentOf(subject).versions() : List.of();
    }

    /** A version that is still current is not read: the current schema is the same, perhaps in better words. */
    private Schema read(FrozenSchemas.Entry entry) {
        Current now = currentOf(entry.subject());
        return now.id() == entry.id() ? now.schema() : FrozenSchemas.read(entry);
    }

    private Current currentOf(String subject) {
        Current known = current.get(subject);
        return known != null ? known : parse(subject);
    }

    private synchronized Current parse(String subject) {
        return current.computeIfAbsent(subject, _ -> {
            Schema schema = ValueSchema.of(topics.get(subject), files);
            int id = SchemaId.of(schema);
            List<PublishedSchema> versions = new ArrayList<>(released.get(subject));
            if (versions.isEmpty() || versions.getLast().id() != id) {
                versions.add(new PublishedSchema(subject, versions.size() + 1, id, () -> schema, false));
                index(versions.getLast());
            }
            return new Current(schema, id, List.copyOf(versions));
        });
    }

    private void index(PublishedSchema schema) {
        PublishedSchema other = byId.put(schema.id(), schema);
        if (other != null) {
            throw new IllegalArgumentException(
                    "schema id " + schema.id() + " belongs to " + other.subject() + " version " + other.version()
                            + " and to " + schema.subject() + " version " + schema.version()
                            + "; change either one's content");
        }
    }
}
