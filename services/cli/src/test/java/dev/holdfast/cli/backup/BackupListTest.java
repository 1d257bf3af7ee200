package dev.holdfast.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.archive.TestBackups;
import dev.holdfast.cli.Holdfast;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.view.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupListTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private int backup(String... arguments) {
        Stream<String> group = Stream.of("--data", folder.resolve("no-cluster").toString(), "backup");
        return Holdfast.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(Stream.concat(group, Stream.of(arguments)).toArray(String[]::new));
    }

    @Test
    @Tag("long")
    void theFileOfATargetIsEnoughToListItsBackups() throws Exception {
        TestTarget vault = TestTarget.create();
        Path files = Files.createDirectory(folder.resolve("files"));
        Files.writeString(files.resolve("table"), "rows");
        Backup made = TestBackups.make(
                vault.target(),
                Guests.of(
                        "db",
                        RestartPolicy.DEFAULT,
                        Duration.ofSeconds(5),
                        null,
                        NodeRules.ANY,
                        RequestedState.STARTED),
                files,
                folder.resolve("scratch"));
        String file = vault.writeFile(folder.resolve("vault.yaml")).toString();

        assertThat(backup("list", "--from", file)).isEqualTo(ExitCode.OK);
        assertThat(backup("list", "wiki", "--from", file)).isEqualTo(ExitCode.USAGE);

        assertThat(out.toString().lines().toList().getLast())
                .startsWith("db ")
                .contains(Backup.shortId(made.id()), "2026-03-01 02:00 UTC");
        assertThat(err.toString())
                .contains("no backups of 'wiki'")
                .doesNotContain(TestTarget.PASSWORD, TestTarget.LOGIN_PASSWORD);
    }

    @Test
    void wrongOptionsAreRefusedBeforeAnyClusterIsAsked() {
        assertThat(backup("list", "--wait", "soon")).isEqualTo(ExitCode.USAGE);
        assertThat(backup("proofs", "--year", "2025", "--since", "1h")).isEqualTo(ExitCode.USAGE);
        assertThat(backup("proofs", "--html", folder.toString())).isEqualTo(ExitCode.USAGE);

        assertThat(err.toString()).contains("--wait 'soon'", "--since and --year", "must be a file");
    }
}
