package dev.holdfast.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.host.process.NativeCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example's PostgreSQL, on data that its own account made. */
@Tag("long")
class PostgresProofTest {

    private static final Path INITDB = Path.of("/usr/lib/postgresql/15/bin/initdb");

    @TempDir
    private static Path folder;

    private static ProofNode node;
    private static GuestSpec example;

    @BeforeAll
    static void makeDatabase() throws IOException, InterruptedException {
        ProofNode.assumeSandbox();
        Assumptions.assumeTrue(Files.exists(INITDB), "PostgreSQL 15 is not installed; infra/ci/prepare installs it");
        Assumptions.assumeTrue(NativeCalls.effectiveUser() == 0, "only root can run a program as postgres");
        node = new ProofNode(folder);
        example = ProofNode.spec(Files.readString(Path.of("../../infra/examples/postgresql.yaml")))
                .with(GuestSpec::address, "10.77.0.50");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        Path password = Files.writeString(node.data.resolve("password"), "from-a-file\n");
        ProofNode.run("chown", "-R", "postgres:", node.data.toString());
        assertThat(ProofNode.run(
                        "setpriv",
                        "--reuid=postgres",
                        "--regid=postgres",
                        "--clear-groups",
                        INITDB.toString(),
                        "--no-sync",
                        "--locale=C",
                        "--wal-segsize=1",
                        "--auth=scram-sha-256",
                        "--pwfile=" + password,
                        "-D",
                        node.data + "/data"))
                .isZero();
        Files.writeString(node.data.resolve("data/pg_hba.conf"), "host all all samenet scram-sha-256\n");
        Files.setPosixFilePermissions(
                Files.move(password, node.cluster.resolve("password")), PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void itAnswersItsCommandProbe() throws Exception {
        Proof proof = node.prove(example);

        assertThat(proof.verdict()).as(proof.detail()).isEqualTo(Verdict.PROVEN);
        node.assertNothingIsLeft();
    }

    @Test
    void itAnswersAQueryWithAPasswordFromAFile() throws Exception {
        Proof proof = node.prove(example.with(
                GuestSpec::probe,
                ProbeSpec.Sql.builder()
                        .set(ProbeSpec.Sql::url, "jdbc:postgresql://${address}:${port}/postgres")
                        .set(ProbeSpec.Sql::user, "postgres")
                        .set(ProbeSpec.Sql::password, "secret-file:" + node.cluster.resolve("password"))
                        .set(ProbeSpec.Sql::query, "SELECT count(*) FROM pg_class")
                        .build()));

        assertThat(proof.verdict()).as(proof.detail()).isEqualTo(Verdict.PROVEN);
    }

    @Test
    void aBackupWithoutADatabaseFailsAndGetsNoEmptyOne(@TempDir Path other) throws Exception {
        Proof proof = new ProofNode(other).prove(example);

        assertThat(proof.detail()).endsWith("the backup holds no database");
        assertThat(proof.verdict()).isEqualTo(Verdict.FAILED);
    }
}
