package dev.holdfast.audit.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.file.JournalFile;
import dev.holdfast.core.message.RulesVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A journal that the release of commit bda7e458 exported. Alerts were on. One guest crashed until it was in error, one never
 * answered its probe, one lacked its account, and the start of a virtual machine was refused again and again. A web server was
 * backed up and failed over, a node was in maintenance, and the cluster had a cold start.
 *
 * <p>If this fails, a rule has changed for inputs that an older release wrote: put the change behind {@code Rules.areCurrent}.
 */
class StoredJournalTest {

    @Test
    void aJournalOfTheSecondReleaseReplaysWithoutAMismatch(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("stored.journal");
        try (InputStream stored = getClass().getResourceAsStream("/cluster-of-bda7e458.journal")) {
            Files.copy(stored, file);
        }
        try (JournalFile journal = JournalFile.open(file)) {
            ReplayResult result = new Replay(journal.codecs()).run(journal.values());

            assertThat(result.firstMismatch().map(Mismatch::sentence)).isEmpty();
            assertThat(result.faults()).isEmpty();
            assertThat(result.decisions()).isEqualTo(190);
        }
    }
}
