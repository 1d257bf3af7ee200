package dev.holdfast.encoding;

import dev.holdfast.schemas.PublishedSchema;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;

/**
 * Which schemas the values of one cluster are written with, and which id stands for each: the id derived from the schema's
 * content or, in a cluster with a registry, the one the registry gave. Derived ids can be read in either case, so that a
 * cluster keeps its history.
 *
 * <p>Written is what {@link RegisteredSchemas} on {@code cluster.settings} says is in force, and no newer schema of this
 * build: while a cluster is upgraded node by node, the nodes of the release before read whatever the new ones write. Whoever
 * awaits that record can read and can write nothing else. Used by any number of threads.
 */
public final class SchemaIds {

    private final SchemaCatalogue catalogue;
    /** Derived id of each that was ever given: an id never changes its meaning. */
    private volatile Map<Integer, Integer> toDerived = Map.of();
    private volatile InForce inForce;

    private SchemaIds(SchemaCatalogue catalogue, InForce inForce) {
        this.catalogue = catalogue;
        this.inForce = inForce;
    }

    /** For what belongs to no cluster: the current schemas of this build, by derived ids. */
    public static SchemaIds derived(SchemaCatalogue catalogue) {
        return new SchemaIds(catalogue, InForce.CURRENT);
    }

    /** For a cluster whose schemas in force are not known yet: see {@link #learn}. */
    public static SchemaIds awaited(SchemaCatalogue catalogue) {
        return new SchemaIds(catalogue, InForce.AWAITED);
    }

    /**
     * For a cluster in which those are in force.
     *
     * @throws IllegalArgumentException as {@link #learn}
     */
    public static SchemaIds given(SchemaCatalogue catalogue, RegisteredSchemas registered) {
        SchemaIds ids = awaited(catalogue);
        ids.learn(registered);
        return ids;
    }

    /**
     * From now on these ids can be read, by everyone who shares this object, and these schemas are in force, unless those of
     * the same or a later version are already. So ids can be made known to all before any of them is written.
     *
     * @return whether others are in force now than before
     * @throws IllegalArgumentException if an id could stand for two schemas, see {@link RegisteredSchemas#ambiguity}, or if
     *     one is of a later release, so that this one cannot read what is written; nothing is changed then
     */
    public synchronized boolean learn(RegisteredSchemas registered) {
        registered.ambiguity(catalogue).ifPresent(sentence -> {
            throw new IllegalArgumentException("the schema ids of " + registered.registryUrl() + " cannot be used: " + sentence);
        });
        registered.unknownTo(catalogue).ifPresent(schema -> {
            throw new IllegalArgumentException("this release of Holdfast is older than the cluster's: values are written with "
                    + schema + ", which it does not know. Install the newer release here");
        });
        Map<Integer, Integer> known = new HashMap<>(toDerived);
        registered.schemas().forEach(schema -> known.put(schema.id(), schema.derivedId()));
        toDerived = Map.copyOf(known);
        if (registered.version() <= inForce.version()) {
            return false;
        }
        inForce = InForce.by(registered, catalogue);
        return true;
    }

    /** Whether values can be written: false before it was learned which schemas are in force. */
    public boolean areKnown() {
        return inForce.version() > InForce.AWAITED.version();
    }

    /** The current schema of the topic's values in this build: what every other one is read as. */
    public Schema current(Topic topic) {
        return catalogue.current(topic);
    }

    /** The schema that values of that subject are written with now; as far as is known, the current one of this build. */
    public PublishedSchema inForce(String subject) {
        PublishedSchema older = inForce.bySubject().get(subject);
        return older != null ? older : catalogue.versions(subject).getLast();
    }

    /** All schemas of that subject up to the one in force, oldest first; empty if there is no such subject. */
    public List<PublishedSchema> versions(String subject) {
        List<PublishedSchema> known = catalogue.versions(subject);
        return known.isEmpty() ? known : known.subList(0, inForce(subject).version());
    }

    /**
     * The schema with which values of the topic are written now.
     *
     * @throws IllegalStateException if it is not known yet, see {@link #areKnown}
     */
    PublishedSchema writing(Topic topic) {
        if (!areKnown()) {
            throw new IllegalStateException(
                    "it is not known yet which schemas are in force; nothing can be written to " + topic);
        }
        return inForce(topic.subject());
    }

    /**
     * The id with which values of the topic are written.
     *
     * @throws IllegalStateException if it is not known yet, see {@link #areKnown}
     */
    public int idFor(Topic topic) {
        return idOf(writing(topic));
    }

    /** The topic's first schema, which every release can read. */
    PublishedSchema first(Topic topic) {
        return catalogue.versions(topic.subject()).getFirst();
    }

    /** The id derived from the topic's current schema. */
    int derivedIdFor(Topic topic) {
        return catalogue.published(topic).id();
    }

    /** The id under which that schema goes in this cluster, as far as is known. */
    public int idOf(PublishedSchema schema) {
        return inForce.byDerived().getOrDefault(schema.id(), schema.id());
    }

    /** The schema that a value with this id was written with; empty if neither this build nor an older one knows it. */
    public Optional<PublishedSchema> byId(int id) {
        return catalogue.byId(toDerived.getOrDefault(id, id));
    }

    /**
     * What the log says.
     *
     * @param version of the record on the log
     * @param byDerived id of each derived one
     * @param bySubject what is written
     */
    private record InForce(long version, Map<Integer, Integer> byDerived, Map<String, PublishedSchema> bySubject) {

        static final InForce CURRENT = new InForce(0, Map.of(), Map.of());
        static final InForce AWAITED = new InForce(-1, Map.of(), Map.of());

        static InForce by(RegisteredSchemas registered, SchemaCatalogue catalogue) {
            Map<Integer, Integer> byDerived = registered.givenByDerived();
            Map<String, PublishedSchema> newest = new HashMap<>();
            byDerived.keySet().stream()
                    .flatMap(id -> catalogue.byId(id).stream())
                    .sorted(Comparator.comparing(PublishedSchema::version))
                    .forEach(schema -> newest.put(schema.subject(), schema));
            return new InForce(registered.version(), byDerived, Map.copyOf(newest));
        }
    }
}
