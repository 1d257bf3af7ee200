package dev.holdfast.audit.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.file.JournalFile;
import dev.holdfast.core.message.RulesVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The journals of the clusters that StoredDataIT opens. In each, a web server failed over.
 *
 * <ul>
 *   <li>0.1, commit 0de7403: nothing else happened.
 *   <li>0.2, commit bda7e458: alerts were on. One guest crashed until it was in error, one never answered its probe, one lacked its
 *       account, and the start of a virtual machine was refused again and again. The web server was backed up, a node was in
 *       maintenance, and the cluster had a cold start.
 *   <li>0.3, commit 50a56ebb: one guest started after the web server and followed it, and one kept apart from it. A named snapshot
 *       was taken, a rule and a command were refused, and the cluster was disarmed and armed.
 *   <li>0.4, commit 37155f88: the cluster had access control and required a second factor. A mirrored VM was imported and backed
 *       up, migrated live, was stopped and started, and failed over to its mirror. A guest crashed until it was in error, and was
 *       cleared. Another was stopped and removed. A node was in maintenance, and the cluster was disarmed and armed.
 *   <li>0.5, commit f9b2d479: the cluster had access control, and its guests were applied from a folder. A mirrored VM got a disk and
 *       lost it, moved twice, and was backed up. A program stopped a guest, which got its last copy. The web server's node was frozen
 *       and ran on promises, until a person ended them.
 * </ul>
 *
 * <p>If this fails, a rule has changed for inputs that an older release wrote: put the change behind a {@link RulesVersion}.
 */
class StoredJournalTest {

    @ParameterizedTest
    @CsvSource({"0de7403, 42, V2", "bda7e458, 190, V2", "50a56ebb, 68, V3", "37155f88, 210, V4", "f9b2d479, 136, V5"})
    void aJournalOfAnEarlierReleaseReplaysWithoutAMismatch(
            String commit, long decisions, RulesVersion rules, @TempDir Path folder) throws IOException {
        Path file = folder.resolve("stored.journal");
        try (InputStream stored = getClass().getResourceAsStream("/cluster-of-" + commit + ".journal")) {
            Files.copy(stored, file);
        }
        try (JournalFile journal = JournalFile.open(file)) {
            ReplayResult result = new Replay(journal.codecs()).run(journal.values());

            assertThat(result.firstMismatch().map(Mismatch::sentence)).isEmpty();
            assertThat(result.faults()).isEmpty();
            assertThat(result.decisions()).isEqualTo(decisions);
            assertThat(result.rules()).isEqualTo(rules);
        }
    }
}
