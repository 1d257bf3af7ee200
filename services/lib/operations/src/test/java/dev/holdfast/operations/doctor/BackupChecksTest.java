package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.guest.BackupPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupChecksTest {

    @TempDir
    private Path folder;

    private List<NodeFolder> nodes() {
        return List.of(new ClusterFolder(folder).node("a"), new ClusterFolder(folder).node("b"));
    }

    private List<Check> checks(Duration prove) {
        BackupPolicy policy = BackupPolicy.builder()
                .set(BackupPolicy::to, "vault")
                .set(BackupPolicy::every, Duration.ofDays(1))
                .set(BackupPolicy::prove, prove)
                .build();
        return BackupChecks.of(List.of(policy), nodes(), folder.toString());
    }

    @Test
    void aMissingProgramAndAMissingTargetFileAreWarnings() throws IOException {
        Files.createFile(folder.resolve("restic")).toFile().setExecutable(true);
        TargetFile.install(nodes().getFirst(), new Target("vault", "/srv/backups", "a long password", null, 0));

        assertThat(checks(Duration.ofDays(7)))
                .extracting(Check::name, Check::where, Check::verdict)
                .containsExactly(
                        tuple("restic", "cluster", Verdict.OK),
                        tuple("bubblewrap", "cluster", Verdict.WARN),
                        tuple("iproute2", "cluster", Verdict.WARN),
                        tuple("backup-target", "a", Verdict.OK),
                        tuple("backup-target", "b", Verdict.WARN));
    }

    @Test
    void whatNoGuestNeedsIsNotChecked() {
        assertThat(checks(null)).extracting(Check::name).contains("restic").doesNotContain("bubblewrap");
        assertThat(BackupChecks.of(List.of(), nodes(), "")).isEmpty();
    }
}
