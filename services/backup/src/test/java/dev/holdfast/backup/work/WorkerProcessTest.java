package dev.holdfast.backup.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.GuestSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The lines between a node and its worker. A shell stands for the worker where it is to misbehave. */
@Timeout(60)
class WorkerProcessTest {

    private static final Instant AT = Instant.parse("2026-01-01T12:00:00.123Z");
    private static final GuestSpec SPEC =
            TestGuests.spec("db", "environment: {NOTE: \"two\\nlines ü\"}\nbackup: {to: vault}");

    @TempDir
    Path folder;

    @Test
    void jobsAndResultsArriveAsTheyWereSent() throws IOException {
        WorkerLine proved = WorkerLine.proved(
                new Proof(Proof.Verdict.PROVEN, "ab", "vault", "b", AT, AT, 2, Duration.ZERO, null, "200"));

        String line = WorkerJson.line(job());

        assertThat(line).doesNotContain("\n");
        assertThat(WorkerJson.read(line, WorkerJob.class)).isEqualTo(job());
        assertThat(job().spec().parsed()).isEqualTo(SPEC);
        assertThat(WorkerJson.read(WorkerJson.line(proved), WorkerLine.class)).isEqualTo(proved);
    }

    @Test
    void theWorkerSaysThatItsNodeHasNoFileForTheTarget() throws IOException, InterruptedException {
        BackupFailure failure =
                WorkerProcess.run(job(), _ -> {}, Optional::empty).failure();

        assertThat(failure.kind()).as(failure.reason()).isEqualTo(BackupFailure.Kind.NOT_SET_UP);
        assertThat(failure.reason()).contains("vault");
    }

    @Test
    void aWorkerThatIsKilledGivesAFailure() throws IOException, InterruptedException {
        WorkerLine last = WorkerProcess.run(shell("echo a warning; kill -9 $$"), job(), _ -> {}, Optional::empty);

        assertThat(last.failure().reason()).contains("ended with code 137");
    }

    @Test
    void theWorkerHearsWhyToGiveWay() throws IOException, InterruptedException {
        String script = "read -r job; read -r why; echo '{\"failure\":{\"reason\":\"'$why'\"},\"ofALaterRelease\":1}'";

        WorkerLine last = WorkerProcess.run(shell(script), job(), _ -> {}, () -> Optional.of("node b is stopping"));

        assertThat(last.failure().reason()).isEqualTo("node b is stopping");
    }

    @Test
    void aCancelledWorkerCleansUpBeforeTheNodeGoesOn() {
        Path cleaned = folder.resolve("cleaned");
        String script = "echo '{\"progress\":{\"step\":\"reading\"}}'; cat >/dev/null; touch " + cleaned;
        Thread node = Thread.currentThread();

        assertThatThrownBy(() -> WorkerProcess.run(shell(script), job(), _ -> node.interrupt(), Optional::empty))
                .isInstanceOf(InterruptedException.class);

        assertThat(cleaned).exists();
    }

    private static List<String> shell(String script) {
        return List.of("sh", "-c", script);
    }

    private WorkerJob job() {
        return new WorkerJob(
                folder.resolve("b").toString(),
                "b",
                WorkerJob.Spec.of(SPEC),
                TestGuests.order(7, BackupOrder.Kind.PROVE, null),
                new WorkerJob.Prove(0, "/usr/share", null));
    }
}
