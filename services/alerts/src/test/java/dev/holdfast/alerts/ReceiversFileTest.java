package dev.holdfast.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How alerts.yaml is read, refused and installed. */
class ReceiversFileTest {

    @TempDir
    private Path folder;

    private ReceiversFile file;

    @BeforeEach
    void begin() {
        file = new ReceiversFile(new NodeFolder(folder));
    }

    @Test
    void theExampleIsValidAlsoWithItsOptionalParts() {
        String example = ReceiversFile.checkedText(Path.of("../../infra/examples/alerts.yaml"));

        assertThat(file.check(example)).containsExactly("e-mail");
        assertThat(file.check(example.replaceAll("(?m)^# (\\w+:|  url:)", "$1")))
                .containsExactly("e-mail", "webhook", "dead man's switch");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileFromWindowsWithTabsAndOtherLetterCaseIsRead(String encoding) throws IOException {
        String text = "\uFEFFE-Mail:\r\n\tHost: mail\r\n\tSecurity: TLS\r\n\tuser: u\r\n\tpassword_file: pw\r\n"
                + "\tfrom: h@example.org\r\n\tTO: a@example.org; b@example.org\r\n";
        Files.writeString(file.path(), text, Charset.forName(encoding));
        Files.writeString(folder.resolve("pw"), "\uFEFF0123 \u00e4\r\n", Charset.forName(encoding));

        Receivers.Mail mail = file.read().email().orElseThrow();

        assertThat(mail.port()).isEqualTo(465);
        assertThat(mail.to()).containsExactly("a@example.org", "b@example.org");
        assertThat(file.secrets()).containsExactly("0123 \u00e4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ~~                                                  | is empty
            s3cret                                              | must be a mapping of fields
            console: https://c                                  | names no receiver
            webhook: https://h/s3cret                           | webhook must be a mapping of fields
            webhook: {url: h/s3cret}                            | line 1: webhook.url must be a URL
            webhook: {url: 'file://h/s3cret'}                   | webhook.url must be a URL
            webhook: {url: *s3cret}                             | line 1: it is not YAML
            webhook: {url:https://h/s3cret}                     | this is not a known field
            webhook: {link: https://h/s3cret}                   | webhook.link is not a known field. Known fields: url,
            webhook: {urlFile: https://h/s3cret}                | the file that webhook.urlFile names does not exist
            webhook: {url: http://h/s3cret, URL: x}             | webhook.url is given twice
            webhook: {url: http://h/s3cret, urlFile: x}         | webhook.urlFile is given beside url
            webhook: {url: http://h/s3cret, caFile: none.pem}   | none.pem' must be a readable file of certificates
            {webhook: {url: http://h}, noQuorumAfter: 2}        | noQuorumAfter = '2' must be from 10s to 1h
            email: {from: a@b, to: a@b}                         | email.host is missing
            email: {host: 'smtp://u:s3cret@h'}                  | email.host = '...@h' must be only a name
            email: {host: 'h:25'}                               | email.host = 'h:25' must be only a name
            email: {host: h, port: 70000}                       | email.port = '70000' must be a number
            email: {host: h, security: yes}                     | email.security = 'yes' must be starttls, tls or none
            email: {host: h, password: s3cret}                  | email.user is missing
            email: {host: h, user: u, password: !s3cret }       | email.password must have one value
            email: {host: h, from: a@b}                         | email.to is missing
            email: {host: h, from: a@b, to: "a@b\\r\\nBcc: c@d"} | email.to = 'a@b Bcc: c@d' must be a plain address
            """)
    void aMistakeIsNamedWithoutItsSecret(String text, String message) {
        assertThatThrownBy(() -> file.check(text))
                .isInstanceOf(UnusableReceivers.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void anInstalledFileIsReadableOnlyByItsOwner() throws IOException {
        Files.createFile(folder.resolve("node.yaml"));
        Files.writeString(file.path(), "old");

        file.install("webhook: {url: 'http://localhost/hook'}");

        assertThat(file.check()).containsExactly("webhook");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())))
                .isEqualTo("rw-------");
    }
}
