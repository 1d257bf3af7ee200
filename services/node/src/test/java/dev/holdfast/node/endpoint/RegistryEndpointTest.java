package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.messaging.registry.RegistryView;
import dev.holdfast.schemas.SchemaCatalogue;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The built-in registry behind a node's real HTTP server. */
class RegistryEndpointTest {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();

    private static ApplicationContext context;
    private static URI node;

    @BeforeAll
    static void serve() {
        context = ApplicationContext.builder()
                .singletons(new RegistryView(CATALOGUE, SchemaIds.derived(CATALOGUE)))
                .properties(Map.of("micronaut.server.host", "127.0.0.1", "micronaut.server.port", -1))
                .deduceEnvironment(false)
                .banner(false)
                .start();
        node = context.getBean(EmbeddedServer.class).start().getURI();
    }

    @AfterAll
    static void end() {
        context.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/vnd.schemaregistry.v1+json",
                "application/vnd.schemaregistry+json",
                "application/json"
            })
    void itAnswersInTheTypeThatIsAskedFor(String type) throws Exception {
        HttpResponse<String> subjects = send(to("/subjects").header("Accept", type));
        HttpResponse<String> lookUp = send(to("/subjects/guest.specs-value")
                .headers("Accept", type, "Content-Type", type)
                .POST(BodyPublishers.ofString("{\"schema\": \"\\\"int\\\"\"}")));

        assertThat(subjects.headers().firstValue("Content-Type")).contains(type);
        assertThat(subjects.body()).startsWith("[\"");
        assertThat(lookUp.body()).contains("40403");
    }

    @Test
    void aClientThatNamesNoTypeGetsConfluentsAndWritesAreRefused() throws Exception {
        assertThat(send(to("/subjects").header("Accept", "*/*")).headers().firstValue("Content-Type"))
                .contains("application/vnd.schemaregistry.v1+json");
        assertThat(send(to("/subjects/x/versions").POST(BodyPublishers.noBody()))
                        .statusCode())
                .isEqualTo(405);
    }

    private static HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(node.resolve(path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), BodyHandlers.ofString());
        }
    }
}
