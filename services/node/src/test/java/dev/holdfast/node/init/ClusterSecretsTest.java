package dev.holdfast.node.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.security.Authority;
import dev.holdfast.cluster.security.AuthorityFiles;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.cluster.security.OwnCertificates;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.encoding.signature.RecordSigner;
import dev.holdfast.messaging.security.AccessList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSecretsTest {

    private static final ClusterConfig CONFIG = new ClusterConfig(
                    "test", Uuid.randomUuid().toString(), new Net("127.99"), List.of("a", "b", "c"), "fast", Optional.empty(),
                    Optional.empty())
            .secured(true);

    @TempDir
    private Path root;

    @Test
    void initEquipsEveryNodeAndKeepsTheAuthorityToItself() throws Exception {
        ClusterFolder folder = init();
        assertThat(ConfigFile.readCluster(folder.clusterYaml()).secure()).isTrue();
        X509Certificate authority = Authority.certificate(folder.secrets().authority());
        for (String node : CONFIG.nodes()) {
            NodeSecrets secrets = folder.node(node).secrets();
            for (ServiceName service : ClusterSecrets.servicesOf(CONFIG, node)) {
                X509Certificate made = Authority.certificate(secrets.identity(service));
                X509Certificate issuer = Authority.certificate(secrets.issuer());
                made.verify(issuer.getPublicKey());
                issuer.verify(authority.getPublicKey());
                made.checkValidity();
                assertThat(made.getSubjectX500Principal().getName()).isEqualTo("CN=" + service + ",OU=" + node + ",O=test");
                assertThat(made.getExtendedKeyUsage().contains(KeyPurposeId.id_kp_serverAuth.getId())).isEqualTo(service == ServiceName.BROKER);
            }
            assertThat(secrets.signer("id")).isInstanceOf(RecordSigner.class);
            assertThat(Files.readString(folder.secrets().signingKeyOf(node))).isNotBlank();
            assertThat(secrets.folder().resolve("authority.key")).doesNotExist();
            assertThat(Authority.certificate(secrets.identity(ServiceName.ADMINISTRATOR)).getSubjectX500Principal().getName())
                    .as("it is shut out with its node").contains("OU=" + node);
        }
        assertThat(folder.secrets().administrator()).isPresent();
    }

    @Test
    void nobodyElseMayReadWhatIsSecret() throws IOException {
        init();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(each -> each.toString().contains("security")).toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as(file.toString()).isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------");
            }
        }
    }

    @Test
    void aNewCertificateHasAnotherKeyAndTheSigningKeyStays() throws IOException {
        ClusterFolder folder = init();
        NodeSecrets a = folder.node("a").secrets();
        X509Certificate before = Authority.certificate(a.identity(ServiceName.BROKER));
        String signing = Files.readString(a.signingKey());
        folder.secrets().issue(a, CONFIG, "a", Duration.ofDays(3));
        X509Certificate after = Authority.certificate(a.identity(ServiceName.BROKER));
        assertThat(after.getPublicKey()).isNotEqualTo(before.getPublicKey());
        assertThat(after.getNotAfter().toInstant()).isBefore(Instant.now().plus(Duration.ofDays(4)));
        assertThat(Files.readString(a.signingKey())).isEqualTo(signing);
    }

    @Test
    void initNeverWritesOverSecrets() throws IOException {
        init();
        Files.delete(new ClusterFolder(root).clusterYaml());
        assertThatThrownBy(this::init).isInstanceOf(ExistingData.class);
    }

    @Test
    void withoutTheAuthorityNoCertificateIsMade() throws IOException {
        ClusterFolder folder = init();
        Files.delete(folder.secrets().folder().resolve("authority.key"));
        NodeSecrets a = folder.node("a").secrets();
        assertThatThrownBy(() -> folder.secrets().issue(a, CONFIG, "a", Authority.VALID))
                .isInstanceOf(IOException.class).hasMessageContaining("authority.key");
    }

    @Test
    void anAuthorityThatWasReplacedElsewhereDoesNotWriteOverTheCertificatesOfANode(@TempDir Path elsewhere) throws IOException {
        ClusterFolder folder = init();
        NodeSecrets a = folder.node("a").secrets();
        String newer = new AuthorityFiles(new ClusterSecrets(elsewhere)).prepare(CONFIG, 2);
        new OwnCertificates(CONFIG, "a", a).apply(
                a.accessList().withAuthorities(List.of(newer), "b").with(new AccessList.Revision(2, "", "", "")), Instant.now());
        assertThatThrownBy(() -> folder.secrets().issue(a, CONFIG, "a", Authority.VALID)).hasMessageContaining("replaced elsewhere");
        assertThat(a.authority()).hasContent(newer);
    }

    private ClusterFolder init() throws IOException {
        ClusterFolder folder = new ClusterFolder(root);
        new ClusterInit(folder).create(CONFIG);
        return folder;
    }
}
