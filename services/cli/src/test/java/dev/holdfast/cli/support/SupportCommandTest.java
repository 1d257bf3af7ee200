package dev.holdfast.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.cli.Holdfast;
import dev.holdfast.operations.support.CommandOutput;
import dev.holdfast.operations.support.Zips;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole command, on the folder of a cluster that is down. */
class SupportCommandTest {

    private static final String CLUSTER = """
            name: clinic
            clusterId: AAAAAAAAAAAAAAAAAAAAAA
            net: '127.98'
            nodes: [a, b, c]
            profile: default
            registryUrl: https://clinic:LEAK%2Dregistry@registry.invalid
            """;

    @TempDir
    private Path data;

    @TempDir
    private Path out;

    private Path zip;

    @BeforeEach
    void aClusterThatIsDown() throws IOException {
        zip = out.resolve("support.zip");
        write("cluster.yaml", CLUSTER);
        for (String node : List.of("a", "b")) {
            write(node + "/node.yaml", "node: " + node + "\n" + CLUSTER);
            write(node + "/logs/node.log", "started " + node + "\n");
        }
    }

    @Test
    void aClusterThatIsDownGivesWhatIsOnDiskAndSaysWhatIsMissing() throws IOException {
        CommandOutput answer = support("-o", "json");

        assertThat(answer.code()).as(answer.err()).isZero();
        Map<String, String> files = Zips.read(zip);
        assertThat(files)
                .containsOnlyKeys(
                        "contents.txt",
                        "version.txt",
                        "doctor.txt",
                        "cluster.yaml",
                        "a/node.yaml",
                        "a/logs/node.log",
                        "b/node.yaml",
                        "b/logs/node.log");
        assertThat(files.get("version.txt")).startsWith("holdfast ").contains("Java ");
        assertThat(files.get("doctor.txt")).contains("FAIL");
        assertThat(files.get("contents.txt"))
                .contains("Cluster: clinic", "Written: 20", "specifications could not be read")
                .contains(files.keySet().stream()
                        .filter(name -> !name.equals("contents.txt"))
                        .toList())
                .containsPattern("cluster.journal: .*is down")
                .containsPattern("c/logs/: .*another host");
        JsonNode result = new ObjectMapper().readTree(answer.out());
        assertThat(result.get("file").asText()).isEqualTo(zip.toString());
        assertThat(result.get("bytes").asLong()).isEqualTo(Files.size(zip));
        assertThat(result.get("missing").findValuesAsText("part"))
                .containsExactlyInAnyOrder(
                        "status.txt",
                        "settings.txt",
                        "replicas.txt",
                        "events.txt",
                        "guests/",
                        "cluster.journal",
                        "c/logs/");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(zip)))
                .isEqualTo("rw-------");
        assertThat(out.toFile().list()).containsExactly("support.zip");
    }

    @Test
    void theSecretsOfFenceDevicesStayOutAndAreMaskedInLogs() throws IOException {
        write("a/security/fencing/bmc", "LEAK-bmc\n");
        write("a/logs/node.log", "ipmitool -P LEAK-bmc failed\n");

        support();

        assertThat(Zips.read(zip))
                .doesNotContainKey("a/security/fencing/bmc")
                .containsEntry("a/logs/node.log", "ipmitool -P (masked) failed\n");
    }

    @Test
    void theReceiversOfAlertsStayOutAndTheirSecretsAreMaskedInLogs() throws IOException {
        write(
                "a/alerts.yaml",
                "email: {host: h, from: a@b, to: a@b, user: u, password: LEAK-mail}\nwebhook: {urlFile: url}");
        write("a/url", "https://chat.invalid/LEAK-hook\n");
        write("a/logs/node.log", "tried LEAK-mail and https://chat.invalid/LEAK-hook\n");

        support();

        assertThat(Zips.read(zip))
                .doesNotContainKeys("a/alerts.yaml", "a/url")
                .containsEntry("a/logs/node.log", "tried (masked) and (masked)\n");
    }

    @Test
    void theFilesOfBackupTargetsStayOutAndTheirSecretsAreMaskedInLogs() throws IOException {
        write(
                "a/backup/targets/vault.yaml",
                "address: rest:https://node:LEAK%2Flogin@vault.invalid/\npassword: LEAK-key\n");
        write("b/backup/targets/broken.yaml", "password: 'LEAK-broken'\n[");
        write("a/logs/node.log", "tried LEAK/login, LEAK%2Flogin, LEAK-key and LEAK-broken\n");

        support();

        Map<String, String> files = Zips.read(zip);
        assertThat(files).containsEntry("a/logs/node.log", "tried (masked), (masked), (masked) and (masked)\n");
        assertThat(files.toString()).doesNotContain("LEAK", "backup/targets/vault.yaml=");
    }

    @Test
    void noSecretIsAnywhereInTheFileOrOnTheScreen() throws IOException {
        for (String file : List.of(
                "security/authority.key",
                "security/administrator.pem",
                "a/security/node.key",
                "a/machine/replication-key",
                "a/volumes/db/live/node.log",
                "a/kafka/guest.specs-0/0.log",
                "a/run/node.log",
                "a/memories/db",
                "a/logs/guest-db.log",
                "a/logs/guest-db.log.1",
                "a/logs/dump.log",
                "a/logs/heap.hprof",
                "links/control",
                "notes.txt")) {
            write(file, "LEAK in " + file);
        }
        write("security/operator.password", "LEAK-operator\n");
        write("a/node.yaml", "node: a\n" + CLUSTER + "# password: LEAK in a comment\n");
        write("a/logs/guard.log", """
                login with LEAK-operator failed
                registry refused LEAK-registry
                started --token=LEAK1 jdbc:pg://shop:LEAK2@db/shop https://LEAK3@host/
                Authorization: Bearer LEAK4
                -----BEGIN PRIVATE KEY-----
                LEAK5
                -----END PRIVATE KEY-----
                the end
                """);
        Files.createSymbolicLink(data.resolve("a/logs/supervisor.log"), data.resolve("security/authority.key"));

        CommandOutput answer = support();

        Map<String, String> files = Zips.read(zip);
        assertThat(files + answer.out() + answer.err()).doesNotContain("LEAK");
        assertThat(files.get("a/logs/guard.log"))
                .startsWith("login with (masked) failed\n")
                .endsWith("the end\n");
        assertThat(files.get("cluster.yaml")).contains("https://(masked)@registry.invalid");
        assertThat(files.get("contents.txt")).containsPattern("a/logs/supervisor.log: .*symbolic link");
    }

    @Test
    void theLogsOfGuestsAreIncludedOnRequestAndWithAWarning() throws IOException {
        write("a/logs/guest-db.log", "patient 7, password=LEAK\n");

        support("--with-guest-logs");

        assertThat(Zips.read(zip)).containsEntry("a/logs/guest-db.log", "patient 7, password=(masked)\n");
        assertThat(Zips.read(zip).get("contents.txt")).contains("may hold personal data");
    }

    @Test
    void aDamagedClusterFileStillGivesTheLogsAndItsErrorIsMasked() throws IOException {
        write("cluster.yaml", CLUSTER.replace("https://", "ftp://"));

        CommandOutput answer = support("-o", "json");

        assertThat(answer.code()).as(answer.err()).isZero();
        assertThat(Zips.read(zip)).containsKeys("cluster.yaml", "a/logs/node.log", "b/logs/node.log");
        assertThat(answer.out()).contains("registryUrl");
        assertThat(Zips.read(zip) + answer.out() + answer.err()).doesNotContain("LEAK");
    }

    @Test
    void aFileIsReplacedOnlyWithForce() throws IOException {
        Files.writeString(zip, "older");

        CommandOutput refused = support();

        assertThat(refused.code()).isEqualTo(ExitCode.USAGE);
        assertThat(refused.err()).contains("--force");
        assertThat(zip).hasContent("older");
        assertThat(support("--force").code()).isZero();
        assertThat(Zips.read(zip)).containsKey("contents.txt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--log-size=0", "--log-size=17", "--since=yesterday", "--since=2999-01-01T00:00:00Z"})
    void aWrongOptionIsNamedAndNothingIsWritten(String option) {
        CommandOutput answer = support(option);

        assertThat(answer.code()).isEqualTo(ExitCode.USAGE);
        assertThat(answer.err()).contains(option.split("="));
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void aFolderWithoutAClusterGivesNoFile() {
        data = data.resolve("typo");

        assertThat(support().code()).isEqualTo(ExitCode.NO_ANSWER);
        assertThat(out).isEmptyDirectory();
    }

    private CommandOutput support(String... options) {
        List<String> arguments = new ArrayList<>(List.of("support", zip.toString(), "--data", data.toString()));
        arguments.addAll(List.of(options));
        return SupportCommand.run(Holdfast.commandLine(), arguments);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(data.resolve(file).getParent());
        Files.writeString(data.resolve(file), text);
    }
}
