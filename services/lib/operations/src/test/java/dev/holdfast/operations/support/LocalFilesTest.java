package dev.holdfast.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterFolder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalFilesTest {

    private static final String LOG = "a/logs/node.log";

    private final Secrets secrets = new Secrets();
    private final BundleContents contents = new BundleContents(secrets);

    @TempDir
    private Path data;

    @TempDir
    private Path elsewhere;

    @Test
    void aHugeLogGivesItsNewestWholeLines() throws IOException {
        try (RandomAccessFile log = new RandomAccessFile(write(LOG, "oldest\n").toFile(), "rw")) {
            log.seek(5L << 30);
            log.writeBytes("\n" + "an old line\n".repeat(10) + "the newest line\n");
        }
        write("a/logs/node.1.log", "rotated\n");

        assertThat(collect(30, 1000))
                .containsEntry(LOG, "an old line\nthe newest line\n")
                .doesNotContainKey("a/logs/node.1.log");
        assertThat(contents.text()).contains("newest part of 5.0 GiB");
    }

    @Test
    void noCutLeavesAPartOfASecret() throws IOException {
        secrets.add("QQQQQQQQ");
        Path log = write(LOG, "x".repeat(70_000) + " QQQQQQQQ token=QQ -----BEGIN PRIVATE KEY-----QQ-----END end");

        for (int bytes = 3; bytes < 70; bytes++) {
            String tail = new String(FileTail.read(log, bytes, secrets).bytes(), StandardCharsets.UTF_8);
            assertThat(tail).doesNotContain("Q").hasSizeLessThanOrEqualTo(bytes).endsWith("end");
        }
    }

    @Test
    void bytesThatAreNoTextPassUnchangedAndSecretsAmongThemAreMasked() throws IOException {
        byte[] random = new byte[20_000];
        new Random(16).nextBytes(random);
        String noise = new String(random, StandardCharsets.ISO_8859_1);
        secrets.add("größer-als");
        write(LOG, noise + new String("größer-als".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));

        assertThat(collect(50_000, 50_000)).containsEntry(LOG, noise + "(masked)");
    }

    @Test
    void aPasswordThatIsAlsoANameDoesNotHideOtherPasswords() throws IOException {
        secrets.add("password");
        write(LOG, "tried password=other\n");

        assertThat(collect(100, 100)).containsEntry(LOG, "tried (masked)=(masked)\n");
    }

    @Test
    void theRotatedFileFillsTheShareOfALogThatIsShort() throws IOException {
        write(LOG, "line 4\n");
        write("a/logs/node.1.log", "line 1\nline 2\nline 3\n");
        write("a/logs/guard.log", "");
        write("a/logs/guard.log.1", "before\n");

        assertThat(collect(21, 1000))
                .containsEntry(LOG, "line 4\n")
                .containsEntry("a/logs/node.1.log", "line 2\nline 3\n")
                .containsEntry("a/logs/guard.log.1", "before\n");
    }

    @Test
    void atTheLimitOfAllLogsThoseOfGuestsAreLeftOutFirst() throws IOException {
        write("a/logs/guest-db.log", "line 1\n");
        write(LOG, "line 1\n");
        write("b/logs/node.log", "line 1\n");

        assertThat(collect(100, 14)).containsOnlyKeys("contents.txt", LOG, "b/logs/node.log");
        assertThat(contents.text()).contains("a/logs/guest-db.log: The logs reached their limit of 14 B");
    }

    @Test
    void linkedFoldersAreNotFollowed() throws IOException {
        Files.createDirectories(elsewhere.resolve("logs"));
        Files.writeString(elsewhere.resolve("logs/node.log"), "foreign");
        Files.writeString(elsewhere.resolve("node.yaml"), "foreign");
        Files.createSymbolicLink(data.resolve("a"), elsewhere);
        Files.createSymbolicLink(Files.createDirectory(data.resolve("b")).resolve("logs"), elsewhere.resolve("logs"));
        Files.createSymbolicLink(data.resolve("cluster.yaml"), elsewhere.resolve("node.yaml"));

        assertThat(collect(100, 1000)).containsOnlyKeys("contents.txt");
        assertThat(contents.missing())
                .allMatch(each -> each.why().contains("symbolic link"))
                .extracting(BundleContents.Missing::part)
                .containsExactly("cluster.yaml", "a/", "b/logs/");
    }

    private Map<String, String> collect(int bytesPerLog, long bytesOfAllLogs) throws IOException {
        Path zip = elsewhere.resolve("support.zip");
        try (SupportZip bundle = new SupportZip(zip, false, contents)) {
            var selection = new LocalFiles.Selection(bytesPerLog, bytesOfAllLogs, true);
            new LocalFiles(new ClusterFolder(data), selection, secrets, contents).addTo(bundle, List.of("a", "b"));
            bundle.complete();
        }
        return Zips.read(zip);
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(data.resolve(file).getParent());
        return Files.writeString(data.resolve(file), text, StandardCharsets.ISO_8859_1);
    }
}
