package dev.holdfast.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.journal.Outages;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimelineCommandTest {

    @TempDir
    private Path folder;

    @Test
    void aFileIsShownWholeWithAndWithoutAll() throws IOException {
        Outages.export(folder.resolve("journal"));

        assertThat(timeline(ExitCode.OK)).contains("R6_SILENCE").isEqualTo(timeline(ExitCode.OK, "--all"));
    }

    @Test
    void aPictureAndAPageAreWrittenInsteadOfTheList() throws IOException {
        Outages.export(folder.resolve("journal"));
        Path picture = folder.resolve("incident.svg");
        Path page = folder.resolve("incident.html");

        String said = timeline(ExitCode.OK, "--svg", picture.toString(), "--html", page.toString());

        assertThat(said).doesNotContain("R6_SILENCE");
        assertThat(picture).content().startsWith("<svg").contains(">" + Outages.GUEST + "</text>");
        assertThat(page).content().containsSubsequence("<svg", "<table>", "R6_SILENCE");
    }

    @Test
    void allAndFromContradictEachOther() {
        assertThat(timeline(ExitCode.USAGE, "--all", "--from", "1h")).contains("either --all or --from");
    }

    private String timeline(int exitCode, String... arguments) {
        List<String> all = new ArrayList<>(
                List.of("timeline", "--file", folder.resolve("journal").toString(), "--data", folder.toString()));
        all.addAll(List.of(arguments));
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        assertThat(Holdfast.commandLine().setOut(out).setErr(out).execute(all.toArray(String[]::new)))
                .isEqualTo(exitCode);
        return said.toString();
    }
}
