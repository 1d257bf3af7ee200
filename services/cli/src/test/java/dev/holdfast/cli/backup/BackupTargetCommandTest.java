package dev.holdfast.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cli.Holdfast;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The whole commands, on the folder of a cluster that is down. Nodes a and b are on this machine. */
@Tag("long")
@Timeout(120)
class BackupTargetCommandTest {

    private static final String CLUSTER =
            "name: clinic\nclusterId: AAAAAAAAAAAAAAAAAAAAAA\nnet: '127.98'\nnodes: [a, b, c]\nprofile: default\n";
    private static final String KEEP =
            "Keep this password outside the cluster. Without it nobody can read the backups, you included.";

    @TempDir
    private Path data;

    private String file;

    @BeforeEach
    void aCluster() throws IOException {
        file = data.resolve("vault.yaml").toString();
        Files.writeString(data.resolve("cluster.yaml"), CLUSTER);
        for (String node : List.of("a", "b")) {
            Files.createFile(
                    Files.createDirectories(data.resolve(node + "/run")).resolve(HostsFile.NAME));
            Files.writeString(data.resolve(node + "/node.yaml"), "node: " + node + "\n" + CLUSTER);
        }
    }

    @Test
    void anEmptyTargetIsPreparedAndInstalled() throws IOException {
        TestTarget vault = TestTarget.empty();
        vault.writeFile(Path.of(file));

        assertThat(run(0, "set", file))
                .containsOnlyOnce(KEEP)
                .contains("It refuses to delete", "Installed on a, b", "same command on c");

        assertThat(vault.folder().resolve("_holdfast/config")).exists();
        assertThat(run(0, "list")).containsPattern("vault +http://127.0.0.1:\\d+/\\w+ +- +a,b");
    }

    @Test
    void checkSaysWhatItFoundAndFailsForAMissingFileAndForATargetThatDeletes() throws IOException {
        TestTarget vault = TestTarget.create();
        vault.writeFile(Path.of(file));
        assertThat(run(0, "set", file, "--name", "Cellar")).doesNotContain(KEEP);

        assertThat(run(0, "check", "cellar", "-o", "json"))
                .contains("\"refusesDeletion\":true", "\"freeBytes\":null", "\"ok\":true");
        assertThat(run(2, "check", "vault")).contains("Its targets: cellar");
        Files.delete(data.resolve("b/backup/targets/cellar.yaml"));
        assertThat(run(1, "check")).contains("missing or different on b");

        Files.writeString(Path.of(file), TargetFile.text(vault.fullRights()));
        assertThat(run(1, "check", "--from", file))
                .contains("does not refuse to delete")
                .containsPattern("Room: .* free");
    }

    @Test
    void checkFailsForATargetThatTakesNoData() throws IOException {
        TestTarget vault = TestTarget.create();
        vault.writeFile(Path.of(file));
        Path locks = vault.folder().resolve("_holdfast/locks");
        Files.delete(locks);
        Files.createSymbolicLink(locks, Path.of("nowhere"));

        assertThat(run(1, "check", "--from", file)).contains("cannot store data");
    }

    @Test
    void setChangesNothingOverAWrongPasswordALostTargetOrAnotherPassword() throws IOException {
        TestTarget vault = TestTarget.create();
        Files.writeString(
                Path.of(file), TargetFile.text(vault.target()).replace(TestTarget.PASSWORD, "test-only-other"));
        assertThat(run(1, "set", file)).contains("this password does not open");
        assertThat(data.resolve("a/backup")).doesNotExist();

        Files.copy(
                Path.of(file),
                Files.createDirectories(data.resolve("a/backup/targets")).resolve("vault.yaml"));
        vault.writeFile(Path.of(file));
        assertThat(run(1, "set", file)).contains("installed with another password");
        run(0, "set", file, "--force");

        FileTree.discard(vault.folder().resolve("_holdfast"));
        assertThat(run(1, "set", file)).contains("is empty now");
        assertThat(vault.folder()).isEmptyDirectory();
    }

    @Test
    void renewMakesALostRepositoryAnew() throws Exception {
        TestTarget vault = TestTarget.create();
        TargetFile.install(new NodeFolder(data.resolve("a")), vault.target());
        new Catalogue(vault.target(), data.resolve("work")).admit("db");
        assertThat(run(1, "renew", "vault", "db")).contains("Nothing was changed");
        FileTree.discard(vault.folder().resolve("db"));

        run(0, "renew", "vault", "db");

        assertThat(vault.folder().resolve("db/config")).exists();
    }

    /** Returns all that was printed, which never holds a secret. */
    private String run(int code, String... words) {
        List<String> arguments = new ArrayList<>(List.of("backup", "target"));
        arguments.addAll(List.of(words));
        arguments.addAll(List.of("--data", data.toString()));
        StringWriter printed = new StringWriter();
        PrintWriter both = new PrintWriter(printed, true);
        int actual = Holdfast.commandLine().setOut(both).setErr(both).execute(arguments.toArray(String[]::new));
        assertThat(actual).as(printed.toString()).isEqualTo(code);
        assertThat(printed.toString()).doesNotContain("test-only");
        return printed.toString();
    }
}
