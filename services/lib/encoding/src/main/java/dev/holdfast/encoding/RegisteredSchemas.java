package dev.holdfast.encoding;

import dev.holdfast.core.message.Message;
import dev.holdfast.schemas.PublishedSchema;
import dev.holdfast.schemas.SchemaCatalogue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The schemas that are in force in a cluster, with the ids that its schema registry gave them if it has one, on
 * {@code cluster.settings} under {@link #KEY}: of each subject the newest one named is written, and no service asks a
 * registry when it starts. Always written with the first schema and its derived id, see {@link ValueCodec#encode}: a reader
 * of any release knows these before it has read this.
 *
 * @param version 1 for the first, one more with each; the highest holds
 * @param registryUrl for people; empty without a registry. A login in it is dropped, also from what an older release stored
 */
public record RegisteredSchemas(long version, String registryUrl, List<RegisteredSchema> schemas) implements Message {

    /** Key of the record. */
    public static final String KEY = "schemas";

    public RegisteredSchemas {
        registryUrl = withoutLogin(registryUrl);
        schemas = List.copyOf(schemas);
    }

    /** The URL without {@code user:password@}, as it may be stored or shown. */
    public static String withoutLogin(String url) {
        return url.replaceFirst("://[^/]*@", "://");
    }

    /**
     * A schema that may be written.
     *
     * @param subject {@code <topic>-value}
     * @param version within Holdfast's releases
     * @param derivedId derived from the schema's content
     * @param id given by the registry; the derived one without a registry
     */
    public record RegisteredSchema(String subject, int version, int derivedId, int id) {

        private String name() {
            return subject + " version " + version;
        }
    }

    /**
     * What a reader could not tell apart with these ids, as a sentence: two schemas with one id, one schema with two,
     * or an id that is derived from the content of another schema and may stand on the log for that one already.
     * Empty if every id has one meaning.
     */
    public Optional<String> ambiguity(SchemaCatalogue catalogue) {
        Map<Integer, String> derived = new HashMap<>();
        schemas.forEach(one -> catalogue.byId(one.id()).ifPresent(schema -> derived.put(schema.id(), name(schema))));
        Set<Integer> seen = new HashSet<>();
        for (RegisteredSchema one : schemas) {
            if (!seen.add(one.derivedId())) {
                return Optional.of("two ids are given to " + one.name());
            }
            derived.put(one.derivedId(), one.name());
        }
        Map<Integer, String> given = new HashMap<>();
        for (RegisteredSchema one : schemas) {
            if (one.id() != one.derivedId() && derived.containsKey(one.id())) {
                return Optional.of("the id " + one.id() + " is given to " + one.name()
                        + " and derived from the content of " + derived.get(one.id()));
            }
            String other = given.put(one.id(), one.name());
            if (other != null) {
                return Optional.of("the id " + one.id() + " is given to " + other + " and to " + one.name());
            }
        }
        return Optional.empty();
    }

    /** Without a registry: every schema of this build, each by the id derived from its content. */
    public static RegisteredSchemas byContent(SchemaCatalogue catalogue, long version) {
        return byContent(version, catalogue.subjects().stream().flatMap(subject -> catalogue.versions(subject).stream()));
    }

    /** What is in force in a cluster whose log has no such record, as the first release made them. */
    public static RegisteredSchemas ofFirstRelease(SchemaCatalogue catalogue) {
        return byContent(0, catalogue.subjects().stream().map(subject -> catalogue.versions(subject).getFirst()));
    }

    private static RegisteredSchemas byContent(long version, Stream<PublishedSchema> schemas) {
        return new RegisteredSchemas(version, "", schemas
                .map(schema -> new RegisteredSchema(schema.subject(), schema.version(), schema.id(), schema.id()))
                .toList());
    }

    /** A schema among them that the catalogue does not have, as of a later release; empty if it has them all. */
    Optional<String> unknownTo(SchemaCatalogue catalogue) {
        return schemas.stream()
                .filter(one -> catalogue.byId(one.derivedId()).isEmpty())
                .map(RegisteredSchema::name)
                .findFirst();
    }

    private static String name(PublishedSchema schema) {
        return schema.subject() + " version " + schema.version();
    }

    Map<Integer, Integer> givenByDerived() {
        return schemas.stream()
                .collect(Collectors.toUnmodifiableMap(RegisteredSchema::derivedId, RegisteredSchema::id));
    }

    @Override
    public String summary() {
        return "schema ids v" + version + ": " + schemas.size() + " schemas "
                + (registryUrl.isEmpty() ? "in force" : "registered at " + registryUrl);
    }
}
