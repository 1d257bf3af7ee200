package dev.holdfast.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.archive.TestBackups;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.GuestSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proofs of what real restic has stored at a real target. */
@Tag("long")
class RestoredProofTest {

    @TempDir
    private Path folder;

    @Test
    void aBackupIsProvenUntilItsDataIsDamagedAndTheLiveVolumeIsNotTouched() throws Exception {
        ProofNode.assumeSandbox();
        TestTarget vault = TestTarget.create();
        ProofNode node = new ProofNode(folder);
        Path live = Files.createDirectories(node.cluster.resolve("a/volumes/shop/live"));
        byte[] table = new byte[300_000];
        new Random(1).nextBytes(table);
        Files.write(live.resolve("table"), table);
        GuestSpec spec = ProofNode.script("[ $(wc -c <table) = 300000 ] && rm table && touch ready && sleep 1000", "");
        Backup backup = TestBackups.make(vault.target(), spec, live, folder.resolve("making"));
        RunOptions impatient = RunOptions.NODE.withLimits(Duration.ofMinutes(1), Duration.ZERO, Duration.ofSeconds(5));
        Archive archive = new Archive(vault.target().with(impatient), "shop", folder.resolve("work"));

        Proof whole = node.prover().prove(archive, spec, "vault", backup.id().substring(0, 8), false, Progress.NONE);
        damageLargestPack(vault.folder().resolve("shop/data"));
        Proof damaged = node.prover().prove(archive, spec, "vault", backup.id(), false, Progress.NONE);

        assertThat(whole)
                .as(whole.detail())
                .extracting(Proof::verdict, Proof::backup, Proof::dataAt, Proof::bytes)
                .containsExactly(Verdict.PROVEN, backup.id(), TestBackups.DATA_AT, 300_000L);
        assertThat(damaged.detail())
                .startsWith("The backup is damaged")
                .doesNotContain(TestTarget.PASSWORD, "test-only");
        assertThat(damaged).extracting(Proof::verdict, Proof::backup).containsExactly(Verdict.FAILED, backup.id());
        assertThat(node.entrusted).as("only the whole one was started").hasSize(1);
        assertThat(live.toFile().list()).containsExactly("table");
        assertThat(live.resolve("table")).hasBinaryContent(table);
        node.assertNothingIsLeft();
    }

    private static void damageLargestPack(Path data) throws IOException {
        try (Stream<Path> packs = Files.walk(data)) {
            Path pack = packs.max(Comparator.comparingLong(each -> each.toFile().length()))
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(pack);
            bytes[bytes.length / 2] ^= 1;
            Files.delete(pack);
            Files.write(pack, bytes);
        }
    }
}
