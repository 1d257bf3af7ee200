package dev.holdfast.messaging.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamingTrustTest {

    /** Valid for the year 2027, and some days before. */
    private static final String CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBdTCCASegAwIBAgIUKRQHa8JRU5a71Ii1VmWeSQ6UocUwBQYDK2VwMDAxETAP
            BgNVBAoMCGhvbGRmYXN0MQowCAYDVQQLDAFiMQ8wDQYDVQQDDAZicm9rZXIwHhcN
            MjYxMjIzMDcwMTM4WhcNMjcxMjIzMDcwMTM4WjAwMREwDwYDVQQKDAhob2xkZmFz
            dDEKMAgGA1UECwwBYjEPMA0GA1UEAwwGYnJva2VyMCowBQYDK2VwAyEAeYwn+cGN
            KY7n1b0ZxQr7BF/V2eWvK51ADDhYHRXBOzWjUzBRMB0GA1UdDgQWBBRaolUBFOUR
            vEIaHdPSj33MDSJp/jAfBgNVHSMEGDAWgBRaolUBFOURvEIaHdPSj33MDSJp/jAP
            BgNVHRMBAf8EBTADAQH/MAUGAytlcANBAO9xP1rQFlDCQYxCSyo8fpA0vjmR5yY7
            BiYQFA1D8MOKuo90AwtuQYtwTO/0DyCOH6+jtxZV0cur+estu8894w8=
            -----END CERTIFICATE-----
            """;

    @Test
    void whoeverRefusesACertificateSaysWhatItTakesForNow() throws Exception {
        assertThat(at("2029-03-02T06:00:00Z"))
                .startsWith("the certificate of CN=broker,OU=b,O=holdfast expired at 2027-12-23T")
                .endsWith("; the clock of this host shows 2029-03-02T06:00:00Z");
        assertThat(at("1970-01-01T00:00:05Z"))
                .startsWith("the certificate of CN=broker,OU=b,O=holdfast is valid only from 2026-12-23T")
                .endsWith("; the clock of this host shows 1970-01-01T00:00:05Z");
        assertThat(at("2027-06-01T00:00:00Z")).isEmpty();
    }

    @Test
    void aClockThatIsBehindCountsAsTheTimeOfTheOwnFiles() throws Exception {
        assertThat(isValidByFiles("1970", "2027")).isTrue();
        assertThat(isValidByFiles("1970", "2029")).as("expired before the files were written").isFalse();
        assertThat(isValidByFiles("1970", "2025")).as("later than all that is known").isFalse();
        assertThat(isValidByFiles("2029", "2027")).as("expired by the clock").isFalse();
        assertThat(isValidByFiles("2027", "2037")).as("the clock suffices").isFalse();
    }

    private static boolean isValidByFiles(String clock, String files) throws CertificateException {
        return NamingTrust.isValidOnlyByFiles(
                chain(), Instant.parse(clock + "-06-01T00:00:00Z"), Instant.parse(files + "-06-01T00:00:00Z"));
    }

    private static String at(String now) throws CertificateException {
        return NamingTrust.outOfDate(chain(), Instant.parse(now)).orElse("");
    }

    private static X509Certificate[] chain() throws CertificateException {
        return new X509Certificate[] {(X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(CERTIFICATE.getBytes(StandardCharsets.US_ASCII)))};
    }

    @Test
    void forThirtyDaysAfterAJumpOfTheClockWhatEndedWithinItIsTaken(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("clock-jump");
        Instant clock = Instant.parse("2037-01-01T00:00:00Z");
        assertThat(NamingTrust.endWithinJump(chain(), clock, file)).as("without a jump").isEmpty();

        Files.writeString(file, new ClockJump(Instant.parse("2027-01-01T00:00:00Z"), clock).text());
        assertThat(NamingTrust.endWithinJump(chain(), clock.plus(Duration.ofDays(29)), file)).isPresent();
        assertThat(NamingTrust.endWithinJump(chain(), clock.plus(Duration.ofDays(31)), file)).isEmpty();
        assertThat(NamingTrust.endWithinJump(chain(), Instant.parse("2029-01-01T00:00:00Z"), file)).as("the clock was set").isEmpty();

        Files.writeString(file, new ClockJump(Instant.parse("2028-01-01T00:00:00Z"), clock).text());
        assertThat(NamingTrust.endWithinJump(chain(), clock, file)).as("expired before the jump").isEmpty();
    }
}
