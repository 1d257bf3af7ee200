package dev.holdfast.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.restic.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With the real lock of a restic that was killed on a host of another name. */
@Tag("long")
@Timeout(120)
class LeftLockTest {

    private static final List<String> ELSEWHERE =
            List.of("unshare", "--map-root-user", "--uts", "sh", "-c", "hostname elsewhere && exec \"$@\"", "sh");

    @TempDir
    private Path temp;

    private TestTarget vault;
    private Path locks;

    @BeforeEach
    void anEmptyRepository() throws Exception {
        vault = TestTarget.create();
        vault.seed("db");
        locks = vault.folder().resolve("db/locks");
        assumeTrue(elsewhere("true").waitFor() == 0, "unshare --uts is not allowed here");
    }

    @Test
    void afterTheNextBackupItHoldsUpNeitherCheckNorThinning() throws Exception {
        killOnceLocked("restic", "backup", "--no-cache", "--stdin");
        Repository full = new Repository(vault.fullRights(), "db", temp.resolve("work"));
        assertThatThrownBy(() -> full.run(List.of("prune"), _ -> {})).hasMessageContaining("locked");

        backUp();

        assertThat(locks).isEmptyDirectory();
        assertThat(elsewhere("restic", "check", "--no-cache").waitFor()).isZero();
        full.run(List.of("prune"), _ -> {});
    }

    @Test
    void anExclusiveLockStays() throws Exception {
        // It holds its lock while it waits for the new password.
        Path pipe = temp.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        killOnceLocked("restic", "key", "passwd", "--no-cache", "--new-password-file", pipe.toString());

        assertThatThrownBy(this::backUp).hasMessageContaining("locked");

        assertThat(locks).isNotEmptyDirectory();
    }

    private void backUp() throws Exception {
        TestBackups.make(vault.target(), SmallNode.SPEC, Files.createDirectories(temp.resolve("files")), temp);
    }

    private void killOnceLocked(String... command) throws IOException, InterruptedException {
        Process restic = elsewhere(command);
        while (restic.isAlive() && List.of(locks.toFile().list()).stream().noneMatch(name -> name.length() == 64)) {
            Thread.sleep(20);
        }
        restic.toHandle().destroyForcibly();
        restic.waitFor();
    }

    private Process elsewhere(String... command) throws IOException {
        List<String> all = new ArrayList<>(ELSEWHERE);
        all.addAll(List.of(command));
        ProcessBuilder builder =
                new ProcessBuilder(all).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment()
                .putAll(Map.of(
                        "RESTIC_REPOSITORY", locks.getParent().toString(), "RESTIC_PASSWORD", TestTarget.PASSWORD));
        return builder.start();
    }
}
