package dev.holdfast.operations.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.schemas.SchemaCatalogue;
import io.confluent.kafka.schemaregistry.client.security.basicauth.BasicAuthCredentialProvider;
import io.confluent.kafka.schemaregistry.client.security.bearerauth.BearerAuthCredentialProvider;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryAccessTest {

    private static final SchemaCatalogue CATALOGUE = SchemaCatalogue.load();

    @TempDir
    private Path folder;

    @Test
    void aRegistryThatWantsANameAndAPasswordGetsThem() throws IOException {
        Path file = file("basic.auth.credentials.source=USER_INFO\nbasic.auth.user.info=holdfast:secret\n");
        try (PlayedRegistry registry = PlayedRegistry.giving(nth -> 100 + nth);
                RegistryClient client =
                        new RegistryClient(registry.url(), RegistryAccess.of(Map.of(RegistryAccess.VARIABLE, file.toString())))) {
            client.register(CATALOGUE, 1);

            String expected = Base64.getEncoder().encodeToString("holdfast:secret".getBytes(StandardCharsets.UTF_8));
            assertThat(registry.credentials()).isEqualTo("Basic " + expected);
        }
    }

    @Test
    void aRegistryThatWantsATokenGetsIt() throws IOException {
        Path file = file("bearer.auth.credentials.source=STATIC_TOKEN\nbearer.auth.token=secret\n");
        try (PlayedRegistry registry = PlayedRegistry.giving(nth -> 100 + nth);
                RegistryClient client = new RegistryClient(registry.url(), RegistryAccess.read(file))) {
            client.register(CATALOGUE, 1);

            assertThat(registry.credentials()).isEqualTo("Bearer secret");
        }
    }

    @Test
    void aTokenIsFetchedFromItsIssuerWithTheSecretOfTheClient() throws IOException {
        try (PlayedRegistry issuer = PlayedRegistry.giving(nth -> nth);
                PlayedRegistry registry = PlayedRegistry.giving(nth -> 100 + nth)) {
            Path file = file("bearer.auth.credentials.source=OAUTHBEARER\nbearer.auth.client.id=a\nbearer.auth.client.secret=b\n"
                    + "bearer.auth.issuer.endpoint.url=" + issuer.url() + "/token\n");

            new RegistryClient(registry.url(), RegistryAccess.read(file)).lookUp(CATALOGUE, 1);

            assertThat(issuer.credentials()).isEqualTo("Basic YTpi");
            assertThat(registry.credentials()).isEqualTo("Bearer issued");
        }
    }

    /** As a user writes one, against Confluent's own names. */
    public static final class OwnProvider implements BearerAuthCredentialProvider, BasicAuthCredentialProvider {

        private String secret;

        @Override
        public String alias() {
            return "OWN";
        }

        @Override
        public void configure(Map<String, ?> settings) {
            secret = (String) settings.get("bearer.auth.own");
        }

        @Override
        public String getBearerToken(URL url) {
            return secret;
        }

        @Override
        public String getUserInfo(URL url) {
            return "a:b";
        }
    }

    @ParameterizedTest
    @CsvSource({"bearer.auth.credentials.source=CUSTOM, Bearer mine", "basic.auth.credentials.source=OWN, Basic YTpi"})
    void aUsersOwnProviderIsFoundByItsClassOrItsAlias(String source, String credentials) throws IOException {
        Path file = file(source + "\nbearer.auth.own=mine\nbearer.auth.custom.provider.class=" + OwnProvider.class.getName());
        try (PlayedRegistry registry = PlayedRegistry.giving(nth -> 100 + nth);
                RegistryClient client = new RegistryClient(registry.url(), RegistryAccess.read(file))) {
            client.lookUp(CATALOGUE, 1);

            assertThat(registry.credentials()).isEqualTo(credentials);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "basic.auth.credentials.source=USERINFO      | 'USERINFO': must be USER_INFO, URL or",
        "bearer.auth.credentials.source=TOKEN        | 'TOKEN': must be STATIC_TOKEN, OAUTHBEARER, CUSTOM or",
        "basic.auth.credentials.source=USER_INFO     | basic.auth.user.info is missing: add it",
        "bearer.auth.credentials.source=STATIC_TOKEN | bearer.auth.token is missing: add it",
        "bearer.auth.credentials.source=OAUTHBEARER  | bearer.auth.client.id is missing: add it",
        "bearer.auth.credentials.source=CUSTOM bearer.auth.custom.provider.class=no.Such | no.Such",
        "basic.auth.credentials.source=URL bearer.auth.credentials.source=CUSTOM         | are both set: remove one",
    }, quoteCharacter = '"')
    void aWrongLoginIsNamedWithItsRemedy(String lines, String message) throws IOException {
        RegistryAccess access = RegistryAccess.read(file(lines.replace(' ', '\n')));
        try (PlayedRegistry registry = PlayedRegistry.giving(nth -> 100 + nth)) {
            assertThatThrownBy(() -> new RegistryClient(registry.url(), access))
                    .isInstanceOf(RegistryException.class)
                    .hasMessageContaining(message);
        }
    }

    @Test
    void anIssuerThatRefusesIsNamed() throws IOException {
        try (PlayedRegistry issuer = PlayedRegistry.refusing(401)) {
            RegistryAccess access = RegistryAccess.read(file("bearer.auth.credentials.source=OAUTHBEARER\nbearer.auth.client.id=a\n"
                    + "bearer.auth.client.secret=sesame\nbearer.auth.issuer.endpoint.url=" + issuer.url()));

            assertThatThrownBy(() -> new RegistryClient(issuer.url(), access))
                    .isInstanceOf(RegistryException.class)
                    .hasMessageContainingAll("no token from " + issuer.url(), "401")
                    .hasMessageNotContaining("sesame");
        }
    }

    @Test
    void withoutAFileNobodyIsNamed() throws IOException {
        try (PlayedRegistry registry = PlayedRegistry.giving(nth -> 100 + nth);
                RegistryClient client = new RegistryClient(registry.url(), RegistryAccess.of(Map.of()))) {
            client.register(CATALOGUE, 1);

            assertThat(registry.credentials()).isEqualTo("none");
        }
    }

    @Test
    void aFileThatOthersMayReadIsRefusedWithTheCommandThatMendsIt() throws IOException {
        Path file = file("basic.auth.user.info=holdfast:secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        assertThatThrownBy(() -> RegistryAccess.read(file))
                .isInstanceOf(RegistryException.class)
                .hasMessage("HOLDFAST_REGISTRY_CONFIG = " + file + ": it holds secrets, but other users can read or write it. Run "
                        + "'chmod 600 " + file + "'");
    }

    @Test
    void whatIsNotAboutAccessIsRefused() throws IOException {
        Path file = file("http.read.timeout.ms=1\n");

        assertThatThrownBy(() -> RegistryAccess.read(file))
                .isInstanceOf(RegistryException.class)
                .hasMessageContaining("'http.read.timeout.ms' is not allowed there: only basic.auth.*, ");
    }

    @Test
    void aFileThatIsNotThereIsNamed() {
        assertThatThrownBy(() -> RegistryAccess.read(folder.resolve("none")))
                .isInstanceOf(RegistryException.class)
                .hasMessage("HOLDFAST_REGISTRY_CONFIG = " + folder.resolve("none") + ": cannot be read: there is no such file");
    }

    @Test
    void aTrustStoreThatCannotBeUsedIsNamedAndNoSecretIs() throws IOException {
        RegistryAccess access = RegistryAccess.read(file("schema.registry.ssl.truststore.location=" + folder
                + "/none.p12\nschema.registry.ssl.truststore.password=secret\n"));

        assertThatThrownBy(() -> new RegistryClient(URI.create("https://127.0.0.1:1"), access))
                .isInstanceOf(RegistryException.class)
                .hasMessageContaining("there is no file " + folder.resolve("none.p12"))
                .hasMessageNotContaining("secret");
        assertThat(access.toString()).doesNotContain("secret");
    }

    private Path file(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("registry.properties"), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file;
    }
}
