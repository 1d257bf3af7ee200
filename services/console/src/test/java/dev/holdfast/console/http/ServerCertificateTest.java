package dev.holdfast.console.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.security.Pem;
import dev.holdfast.cluster.security.PemIdentity;
import dev.holdfast.cluster.security.TrustedCertificates;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerCertificateTest {

    @TempDir
    Path folder;

    @Test
    void aSelfSignedCertificateIsMadeOnceAndOnlyItsOwnerReadsIt() throws Exception {
        StateFolder state = new StateFolder(folder.resolve("state"));
        ServerCertificate made = ServerCertificate.selfSigned(state, List.of("console.example", "[::1]"));
        Path file = state.root().resolve("self-signed.pem");

        assertThat(ServerCertificate.selfSigned(state, List.of()).fingerprint()).isEqualTo(made.fingerprint());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Pem.certificates(Files.readString(file))
                        .getFirst()
                        .getSubjectAlternativeNames()
                        .toString())
                .contains("[2, console.example]", "[7, 0:0:0:0:0:0:0:1]", "[7, 127.0.0.1]");
    }

    @Test
    @Timeout(120)
    void underTlsCookiesAreSecureAndARenewedCertificateIsShownWithoutARestart() throws Exception {
        Path certificate = folder.resolve("fullchain.pem");
        Path key = folder.resolve("privkey.pem");
        write("EC", true, certificate, key);
        ServerCertificate shown = new ServerCertificate(certificate, key);
        String first = shown.fingerprint();
        try (Server server = Server.bind(TestServer.LOOPBACK, Optional.of(shown))) {
            String login = TestServer.serve(server, folder);
            Certificate old = Pem.certificates(Files.readString(certificate)).getFirst();
            assertThat(ask(server, login, old)).contains("__Host-holdfast-session-8443=", "; Secure");

            Files.writeString(key, "half written");
            Files.setLastModifiedTime(key, FileTime.fromMillis(1000));
            assertThat(shown.fingerprint()).isEqualTo(first);
            assertThat(ask(server, login, old)).contains("303");

            write("RSA", true, certificate, key);
            while (isShown(server, old)) {
                Thread.sleep(50);
            }
            assertThat(ask(
                            server,
                            login,
                            Pem.certificates(Files.readString(certificate)).getFirst()))
                    .contains("303");
        }
    }

    @ParameterizedTest
    @CsvSource({"EC, true, BEGIN PRIVATE KEY", "EC, false, BEGIN EC PRIVATE KEY", "RSA, false, BEGIN RSA PRIVATE KEY"})
    void theUsualFormsOfKeysAreRead(String kind, boolean isPkcs8, String label) throws Exception {
        Path certificate = folder.resolve("fullchain.pem");
        Path key = folder.resolve("privkey.pem");
        write(kind, isPkcs8, certificate, key);
        String text = Files.readString(key);
        Files.writeString(key, text.replace("\n", "\r\n"), StandardCharsets.UTF_16);

        assertThat(text).contains(label);
        assertThat(PemIdentity.keyIn(text).orElseThrow().getAlgorithm()).isEqualTo(kind);
        assertThat(new ServerCertificate(certificate, key).fingerprint()).isNotEmpty();
    }

    @Test
    void aWrongFileIsNamed() throws Exception {
        Path certificate = folder.resolve("fullchain.pem");
        Path key = folder.resolve("privkey.pem");
        write("EC", true, certificate, folder.resolve("right.pem"));
        write("EC", true, folder.resolve("other.pem"), key);

        assertThatThrownBy(() -> new ServerCertificate(certificate, key)).hasMessageContaining("not the key of");
        assertThatThrownBy(() -> new ServerCertificate(key, key)).hasMessageContaining("holds no certificate");
        assertThatThrownBy(() -> new ServerCertificate(certificate, certificate))
                .hasMessageContaining("holds no usable key");
        assertThatThrownBy(() -> new ServerCertificate(certificate, folder.resolve("none.pem")))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("none.pem cannot be read");
    }

    private static void write(String kind, boolean isPkcs8, Path certificate, Path key) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
        generator.initialize(kind.equals("EC") ? 256 : 1024);
        KeyPair pair = generator.generateKeyPair();
        X500Principal name = new X500Principal("CN=console.example");
        Date end = Date.from(Instant.parse("2100-01-01T00:00:00Z"));
        Files.writeString(
                certificate,
                pem(new JcaX509v3CertificateBuilder(name, BigInteger.ONE, new Date(0), end, name, pair.getPublic())
                        .build(new JcaContentSignerBuilder(kind.equals("EC") ? "SHA256withECDSA" : "SHA256withRSA")
                                .build(pair.getPrivate()))));
        Files.writeString(key, isPkcs8 ? pem(new JcaPKCS8Generator(pair.getPrivate(), null)) : traditional(pair));
    }

    /** As openssl writes it: an EC key names its curve, which the JDK's encoding leaves to the PKCS #8 around it. */
    private static String traditional(KeyPair pair) throws IOException {
        return pair.getPrivate() instanceof ECPrivateKey ec
                ? pem(new PemObject(
                        "EC PRIVATE KEY",
                        new org.bouncycastle.asn1.sec.ECPrivateKey(256, ec.getS(), SECObjectIdentifiers.secp256r1)
                                .getEncoded()))
                : pem(pair.getPrivate());
    }

    private static String pem(Object object) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }

    private static boolean isShown(Server server, Certificate certificate) throws Exception {
        try {
            return ask(server, "/", certificate).contains("303");
        } catch (SSLHandshakeException another) {
            return false;
        }
    }

    /** The head of the answer, to a client that trusts only this certificate. */
    private static String ask(Server server, String target, Certificate trusted) throws Exception {
        SSLContext context = TrustedCertificates.only(List.of(trusted));
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.getOutputStream()
                    .write(("GET " + target + " HTTP/1.0\r\nHost: localhost:8443\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return Client.readUntil(socket, "\r\n\r\n");
        }
    }
}
