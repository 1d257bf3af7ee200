package dev.holdfast.console.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.security.Authority;
import dev.holdfast.messaging.security.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class FileCopierTest {
    private static final ClusterConfig CONFIG = new ClusterConfig(
                    "clinic",
                    "A".repeat(22),
                    new Net("127.99"),
                    List.of("a", "b", "c"),
                    "fast",
                    Optional.empty(),
                    Optional.empty())
            .secured(true);

    private final Path state;
    private final ClusterFolder cluster;
    private final ClusterFolder copy;
    private final FileCopier copier;

    FileCopierTest(@TempDir Path root) throws IOException {
        state = Files.createDirectory(root.resolve("state"));
        cluster = new ClusterFolder(root.resolve("cluster"));
        copy = new ClusterFolder(root.resolve("copy"));
        copier = new FileCopier(state);
        cluster.secrets().create(CONFIG);
    }

    @Test
    void theCopyHasNoKeyAndFollowsANewPasswordAndAuthority() throws IOException {
        copier.copyCluster(CONFIG, cluster, Map.of(), copy);
        cluster.secrets().keepPassword("auditor", "new");
        Files.writeString(cluster.secrets().authority(), "another");

        copier.copyCluster(CONFIG, cluster, Map.of(), copy);

        assertThat(ConfigFile.readCluster(copy.clusterYaml())).isEqualTo(CONFIG);
        assertThat(secrets()).containsExactlyInAnyOrder("authority.pem", "access.json", "auditor.password");
        assertThat(copy.secrets().passwordOf("auditor")).hasContent("new");
        assertThat(copy.secrets().authority()).hasContent("another");
    }

    @Test
    void withoutThePasswordAVoterSignsOneCertificateOfTheAuditor() throws IOException {
        cluster.secrets().equip(cluster.node("a").secrets(), CONFIG, "a");
        copier.copyCluster(CONFIG, cluster, Map.of(), copy);
        Files.delete(cluster.secrets().passwordOf("auditor"));
        Path certificate = LeastRights.certificate(copy);

        copier.copyCluster(CONFIG, cluster, Map.of(), copy);
        String first = Files.readString(certificate);
        copier.copyCluster(CONFIG, cluster, Map.of(), copy);

        assertThat(certificate).hasContent(first);
        assertThat(secrets()).containsExactlyInAnyOrder("authority.pem", "access.json", "console-auditor.pem");
        assertThat(Authority.certificate(certificate).getSubjectX500Principal().getName())
                .isEqualTo("CN=auditor,OU=a,O=clinic");
        assertThat(LeastRights.auditor(CONFIG, copy, Map.of()))
                .contains(
                        new Credentials.Certificate(certificate, copy.secrets().authority()));
    }

    @Test
    void aNamedUserGetsItsPasswordAndTheAdministratorIsNeverALogin() throws IOException {
        Path password = Files.writeString(cluster.root().resolve("mine"), "secret");
        Files.delete(cluster.secrets().passwordOf("auditor"));
        Files.delete(cluster.secrets().passwordOf("operator"));

        assertThatThrownBy(() -> copier.copyCluster(CONFIG, cluster, Map.of(), copy))
                .hasMessageContaining("security password auditor");
        copier.copyCluster(
                CONFIG, cluster, Map.of("HOLDFAST_USER", "Wall", "HOLDFAST_PASSWORD_FILE", password.toString()), copy);

        assertThat(copy.secrets().passwordOf("wall")).hasContent("secret");
    }

    @Test
    void noLinkInTheConsolesOwnFolderIsFollowed() throws IOException {
        Path target = copy.root().resolve("key.pem");
        Files.createSymbolicLink(state.resolve("key.pem"), cluster.secrets().administratorIdentity());
        Files.createSymbolicLink(state.resolve("tls"), cluster.secrets().folder());
        Path plain =
                Files.writeString(Files.createDirectory(state.resolve("own")).resolve("key.pem"), "plain");

        copier.copy(plain, target);

        for (String link : List.of("key.pem", "tls/authority.key")) {
            assertThatThrownBy(() -> copier.copy(state.resolve(link), target)).hasMessageContaining("link");
        }
        assertThat(target).hasContent("plain");
    }

    private String[] secrets() {
        return Objects.requireNonNull(copy.secrets().folder().toFile().list());
    }
}
