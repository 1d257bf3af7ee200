package dev.holdfast.console.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.Person;
import dev.holdfast.messaging.security.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterAccountsTest {

    private static final ClusterConfig CONFIG = new ClusterConfig(
                    "clinic",
                    "A".repeat(22),
                    new Net("127.99"),
                    List.of("a", "b", "c"),
                    "fast",
                    Optional.empty(),
                    Optional.empty())
            .secured(true);

    @TempDir
    Path root;

    @Test
    void onlyABrokersRefusalOfThePasswordIsAWrongPassword() {
        assertThat(ClusterAccounts.meaningOf(new SaslAuthenticationException("no")))
                .isEqualTo(new Proof.Refused());
        assertThat(ClusterAccounts.meaningOf(new SslAuthenticationException("no")))
                .isInstanceOf(Proof.NoAnswer.class);
        assertThat(ClusterAccounts.meaningOf(new TimeoutException("no"))).isInstanceOf(Proof.NoAnswer.class);
    }

    @Test
    void theRoleIsThatOfTheAccessListWhileItHasTheSamePassword() {
        AccessList list = AccessList.NONE.withPerson("nightshift", Optional.of(Person.with(Role.OPERATE, "new")));

        assertThat(ClusterAccounts.inList(list, "nightshift", Tokens.hash("new")))
                .isEqualTo(new Proof.Proven(Role.OPERATE));
        assertThat(ClusterAccounts.inList(list, "nightshift", Tokens.hash("old")))
                .isEqualTo(new Proof.Refused());
        assertThat(ClusterAccounts.inList(list, "dayshift", Tokens.hash("new"))).isEqualTo(new Proof.Refused());
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "x\" tokenauth=\"true", "ends with \\", "two\nlines\r", "$0 \\\" ;"})
    void kafkaReadsATypedPasswordAsItWasTyped(String password) {
        Credentials typed = Credentials.NameAndPassword.typed("nightshift", password, root);

        assertThat(JaasContext.loadClientContext(typed.settings()).configurationEntries())
                .singleElement()
                .satisfies(entry -> assertThat(entry.getOptions())
                        .isEqualTo(Map.of("username", "nightshift", "password", password)));
        assertThat(typed.toString()).doesNotContain(password);
    }

    @Test
    void theConsoleReadsAsTheAuditorUnlessTheEnvironmentNamesAUser() throws IOException {
        ClusterFolder folder = new ClusterFolder(root);
        assertThat(LeastRights.auditor(CONFIG, folder, Map.of())).isEmpty();
        folder.secrets().create(CONFIG);

        assertThat(LeastRights.auditor(CONFIG, folder, Map.of()))
                .contains(new Credentials.NameAndPassword(
                        "auditor",
                        folder.secrets().passwordOf("auditor"),
                        folder.secrets().authority()));
        assertThat(LeastRights.auditor(CONFIG, folder, Map.of("HOLDFAST_USER", "nightshift")))
                .isEmpty();
        assertThat(LeastRights.auditor(CONFIG.secured(false), folder, Map.of())).isEmpty();
    }

    @Test
    void theNewestFileOfAuthoritiesIsTrusted() throws IOException {
        ClusterFolder folder = new ClusterFolder(root);
        Path ofNode = folder.node("b").secrets().authority();
        writeAuthority(folder.secrets().authority(), 2);

        writeAuthority(ofNode, 1);
        assertThat(LeastRights.authority(CONFIG, folder))
                .isEqualTo(folder.secrets().authority());
        writeAuthority(ofNode, 3);
        assertThat(LeastRights.authority(CONFIG, folder)).isEqualTo(ofNode);
    }

    private static void writeAuthority(Path file, long version) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "certificates");
        Files.writeString(
                AccessList.beside(file),
                AccessList.NONE
                        .with(new AccessList.Revision(version, "", "", ""))
                        .json());
    }
}
