package dev.holdfast.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.journal.Outages;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What 'status' says of a moment, by a journal that ends since the whole cluster lost its power. */
class PastStatusTest {

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void aJournal() throws IOException {
        Outages.export(folder.resolve("incident.journal"));
    }

    private int status(String... arguments) {
        List<String> all = new ArrayList<>(List.of("status", "--file", folder.resolve("incident.journal").toString()));
        all.addAll(List.of(arguments));
        return Holdfast.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
    }

    @Test
    void nothingIsCalledLiveInsideAPowerCut() {
        status();
        assertThat(out.toString()).doesNotContain("No heartbeat");
        Instant end = Instant.parse(err.toString().replaceAll("(?s).*As of (\\S+), journal entry.*", "$1"));

        assertThat(status("--at", end.plus(Duration.ofHours(3)).toString(), "--short")).isEqualTo(ExitCode.FAILED);

        assertThat(out.toString()).contains("NOT WELL: No heartbeat for 3 h, longer than a lease");
    }
}
