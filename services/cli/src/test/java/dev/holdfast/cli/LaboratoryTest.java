package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.view.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The command line without the package holdfast-lab. */
class LaboratoryTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "demo",
                "bench",
                "simulate",
                "scenario",
                "conformance",
                "demo --keep --secure",
                "demo --data /tmp/demo --duration 10s",
                "bench failover --runs 3 -o json",
                "bench failover --out figures.jsonl",
                "simulate --seeds=100 -v",
                "scenario run a.txt b.txt",
                "conformance -- -folder",
            })
    void eachCommandNamesThePackageToInstall(String arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        int code = withoutLaboratory()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.split(" "));

        assertThat(err.toString())
                .contains("holdfast-lab", "apt install", arguments.split(" ")[0]);
        assertThat(code).isEqualTo(ExitCode.USAGE);
        assertThat(out.toString()).isEmpty();
    }

    /** The real command line with the stand-ins, whether the laboratory is on the class path or not. */
    private static CommandLine withoutLaboratory() {
        CommandLine line = Holdfast.commandLine();
        for (CommandLine standIn : Laboratory.commandsAmong(List.of())) {
            line.getCommandSpec().removeSubcommand(standIn.getCommandName());
            line.addSubcommand(standIn);
        }
        return line.setCaseInsensitiveEnumValuesAllowed(line.isCaseInsensitiveEnumValuesAllowed())
                .setParameterExceptionHandler(line.getParameterExceptionHandler())
                .setExecutionExceptionHandler(line.getExecutionExceptionHandler());
    }
}
