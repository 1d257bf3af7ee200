package dev.holdfast.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.view.journal.Outages;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WhyCommandTest {

    @TempDir
    private Path folder;

    @Test
    void aGuestDoesNotHideTheNodeOfTheSameName() throws IOException {
        Outages.export(folder.resolve("journal"), "b");

        assertThat(why("b")).contains("This is about guest b", "why --node b");
        assertThat(why("--node", "b")).containsPattern("^b/[0-9.]+ is live");
    }

    private String why(String... arguments) {
        List<String> all = new ArrayList<>(List.of("why", "--file", folder.resolve("journal").toString(), "--data", folder.toString()));
        all.addAll(List.of(arguments));
        StringWriter said = new StringWriter();
        Holdfast.commandLine().setOut(new PrintWriter(said, true)).setErr(new PrintWriter(said, true)).execute(all.toArray(String[]::new));
        return said.toString();
    }
}
