package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParseResult;

/** holdfast-console.service without systemd: that it fits the command line. */
class ConsoleUnitTest {

    @Test
    void theUnitRunsTheConsoleWithTheOneFolderThatItMayWriteAndAlwaysStartsItAgain() throws IOException {
        List<String> unit = Files.readAllLines(Path.of("../../infra/systemd/holdfast-console.service"));
        String start = "ExecStart=!/usr/bin/holdfast --console-service ";
        String command =
                unit.stream().filter(line -> line.startsWith(start)).findFirst().orElseThrow();

        ParseResult parsed = Holdfast.commandLine()
                .parseArgs(command.replace(start, "console ")
                        .replace("$HOLDFAST_CONSOLE_OPTIONS", "--self-signed")
                        .split(" "))
                .subcommand();

        assertThat(parsed.commandSpec().name()).isEqualTo("console");
        Path state = parsed.matchedOptionValue("--state", Path.of(""));
        assertThat(unit).contains("StateDirectory=" + Path.of("/var/lib").relativize(state), "Restart=always");
    }
}
