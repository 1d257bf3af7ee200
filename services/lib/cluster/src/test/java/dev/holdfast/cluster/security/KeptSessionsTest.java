package dev.holdfast.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.messaging.security.ReloadingTls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS sessions belong to a context, and so does its key store: the same store means that sessions can be resumed. */
class KeptSessionsTest {

    private final ReloadingTls tls = new ReloadingTls();
    private TestSecrets secrets;
    private NodeSecrets node;
    private KeyStore first;

    @BeforeEach
    void configure(@TempDir Path root) throws IOException {
        secrets = TestSecrets.create(root);
        node = secrets.machine("b");
        tls.configure(new ConfigDef()
                .withClientSslSupport()
                .parse(node.of(ServiceName.BROKER).settings()));
        first = tls.keystore();
    }

    @Test
    void aListThatRefusesNobodyNewKeepsTheSessionsAndIsInForce() throws IOException {
        PeerTls peers = new PeerTls(node.of(ServiceName.BROKER));

        apply(node.accessList().with(new AccessList.Revision(7, "root", "2026-01-01T00:00:00Z", "a user")));

        assertThat(tls.keystore()).isSameAs(first);
        assertThat(peers.list().version()).isEqualTo(7);
    }

    @Test
    void readingTheFilesDerivesNoKeyInThousandsOfRounds() throws Exception {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        first.store(stored, null);

        // DER of INTEGER 10000, the JDK's default number of rounds, after the salt of 20 bytes.
        assertThat(HexFormat.of().formatHex(stored.toByteArray())).doesNotContainPattern("0414.{40}02022710");
    }

    @Test
    void aRevocationEndsThem() throws IOException {
        apply(node.accessList().withRevoked(BigInteger.TEN));

        assertThat(tls.keystore()).isNotSameAs(first);
    }

    @Test
    void aMachineThatIsShutOutEndsThem() throws IOException {
        secrets.machine("a");

        apply(node.accessList().withShutOut("a", secrets.keyOf("a")));

        assertThat(tls.keystore()).isNotSameAs(first);
    }

    @Test
    void aRenewedCertificateEndsThem() throws IOException {
        apply(node.accessList().withLifetime(Duration.ofDays(3)));

        assertThat(tls.keystore()).isNotSameAs(first);
    }

    private void apply(AccessList list) throws IOException {
        new OwnCertificates(TestSecrets.CONFIG, "b", node).apply(list, Instant.now());
        // Two writes may fall into one tick of the file system's clock.
        Files.setLastModifiedTime(AccessList.beside(node.authority()), FileTime.fromMillis(1));
    }
}
