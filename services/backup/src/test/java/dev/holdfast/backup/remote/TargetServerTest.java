package dev.holdfast.backup.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.backup.TargetFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(120)
class TargetServerTest {

    @TempDir
    private Path temp;

    @Test
    void anAppendOnlyServerRefusesToDeleteAndHandsOnTheNoteOfItsRoom() throws Exception {
        TestTarget vault = TestTarget.create();
        Path note = Files.createDirectory(vault.folder().resolve("_space")).resolve("config");
        assertThat(TargetServer.facts(vault.target())).isEqualTo(new TargetFacts(true, null, null));

        Files.writeString(note, "{\"free\":5000000000,\"total\":9000000000,\"at\":\"2026-01-02T03:04:05Z\"}  ");
        assertThat(TargetServer.facts(vault.target()))
                .isEqualTo(new TargetFacts(true, 5_000_000_000L, Instant.parse("2026-01-02T03:04:05Z")));

        Files.writeString(note, "{\"free\":50");
        assertThat(TargetServer.facts(vault.target())).isEqualTo(new TargetFacts(true, null, null));
        assertThat(TargetServer.facts(vault.fullRights()).refusesDeletion()).isFalse();
    }

    @Test
    void aWrongLoginIsNotTakenForARefusalToDelete() {
        Target wrong =
                new Target("vault", TestTarget.create().target().address().replace("node:", "x:"), "key", null, 0);

        assertThatThrownBy(() -> TargetServer.facts(wrong)).hasMessageContaining("refuses the login");
    }

    @Test
    void aServerWithItsOwnCertificateIsTrustedOnlyByAFileThatHoldsIt() throws Exception {
        TestTarget.needTools();
        String request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=vault"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out vault.pem 2>/dev/null && cat key.pem vault.pem > both.pem";
        assertThat(new ProcessBuilder("sh", "-c", request)
                        .directory(temp.toFile())
                        .start()
                        .waitFor())
                .isZero();
        TestTarget vault =
                TestTarget.onOwnServer("--cert=" + temp.resolve("vault.pem"), "--key=" + temp.resolve("key.pem"));
        Path file = vault.writeFile(temp.resolve("vault.yaml"));
        Files.writeString(file, "certificate: both.pem\n", StandardOpenOption.APPEND);
        NodeFolder node = new NodeFolder(temp.resolve("a"));
        TargetFile.install(node, TargetFile.read(file));
        Files.delete(temp.resolve("both.pem"));

        Target trusting = TargetFile.ofNode(node, "vault");
        assertThat(TargetFile.path(node, "vault"))
                .content()
                .contains("BEGIN CERTIFICATE")
                .doesNotContain("PRIVATE KEY");
        assertThat(TargetServer.facts(trusting).refusesDeletion()).isFalse();
        assertThat(new Catalogue(trusting, temp).guests()).isEmpty();

        Target doubting = vault.target()
                .with(RunOptions.NODE.withLimits(Duration.ofMinutes(1), Duration.ZERO, Duration.ofSeconds(1)));
        assertThatThrownBy(() -> TargetServer.facts(doubting)).hasMessageContaining("shows a certificate");
        assertThatThrownBy(new Catalogue(doubting, temp)::guests).hasMessageContaining("shows a certificate");
    }
}
