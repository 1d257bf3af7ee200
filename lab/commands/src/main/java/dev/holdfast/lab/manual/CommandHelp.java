package dev.holdfast.lab.manual;

import dev.holdfast.cli.verb.Change;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What one command's help says, as plain text.
 *
 * @param name as it is typed: {@code holdfast guest add}
 * @param description paragraphs; the first is the summary
 * @param arguments its parameters and options, without the options that all commands have
 * @param footer examples, which are indented, and the text between them
 */
record CommandHelp(
        String name,
        String synopsis,
        List<String> description,
        List<Entry> arguments,
        List<Entry> exitCodes,
        List<String> footer,
        List<CommandHelp> subcommands) {

    /** A term and what it means. */
    record Entry(String term, String text) {}

    static CommandHelp of(CommandLine command) {
        var spec = command.getCommandSpec();
        var usage = spec.usageMessage();
        return new CommandHelp(
                installed(spec.qualifiedName()),
                oneLine(new Help(spec, Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0)),
                lines(usage.description()).filter(line -> !line.isBlank()).toList(),
                Stream.<ArgSpec>concat(spec.positionalParameters().stream(), spec.options().stream())
                        .sorted(Comparator.comparing(CommandHelp::isOfEveryChange))
                        .filter(argument -> !argument.hidden() && !argument.inherited())
                        .map(argument -> new Entry(term(argument), oneLine(argument.description())))
                        .toList(),
                usage.exitCodeList().entrySet().stream()
                        .map(code -> new Entry(code.getKey().strip(), oneLine(code.getValue())))
                        .toList(),
                lines(usage.footer()).toList(),
                command.getSubcommands().values().stream()
                        .distinct()
                        .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                        .map(CommandHelp::of)
                        .toList());
    }

    /** This command, then all below it. */
    Stream<CommandHelp> andBelow() {
        return Stream.concat(Stream.of(this), subcommands.stream().flatMap(CommandHelp::andBelow));
    }

    String summary() {
        return description.getFirst();
    }

    /** Of its man page and its anchor: {@code holdfast-guest-add}. */
    String pageName() {
        return name.replace(' ', '-');
    }

    private static String term(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
        }
        return argument.paramLabel();
    }

    /** Help texts are format strings: picocli reads %n and %% in them. */
    private static Stream<String> lines(String... texts) {
        return Stream.of(texts)
                .map(text -> installed(text.replace("%n", "\n").replace("%%", "%")))
                .flatMap(text -> Stream.of(text.split("\n", -1)));
    }

    private static String oneLine(String... texts) {
        return lines(texts).collect(Collectors.joining(" ")).strip().replaceAll("\\s+", " ");
    }

    private static String installed(String text) {
        return text.replace("./holdfast ", "holdfast ").replaceAll("\\./holdfast$", "holdfast");
    }

    /** These come after a command's own. */
    private static boolean isOfEveryChange(ArgSpec argument) {
        return argument.userObject() instanceof Field field && field.getDeclaringClass() == Change.class;
    }
}
