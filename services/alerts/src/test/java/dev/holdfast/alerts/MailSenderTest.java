package dev.holdfast.alerts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.DummySSLServerSocketFactory;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.alert.AlertMessage.Kind;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a real SMTP server gets. Its certificate names localhost only. */
class MailSenderTest {

    private static final String LOGIN = "user: holdfast, password: s3cret";
    private static final Alert ALERT =
            new Alert("trouble-7", "clinic", "a", Kind.TROUBLE, "db waits", List.of(), "Der Gast l\u00e4uft nicht.");

    @TempDir
    private static Path folder;

    private static GreenMail server;

    @BeforeAll
    static void start() throws Exception {
        Path keys = folder.resolve("server.p12");
        List<String> keytool = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        keytool.addAll(
                List.of("-genkeypair -alias mail -keyalg EC -dname CN=localhost -storepass changeit".split(" ")));
        keytool.addAll(List.of("-ext", "san=dns:localhost", "-keystore", keys.toString()));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(keys.toFile(), "changeit".toCharArray());
        Files.write(folder.resolve("ca.crt"), store.getCertificate("mail").getEncoded());
        System.setProperty(DummySSLServerSocketFactory.GREENMAIL_KEYSTORE_FILE_PROPERTY, keys.toString());
        server = new GreenMail(new ServerSetup[] {onLoopback("smtp"), onLoopback("smtps")});
        server.start();
        server.setUser("holdfast@example.org", "holdfast", "s3cret");
    }

    private static ServerSetup onLoopback(String protocol) {
        ServerSetup setup = new ServerSetup(0, "127.0.0.1", protocol);
        setup.setServerStartupTimeout(60_000);
        return setup;
    }

    @AfterAll
    static void stop() {
        server.stop();
        System.clearProperty(DummySSLServerSocketFactory.GREENMAIL_KEYSTORE_FILE_PROPERTY);
    }

    @BeforeEach
    void empty() throws Exception {
        server.purgeEmailFromAllMailboxes();
    }

    @Test
    void theSendersProcessDeliversOverTlsToEachAddress() throws Exception {
        ReceiversFile file = receivers(true, "host: localhost, security: tls, caFile: ca.crt, " + LOGIN);

        Outcome outcome = new SenderProcess(file.node()).send(Channel.EMAIL, ALERT, Outbox.LIMIT);

        assertThat(outcome).isEqualTo(Outcome.sent(Channel.EMAIL));
        assertThat(server.getReceivedMessages()).hasSize(2);
        MimeMessage mail = server.getReceivedMessages()[0];
        assertThat(mail.getSubject()).isEqualTo("[Holdfast clinic] db waits");
        assertThat(mail.getHeader("From")).containsExactly("holdfast@example.org");
        assertThat(mail.getHeader("To")).containsExactly("night@example.org, it@example.org");
        assertThat(mail.getHeader("Auto-Submitted")).containsExactly("auto-generated");
        assertThat(mail.getSentDate()).isNotNull();
        assertThat(mail.getContent().toString().lines())
                .containsExactly(
                        "Der Gast l\u00e4uft nicht.",
                        "",
                        "Console: https://console/",
                        "Sent by node a of cluster clinic.");
    }

    @Test
    void aRepeatByAnotherNodeHasTheSameMessageId() throws IOException {
        ReceiversFile file = receivers(false, "host: localhost, security: none");

        AlertSender.send(file, Channel.EMAIL, ALERT);
        AlertSender.send(
                file,
                Channel.EMAIL,
                new Alert(ALERT.id(), "clinic", "c", ALERT.kind(), "db waits", List.of(), "again"));

        assertThat(server.getReceivedMessages())
                .hasSize(4)
                .extracting(MimeMessage::getMessageID)
                .containsOnly("<trouble-7@clinic.holdfast>");
    }

    @Test
    void lineBreaksAddNoHeaderAndEndNoMessage() throws Exception {
        String breaks = "x\r\nBcc: other@example.org\r\n.\r\nQUIT";
        Alert alert = new Alert(breaks, "clinic", "a", Kind.OVER, breaks, List.of(breaks), breaks);

        AlertSender.send(receivers(false, "host: localhost, security: none"), Channel.EMAIL, alert);

        assertThat(server.getReceivedMessages()).hasSize(2);
        MimeMessage mail = server.getReceivedMessages()[0];
        assertThat(mail.getHeader("Bcc")).isNull();
        assertThat(mail.getSubject()).isEqualTo("[Holdfast clinic] x  Bcc: other example.org  .  QUIT");
        assertThat(mail.getContent().toString()).contains("QUIT", "Sent by node a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | host: localhost, security: none, user: holdfast, password: s3cret2 | refused the login
            false | host: localhost, user: holdfast, password: s3cret                  | no TLS with localhost
            true  | host: localhost, security: tls                                     | no TLS with localhost
            true  | host: 127.0.0.1, security: tls, caFile: ca.crt                     | No subject alternative names
            """)
    void aWrongPasswordOrAnUnprovenServerGetsNoMail(boolean tls, String fields, String reason) throws IOException {
        Outcome outcome = AlertSender.send(receivers(tls, fields), Channel.EMAIL, ALERT);

        assertThat(outcome.reach()).isEqualTo(Outcome.Reach.NONE);
        assertThat(outcome.detail()).contains(reason).doesNotContain("s3cret");
        assertThat(server.getReceivedMessages()).isEmpty();
    }

    @Test
    void aServerWithoutStartTlsIsToldNoPassword() throws Exception {
        try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<String> heard = new FutureTask<>(() -> {
                try (Socket client = plain.accept()) {
                    client.getOutputStream().write("220 ready\r\n250-hello\r\n250 AUTH PLAIN\r\n".getBytes(US_ASCII));
                    return new String(client.getInputStream().readAllBytes(), US_ASCII);
                }
            });
            Thread.startVirtualThread(heard);

            Outcome outcome = AlertSender.send(
                    receivers(plain.getLocalPort(), "host: localhost, user: holdfast, password: s3cret"),
                    Channel.EMAIL,
                    ALERT);

            assertThat(outcome.detail()).contains("STARTTLS is required");
            assertThat(heard.get()).startsWith("EHLO").doesNotContain("AUTH", "MAIL");
        }
    }

    private static ReceiversFile receivers(boolean tls, String fields) throws IOException {
        return receivers((tls ? server.getSmtps() : server.getSmtp()).getPort(), fields);
    }

    private static ReceiversFile receivers(int port, String fields) throws IOException {
        ReceiversFile file = new ReceiversFile(new NodeFolder(folder));
        Files.writeString(file.path(), """
                email: {port: %d, from: holdfast@example.org, to: [night@example.org, it@example.org], %s}
                console: https://console/
                """.formatted(port, fields));
        return file;
    }
}
