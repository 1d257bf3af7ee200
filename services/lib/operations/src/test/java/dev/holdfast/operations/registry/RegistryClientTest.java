package dev.holdfast.operations.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.RegisteredSchemas.RegisteredSchema;
import dev.holdfast.schemas.PublishedSchema;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryClientTest {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();

    @Test
    void aRegistryThatCannotBeReachedIsNamedWithWhatWasAskedOfIt() {
        try (RegistryClient client = new RegistryClient(URI.create("http://127.0.0.1:1/apis/ccompat/v7"), RegistryAccess.OPEN)) {
            assertThatThrownBy(() -> client.lookUp(CATALOGUE, 1))
                    .isInstanceOf(RegistryException.class)
                    .hasMessageStartingWith("schema registry http://127.0.0.1:1/apis/ccompat/v7: cannot get an id for "
                            + "node.heartbeats-value version 1: ");
        }
    }

    @Test
    void everySchemaGetsTheIdThatTheRegistryGivesIt() throws IOException {
        try (PlayedRegistry registry = PlayedRegistry.giving(nth -> 100 + nth);
                RegistryClient client = new RegistryClient(registry.url(), RegistryAccess.OPEN)) {
            assertThat(client.register(CATALOGUE, 1).schemas())
                    .extracting(RegisteredSchema::id)
                    .containsExactlyElementsOf(IntStream.range(0, schemas()).mapToObj(nth -> 100 + nth).toList());
        }
    }

    @Test
    void aRegistryThatRefusesIsNamedWithItsReason() throws IOException {
        try (PlayedRegistry registry = PlayedRegistry.refusing(403);
                RegistryClient client = new RegistryClient(registry.url(), RegistryAccess.OPEN)) {
            assertThatThrownBy(() -> client.register(CATALOGUE, 1))
                    .isInstanceOf(RegistryException.class)
                    .hasMessageStartingWith("schema registry " + registry.url()
                            + ": cannot set compatibility of node.heartbeats-value: not today");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 503})
    void aRegistryThatIsBusyAtEveryFifthRequestGetsAllSchemas(int status) throws IOException {
        try (PlayedRegistry registry = PlayedRegistry.refusingEveryFifth(status);
                RegistryClient client = withoutPauses(registry)) {
            assertThat(client.register(CATALOGUE, 1).schemas())
                    .extracting(RegisteredSchema::id)
                    .containsExactlyElementsOf(IntStream.range(100, 100 + schemas()).boxed().toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"429, 6", "500, 6", "401, 1", "409, 1"})
    void onlyABusyRegistryIsAskedAgainAndNotForEver(int status, int requests) throws IOException {
        try (PlayedRegistry registry = PlayedRegistry.refusing(status);
                RegistryClient client = withoutPauses(registry)) {
            assertThatThrownBy(() -> client.register(CATALOGUE, 1)).hasMessageEndingWith("not today; error code: " + status);
            assertThat(registry.requests()).isEqualTo(requests);
        }
    }

    @Test
    void anAnswerWithoutAnIdIsRefused() throws IOException {
        try (PlayedRegistry registry = PlayedRegistry.giving(_ -> 0);
                RegistryClient client = withoutPauses(registry)) {
            assertThatThrownBy(() -> client.register(CATALOGUE, 1)).hasMessageEndingWith("has no id for node.heartbeats-value");
        }
    }

    private static RegistryClient withoutPauses(PlayedRegistry registry) {
        return new RegistryClient(registry.url(), RegistryAccess.OPEN, Duration.ofSeconds(10), Duration.ZERO);
    }

    @Test
    void idsThatStandForOtherSchemasAlreadyAreRefused() throws IOException {
        PublishedSchema journal = CATALOGUE.published(TopicCatalogue.AUDIT_JOURNAL);
        int taken = journal.id();
        try (PlayedRegistry registry = PlayedRegistry.giving(nth -> taken + nth);
                RegistryClient client = new RegistryClient(registry.url(), RegistryAccess.OPEN)) {
            assertThatThrownBy(() -> client.register(CATALOGUE, 1))
                    .isInstanceOf(RegistryException.class)
                    .hasMessage("schema registry " + registry.url() + ": its ids cannot be used: the id " + taken
                            + " is given to node.heartbeats-value version 1 and derived from the content of "
                            + "audit.journal-value version " + journal.version() + ". Use a registry whose ids start at another number");
        }
    }

    private static int schemas() {
        return CATALOGUE.subjects().stream().mapToInt(subject -> CATALOGUE.versions(subject).size()).sum();
    }

    @Test
    void aPasswordInTheUrlLogsInAndIsNeitherStoredNorShown(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("registry.properties"), "basic.auth.credentials.source=URL");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        try (PlayedRegistry registry = PlayedRegistry.giving(nth -> 100 + nth);
                PlayedRegistry refusing = PlayedRegistry.refusing(403)) {
            RegisteredSchemas registered = new RegistryClient(withLogin(registry), RegistryAccess.read(file)).register(CATALOGUE, 1);

            assertThat(registry.credentials()).isEqualTo("Basic bWU6c2VzYW1l");
            assertThat(registered.registryUrl()).isEqualTo(registry.url().toString());
            assertThatThrownBy(() -> new RegistryClient(withLogin(refusing), RegistryAccess.read(file)).register(CATALOGUE, 1))
                    .hasMessageStartingWith("schema registry " + refusing.url() + ": cannot");
        }
    }

    private static URI withLogin(PlayedRegistry registry) {
        return URI.create(registry.url().toString().replace("://", "://me:sesame@"));
    }
}
