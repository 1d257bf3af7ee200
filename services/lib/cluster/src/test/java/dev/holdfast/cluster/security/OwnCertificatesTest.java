package dev.holdfast.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.ClockJump;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnCertificatesTest {

    private final Instant now = Instant.now();
    private TestSecrets secrets;
    private NodeSecrets a;
    private OwnCertificates own;

    @BeforeEach
    void equip(@TempDir Path root) throws IOException {
        secrets = TestSecrets.create(root);
        a = secrets.machine("a");
        own = new OwnCertificates(TestSecrets.CONFIG, "a", a);
    }

    @Test
    void theyAreRenewedAfterHalfOfTheirTimeAndNotBefore() throws IOException {
        own.apply(a.accessList().withLifetime(Duration.ofMinutes(10)), now);
        assertThat(own.renewDue(now.plusSeconds(290))).isFalse();
        assertThat(own.renewDue(now.plusSeconds(310))).isTrue();
        assertThat(a.certificates().values()).hasSize(6).containsOnly(now.plusSeconds(910).truncatedTo(ChronoUnit.SECONDS));
    }

    @Test
    void aWrongClockMakesNoCertificateThatOthersRefuse() throws IOException {
        assertThat(own.renewDue(Instant.EPOCH)).isFalse();
        assertThat(own.renewDue(now.plus(Duration.ofDays(3000)))).isTrue();
        assertThat(Authority.certificate(a.identity(ServiceName.BROKER)).getNotBefore()).isBefore(now);
    }

    @Test
    void aClockThatIsBehindTakesNeitherFilesNorCertificatesBack() throws IOException {
        Instant written = now.plus(Duration.ofDays(900));
        Files.setLastModifiedTime(a.authority(), FileTime.from(written));

        own.apply(a.accessList().withLifetime(Duration.ofDays(3)), Instant.EPOCH);

        assertThat(Files.getLastModifiedTime(a.authority()).toInstant()).isAfter(written);
        assertThat(Files.getLastModifiedTime(AccessList.beside(a.authority())).toInstant()).isAfter(written);
        assertThat(a.certificates().values()).allMatch(written.plus(Duration.ofDays(2))::isBefore);
    }

    @Test
    void oneThatWasMadeByHandStaysForHalfOfItsOwnTime() throws IOException {
        secrets.cluster().issue(a, TestSecrets.CONFIG, "a", Duration.ofDays(30));
        assertThat(own.renewDue(now.plus(Duration.ofDays(14)))).isFalse();
        assertThat(own.renewDue(now.plus(Duration.ofDays(16)))).isTrue();
    }

    @Test
    void aDamagedFileIsMadeAnew() throws IOException {
        Files.write(a.identity(ServiceName.QUORUM), new byte[] {-1, 0});
        assertThat(own.renewDue(now)).isTrue();
        assertThat(a.certificates()).containsKey("quorum");
    }

    @Test
    void theIssuerOfTheNodesOtherMachineIsNotTaken() throws IOException {
        String before = Files.readString(a.issuer());
        own.apply(a.accessList().withIssuers(Map.of("a", Files.readString(secrets.machine("a").issuer()))), now);
        assertThat(a.issuer()).hasContent(before);
    }

    @Test
    void aNodeWithoutAnIssuerSaysSoAndIsOverdueThirtyDaysBeforeTheEnd() throws IOException {
        Files.delete(a.issuer());
        assertThat(own.renewDue(now.plus(Authority.VALID))).isFalse();
        AccessReport report = AccessReport.parse(AccessReport.of(new NodeConfig(TestSecrets.CONFIG, "a"), a).line()).orElseThrow();
        assertThat(report.renews()).isFalse();
        assertThat(Duration.between(report.overdue(), report.end())).hasDays(30);
    }

    @Test
    void onlyAJumpPastTheEndOfAllOfThemIsNoted() throws IOException {
        Path note = ClockJump.beside(a.authority());
        assertThat(own.renewDue(now.plus(Duration.ofDays(500)))).isTrue();
        assertThat(note).doesNotExist();

        Instant ahead = now.plus(Duration.ofDays(3650));
        assertThat(own.renewDue(ahead)).isTrue();
        assertThat(ClockJump.recent(note, ahead)).isPresent();
    }
}
