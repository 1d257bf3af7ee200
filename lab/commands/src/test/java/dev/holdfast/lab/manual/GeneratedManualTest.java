package dev.holdfast.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratedManualTest {

    private static final Path REFERENCE = Path.of("../../docs/commands.md");

    @Test
    void theCommandReferenceSaysWhatTheHelpSays() throws IOException {
        String generated = CommandReference.of(CommandHelp.of(Holdfast.commandLine()));
        if ("docs".equals(System.getProperty("generate"))) {
            Files.writeString(REFERENCE, generated);
        }

        assertThat(generated).contains("## holdfast guest add\n", "`--replace`", "## holdfast demo\n");
        assertThat(REFERENCE).as("run this test with -Dgenerate=docs").hasContent(generated);
    }

    @Test
    void textInAManPageCallsNoMacro() {
        List<String> description = List.of("Do it.", ".so /etc/passwd", "'a' --b \\fB");

        String page = ManPage.of(new CommandHelp("x", "x", description, List.of(), List.of(), List.of(), List.of()));

        assertThat(page.lines()).contains("\\&.so /etc/passwd", "\\(aqa\\(aq \\-\\-b \\efB");
    }

    @Test
    void bashCompletesCommandsAndEachHasAManPage(@TempDir Path share) throws IOException, InterruptedException {
        ManualMain.main(new String[] {share.toString()});

        Process bash =
                new ProcessBuilder("bash", "-c", """
                        source bash-completion/completions/holdfast
                        COMP_LINE='holdfast guest swi' COMP_WORDS=(holdfast guest swi) COMP_CWORD=2
                        _complete_holdfast
                        echo "${COMPREPLY[@]}"
                        """).directory(share.toFile()).start();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("switchover\n");
        assertThat(bash.waitFor()).isZero();
        assertThat(share.resolve("man/man1/holdfast-guest-switchover.1.gz")).isNotEmptyFile();
    }
}
