package dev.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The rule for every help text. The test is in the laboratory so that it sees those commands too. */
@Execution(ExecutionMode.SAME_THREAD)
class HelpTest {

    private static final String EXAMPLE = "  ./holdfast ";
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");
    /** An explanation, a pipe or a redirection ends the arguments. */
    private static final Pattern END = Pattern.compile(" {2}| [|<>] ");

    private static final CommandLine ROOT = Holdfast.commandLine();

    static Stream<Named<CommandSpec>> commands() {
        return withSubcommands(ROOT).map(CommandLine::getCommandSpec).map(spec -> Named.of(spec.qualifiedName(), spec));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void helpBeginsWithOneShortSentence(CommandSpec command) {
        String[] description = command.usageMessage().description();

        assertThat(description).as(command.qualifiedName()).isNotEmpty();
        assertThat(description[0])
                .as(command.qualifiedName())
                .hasSizeLessThanOrEqualTo(80)
                .matches("[A-Z].*\\.")
                .doesNotContainPattern("[.?!] ");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void helpHasAnExampleOfItsCommandAndEveryExampleParses(CommandSpec command) {
        List<String> called = Arrays.stream(command.usageMessage().footer())
                .flatMap(String::lines)
                .filter(line -> line.startsWith(EXAMPLE))
                .flatMap(example -> ROOT.parseArgs(arguments(example)).asCommandLineList().stream())
                .map(line -> line.getCommandSpec().qualifiedName())
                .toList();

        assertThat(called).as("commands in the examples").contains(command.qualifiedName());
    }

    @Test
    void theFirstHelpListsEachCommandOnceAndUnderATask() {
        String help = ROOT.getUsageMessage(CommandLine.Help.Ansi.OFF);

        assertThat(help).contains("Watch the cluster:\n  status ").doesNotContain("Other commands:");
        assertThat(ROOT.getHelp().subcommands().keySet())
                .allSatisfy(name -> assertThat(help).containsOnlyOnce("\n  " + name + " "));
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        Stream<CommandLine> below = command.getSubcommands().values().stream().distinct();
        return Stream.concat(Stream.of(command), below.flatMap(HelpTest::withSubcommands));
    }

    private static String[] arguments(String example) {
        String typed = END.split(example.substring(EXAMPLE.length()), 2)[0];
        return WORD.matcher(typed)
                .results()
                .map(word -> word.group().replaceAll("['\"]", ""))
                .toArray(String[]::new);
    }
}
