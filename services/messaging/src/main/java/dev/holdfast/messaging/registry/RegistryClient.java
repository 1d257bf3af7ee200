package dev.holdfast.messaging.registry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.RegisteredSchemas.RegisteredSchema;
import dev.holdfast.schemas.PublishedSchema;
import dev.holdfast.schemas.SchemaCatalogue;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Asks a schema registry with Confluent's API. It takes five requests; the client library for them has 23 MB. */
public final class RegistryClient implements AutoCloseable {

    /** Somebody waits for the answers. */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);
    private static final int ASKED_AT_MOST = 3;
    private static final Duration BETWEEN = Duration.ofMillis(500);

    /** Without its login, which only {@link #login} knows. */
    private final URI url;

    private final RegistryHttp http;
    private final RegistryLogin login;

    /**
     * @param url base of the API, for Apicurio with {@code /apis/ccompat/v7}
     * @param access as whom it is asked
     * @throws RegistryException if the client cannot use what {@code access} says, a file that is not there for example
     */
    public RegistryClient(URI url, RegistryAccess access) {
        this(url, access, ANSWER_WITHIN);
    }

    RegistryClient(URI url, RegistryAccess access, Duration answerWithin) {
        this.url = URI.create(RegisteredSchemas.withoutLogin(url.toString()));
        try {
            this.http = new RegistryHttp(access, answerWithin);
            this.login = new RegistryLogin(url, access, http);
        } catch (RuntimeException unusable) {
            throw new RegistryException(
                    "schema registry " + this.url + ": " + access + " cannot be used: " + root(unusable), unusable);
        }
    }

    private static String root(Throwable failed) {
        Throwable root = failed;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root instanceof NoSuchFileException ? "there is no file " + root.getMessage() : root.getMessage();
    }

    /**
     * Registers every schema of the build, oldest version first, each subject under the rule BACKWARD. What is
     * registered already keeps its id.
     *
     * @param version version of the record that is returned, see {@link RegisteredSchemas}
     * @throws RegistryException if the registry cannot be reached or refuses a schema, or if its ids could not be told
     *     from derived ones, see {@link RegisteredSchemas#ambiguity}
     */
    public RegisteredSchemas register(SchemaCatalogue catalogue, long version) {
        for (String subject : catalogue.subjects()) {
            call("set compatibility of " + subject, () -> ask("PUT", "/config/" + subject, Map.of("compatibility", "BACKWARD")));
        }
        return forEach(catalogue, version, schema -> id("/subjects/" + schema.subject() + "/versions", schema));
    }

    /**
     * Asks for the id of every schema of the build and registers nothing.
     *
     * @param version version of the record that is returned, see {@link RegisteredSchemas}
     * @throws RegistryException if the registry cannot be reached or does not know a schema, or if its ids could not be
     *     told from derived ones, see {@link RegisteredSchemas#ambiguity}
     */
    public RegisteredSchemas lookUp(SchemaCatalogue catalogue, long version) {
        return forEach(catalogue, version, schema -> id("/subjects/" + schema.subject(), schema));
    }

    /**
     * Text of the schema with that id.
     *
     * @throws RegistryException if the registry cannot be reached or does not know the id
     */
    public String schema(int id) {
        return call("read schema " + id, () -> RegistryHttp.field(ask("GET", "/schemas/ids/" + id, null), "schema").asText());
    }

    /**
     * Whether a schema could follow the newest one of the subject.
     *
     * @param schema text of the schema
     * @throws RegistryException if the registry cannot be reached or does not know the subject
     */
    public boolean isCompatible(String subject, String schema) {
        String path = "/compatibility/subjects/" + subject + "/versions/latest";
        return call("compare with " + subject,
                () -> RegistryHttp.field(ask("POST", path, Map.of("schema", schema)), "is_compatible").asBoolean());
    }

    @Override
    public void close() {
        // Idle connections end by themselves.
    }

    private RegisteredSchemas forEach(SchemaCatalogue catalogue, long version, IdOf idOf) {
        List<RegisteredSchema> registered = new ArrayList<>();
        for (String subject : catalogue.subjects()) {
            for (PublishedSchema schema : catalogue.versions(subject)) {
                int id = call("get an id for " + subject + " version " + schema.version(), () -> idOf.of(schema));
                registered.add(new RegisteredSchema(subject, schema.version(), schema.id(), id));
            }
        }
        RegisteredSchemas all = new RegisteredSchemas(version, url.toString(), registered);
        all.ambiguity(catalogue).ifPresent(sentence -> {
            throw new RegistryException("schema registry " + url + ": its ids cannot be used: " + sentence
                    + ". Use a registry whose ids start at another number");
        });
        return all;
    }

    private int id(String path, PublishedSchema schema) throws IOException {
        JsonNode id = RegistryHttp.field(ask("POST", path, Map.of("schema", schema.schema().toString())), "id");
        if (!id.isInt()) {
            throw new IOException("the id in the answer is not a 32-bit number");
        }
        return id.intValue();
    }

    private JsonNode ask(String method, String path, Map<String, String> body) throws IOException {
        Map<String, String> headers = login.headers();
        headers.put("Content-Type", Answer.CONTENT_TYPE);
        headers.put("Accept", Answer.CONTENT_TYPE + ", application/json");
        return http.ask(method, URI.create(url.toString().replaceFirst("/$", "") + path), headers, body == null ? null : Json.of(body));
    }

    /**
     * Everything asked here may be asked again: what is registered keeps its id. Real registries have been seen to carry a
     * request out and never to answer it, and to answer one with a page that there is no such resource, but not the next.
     */
    private <T> T call(String what, Call<T> call) {
        for (int asked = 1; ; asked++) {
            try {
                return call.run();
            } catch (SocketTimeoutException noAnswer) {
                if (asked == ASKED_AT_MOST) {
                    throw failure(what, noAnswer);
                }
            } catch (RegistryHttp.ForeignAnswer refused) {
                if (asked == ASKED_AT_MOST) {
                    throw failure(what, refused);
                }
                LockSupport.parkNanos(BETWEEN.toNanos());
            } catch (IOException e) {
                throw failure(what, e);
            }
        }
    }

    private RegistryException failure(String what, Exception failed) {
        return new RegistryException("schema registry " + url + ": cannot " + what + ": " + reason(failed), failed);
    }

    /** An unknown host's message is its name and nothing else. */
    private static String reason(Exception failed) {
        return failed instanceof UnknownHostException ? "unknown host " + failed.getMessage() : failed.getMessage();
    }

    private interface Call<T> {
        T run() throws IOException;
    }

    private interface IdOf {
        int of(PublishedSchema schema) throws IOException;
    }
}
