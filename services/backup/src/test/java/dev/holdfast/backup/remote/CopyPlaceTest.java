package dev.holdfast.backup.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.backup.OffsiteCopy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyPlaceTest {

    @TempDir
    private Path folder;

    @Test
    void theExampleIsRead() throws BackupException {
        assertThat(CopyPlace.read(Path.of("../../infra/examples/backup/copy.yaml")))
                .isEqualTo(new CopyPlace(
                        "https://s3.example/clinic-backups",
                        "eu-central-1",
                        "change-this-key",
                        "change-this-secret",
                        null,
                        Duration.ofDays(30)));
    }

    @Test
    void aFileFromWindowsWithOtherSpellingsIsRead() throws Exception {
        assertThat(read("\uFEFFAddress: s3:https://s3.example:9000/b/site/\r\n"
                        + "access_key: k\r\nSecret-Key:\ts/+\r\nKEEP: 14 Days\r\n"))
                .isEqualTo(new CopyPlace(
                        "https://s3.example:9000/b/site", "us-east-1", "k", "s/+", null, Duration.ofDays(14)))
                .hasToString("https://s3.example:9000/b/site");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keep: 30d | address | is missing",
                "address: s3://bucket | address | https://HOST/BUCKET",
                "address: https://s3.example | address | https://HOST/BUCKET",
                "address: https://k:test-only@s3.example/b | address | https://HOST/BUCKET",
                "address: https://s3.example/b/../c | address | https://HOST/BUCKET",
                "address: https://s3.example/b;secretKey: test-only | accessKey | is missing",
                "address: /mnt/copy;keep: 30 | keep | for example 30d",
                "address: /mnt/copy;keep: 3000d | keep | at most 366 days"
            })
    void aMistakeNamesItsFieldAndNoSecret(String lines, String field, String remedy) {
        assertThatThrownBy(() -> read(lines.replace(';', '\n')))
                .hasMessageContainingAll(field, remedy)
                .hasMessageNotContaining("test-only");
    }

    @Test
    void aNoteFitsItsFileAndABrokenOneIsATrouble() {
        String text = CopyNote.text(
                new OffsiteCopy(Instant.EPOCH, Instant.EPOCH.plusSeconds(9), "\"\u00e4".repeat(5_000), Instant.EPOCH));

        assertThat(text).hasSizeLessThan(CopyNote.BYTES).isASCII();
        assertThat(CopyNote.read(text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH)
                        .lockedUntil())
                .isEqualTo(Instant.EPOCH.plusSeconds(9));
        for (String broken : List.of("", "{", "[]", "{\"at\":\"soon\"}", "{\"at\":\"+999999999-01-01T00:00:00Z\"}")) {
            assertThat(CopyNote.read(broken.getBytes(StandardCharsets.UTF_8), Instant.EPOCH)
                            .trouble())
                    .contains("cannot be read");
        }
    }

    private CopyPlace read(String text) throws IOException, BackupException {
        return CopyPlace.read(Files.writeString(folder.resolve("copy.yaml"), text));
    }

    @ParameterizedTest
    @CsvSource({
        "http://s3.example/b, true",
        "HTTP://127.0.0.1.example/b, true",
        "http://127.0.0.1:9000/b, false",
        "http://[::1]/b, false",
        "http://localhost/b, false",
        "https://s3.example/b, false",
        "/mnt/copy, false"
    })
    void plainHttpCountsAsUnencryptedExceptOnLoopback(String address, boolean expected) {
        assertThat(new CopyPlace(address, null, null, null, null, Duration.ZERO).isUnencrypted())
                .isEqualTo(expected);
    }
}
