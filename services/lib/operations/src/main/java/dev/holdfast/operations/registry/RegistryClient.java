package dev.holdfast.operations.registry;

import com.fasterxml.jackson.core.JacksonException;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.RegisteredSchemas.RegisteredSchema;
import dev.holdfast.schemas.PublishedSchema;
import dev.holdfast.schemas.SchemaCatalogue;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import io.confluent.kafka.schemaregistry.client.rest.entities.Config;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.concurrent.locks.LockSupport;

/** Asks a schema registry through Confluent's client, and asks again after a failure that may pass. */
public final class RegistryClient implements AutoCloseable {

    /** Somebody waits for the answers. */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

    private static final int ASKED_AT_MOST = 3;
    /** The pause doubles each time, so a busy registry gets 15.5 s. */
    private static final int ASKED_AT_MOST_IF_BUSY = 6;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final int SCHEMAS_KEPT = 1_000;
    /** The client's own code for an answer that is none of the API's, such as a page. */
    private static final int FOREIGN_ANSWER = 50005;

    /** Without its login. */
    private final URI url;

    private final SchemaRegistryClient client;
    private final Duration firstPause;

    /**
     * @param url base of the API, for Apicurio with {@code /apis/ccompat/v7}
     * @param access as whom it is asked
     * @throws RegistryException if the client cannot use what {@code access} says, a file that is not there for example
     */
    public RegistryClient(URI url, RegistryAccess access) {
        this(url, access, ANSWER_WITHIN, FIRST_PAUSE);
    }

    RegistryClient(URI url, RegistryAccess access, Duration answerWithin, Duration firstPause) {
        this.url = URI.create(RegisteredSchemas.withoutLogin(url.toString()));
        this.firstPause = firstPause;
        try {
            this.client =
                    new CachedSchemaRegistryClient(new ConfluentSetup(access, answerWithin).connect(url), SCHEMAS_KEPT);
        } catch (IOException wrong) {
            throw new RegistryException("schema registry " + this.url + ": " + wrong.getMessage(), wrong);
        } catch (RuntimeException | ServiceConfigurationError | LinkageError unusable) {
            // The errors come from a user's credential provider whose jar is incomplete.
            throw new RegistryException(
                    "schema registry " + this.url + ": " + access + " cannot be used: " + reason(unusable), unusable);
        }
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
            call("set compatibility of " + subject, () -> client.updateConfig(subject, new Config("BACKWARD")));
        }
        return forEach(catalogue, version, schema -> client.register(schema.subject(), new AvroSchema(schema.schema())));
    }

    /**
     * Asks for the id of every schema of the build and registers nothing.
     *
     * @param version version of the record that is returned, see {@link RegisteredSchemas}
     * @throws RegistryException if the registry cannot be reached or does not know a schema, or if its ids could not be
     *     told from derived ones, see {@link RegisteredSchemas#ambiguity}
     */
    public RegisteredSchemas lookUp(SchemaCatalogue catalogue, long version) {
        return forEach(catalogue, version, schema -> client.getId(schema.subject(), new AvroSchema(schema.schema())));
    }

    /**
     * Text of the schema with that id.
     *
     * @throws RegistryException if the registry cannot be reached or does not know the id
     */
    public String schema(int id) {
        return call("read schema " + id, () -> client.getSchemaById(id).canonicalString());
    }

    /**
     * Whether a schema could follow the newest one of the subject.
     *
     * @param schema text of the schema
     * @throws RegistryException if the registry cannot be reached or does not know the subject
     */
    public boolean isCompatible(String subject, String schema) {
        return call("compare with " + subject, () -> client.testCompatibility(subject, new AvroSchema(schema)));
    }

    @Override
    public void close() {
        call("close its client", () -> {
            client.close();
            return null;
        });
    }

    private RegisteredSchemas forEach(SchemaCatalogue catalogue, long version, IdOf idOf) {
        List<RegisteredSchema> registered = new ArrayList<>();
        for (String subject : catalogue.subjects()) {
            for (PublishedSchema schema : catalogue.versions(subject)) {
                int id = call("get an id for " + subject + " version " + schema.version(), () -> idOf.of(schema));
                if (id == 0) {
                    // What the client makes of an answer without an id.
                    throw new RegistryException("schema registry " + url + ": its answer has no id for " + subject);
                }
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

    /**
     * Everything asked here may be asked again: what is registered keeps its id. Real registries have been seen to carry a
     * request out and never to answer it, and to answer one with a page that there is no such resource, but not the next.
     */
    private <T> T call(String what, Call<T> call) {
        for (int asked = 1; ; asked++) {
            try {
                return call.run();
            } catch (IOException | RestClientException | RuntimeException failed) {
                if (asked >= attempts(failed)) {
                    throw new RegistryException(
                            "schema registry " + url + ": cannot " + what + ": " + reason(failed), failed);
                }
                LockSupport.parkNanos(firstPause.toNanos() << (asked - 1));
            }
        }
    }

    private static int attempts(Exception failed) {
        return switch (failed) {
            case RestClientException refused when isBusy(refused.getStatus()) -> ASKED_AT_MOST_IF_BUSY;
            case RestClientException refused when isForeign(refused) -> ASKED_AT_MOST;
            case SocketTimeoutException _, JacksonException _ -> ASKED_AT_MOST;
            default -> 1;
        };
    }

    private static boolean isBusy(int status) {
        return status == 408 || status == 429 || status >= 500;
    }

    /** A refused login often comes without JSON, from a proxy. */
    private static boolean isForeign(RestClientException refused) {
        return refused.getErrorCode() == FOREIGN_ANSWER && refused.getStatus() != 401 && refused.getStatus() != 403;
    }

    /** Some messages are only a name, and some quote a whole page. */
    static String reason(Throwable failed) {
        return switch (failed) {
            case RestClientException refused when isForeign(refused) ->
                "the answer (HTTP " + refused.getStatus() + ") is not from a schema registry";
            case RestClientException refused when refused.getErrorCode() == FOREIGN_ANSWER ->
                "refused; error code: " + refused.getStatus();
            case RestClientException refused ->
                refused.getMessage().replaceFirst("^null;", "refused;").replaceFirst(" 0$", " " + refused.getStatus());
            case JacksonException _ -> "the answer is not from a schema registry";
            case UnknownHostException _ -> "unknown host " + failed.getMessage();
            case NoSuchFileException _ -> "there is no file " + failed.getMessage();
            case RuntimeException _ when failed.getCause() != null -> reason(failed.getCause());
            default -> Objects.toString(failed.getMessage(), failed.toString());
        };
    }

    private interface Call<T> {
        T run() throws IOException, RestClientException;
    }

    private interface IdOf {
        int of(PublishedSchema schema) throws IOException, RestClientException;
    }
}
