package dev.holdfast.cli;

import dev.holdfast.cli.verb.Caller;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.Root;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.output.Wording;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The root of all commands. */
@Command(
        name = "./holdfast",
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "Keep guests running on a cluster, and restart them elsewhere if a node fails.",
        footer = {
            "  ./holdfast up                         start the cluster in the folder, or a new one with three nodes",
            "  ./holdfast create clinic              create a cluster of this host and two others",
            "  ./holdfast guest add db.yaml          add a guest and keep it running",
            "  ./holdfast status                     show nodes, guests and problems",
            "  ./holdfast replicas                   show the replicas and their age",
            "  ./holdfast doctor                     check the cluster for problems",
            "  ./holdfast node kill a                simulate a power failure of node a",
            "  ./holdfast events --follow            watch the cluster's decisions",
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:refused by the cluster, or failed",
            "2:invalid command line, file or name; nothing was changed",
            "3:no cluster found, no answer, or no quorum",
        })
public final class Holdfast implements Runnable, Root {

    static final String DEFAULT_DATA = "holdfast-data";
    private static final Map<String, List<String>> SHORT_FORMS = Map.of(
            "nodes", List.of("node", "list"), "guests", List.of("guest", "list"), "accept-loss", List.of("guest", "accept-loss"));
    private static final String DEBUG = "HOLDFAST_DEBUG";
    /** The widest line of the texts below commands; what is narrower would break them in odd places. */
    private static final int HELP_WIDTH = 115;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-d", "--data"},
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Folder of the cluster. Default: $HOLDFAST_DATA, or ./" + DEFAULT_DATA)
    private Path data;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            defaultValue = "text",
            description = "Output format: text, json (one object per line) or tsv. Default: ${DEFAULT-VALUE}")
    private OutputFormat format = OutputFormat.TEXT;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    private boolean version;

    private final Caller caller;

    public Holdfast() {
        this(Caller.ofThisProcess());
    }

    private Holdfast(Caller caller) {
        this.caller = caller;
    }

    @Override
    public Path data() {
        String named = caller.environment().getOrDefault("HOLDFAST_DATA", "");
        return caller.workingFolder().resolve(data != null ? data : Path.of(named.isBlank() ? DEFAULT_DATA : named));
    }

    @Override
    public boolean isDataNamed() {
        return data != null || !caller.environment().getOrDefault("HOLDFAST_DATA", "").isBlank();
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public OutputFormat format() {
        return format;
    }

    @Override
    public CommandLine newCommandLine() {
        return commandLine();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing command");
    }

    /** The whole command line, ready to execute. */
    public static CommandLine commandLine() {
        return whole(Caller.ofThisProcess());
    }

    private static CommandLine whole(Caller caller) {
        CommandLine line = new CommandLine(new Holdfast(caller));
        List<CommandLine> registered = ServiceLoader.load(TopCommand.class).stream()
                .map(command -> new CommandLine(command.get()))
                .toList();
        registered.stream().filter(command -> !Laboratory.owns(command)).forEach(line::addSubcommand);
        List.of("nodes", "guests", "accept-loss").forEach(name -> addShort(line, name));
        Laboratory.commandsAmong(registered).forEach(line::addSubcommand);
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandsByTask::render);
        return configured(line);
    }

    /** As much of the command line as these arguments need: building all commands takes longer than most of them run. */
    public static CommandLine commandLineFor(String... arguments) {
        return commandLineFor(Caller.ofThisProcess(), List.of(arguments));
    }

    static CommandLine commandLineFor(Caller caller, List<String> arguments) {
        List<String> words = CommandWords.of(arguments);
        List<String> full = words.isEmpty() ? words : SHORT_FORMS.getOrDefault(words.getFirst(), words);
        return ServiceLoader.load(TopCommand.class).stream()
                .filter(command -> !full.isEmpty() && nameOf(command.type()).equals(full.getFirst()))
                .findFirst()
                .map(command -> {
                    CommandLine line = new CommandLine(new Holdfast(caller)).addSubcommand(narrowed(command, full));
                    if (SHORT_FORMS.containsKey(words.getFirst())) {
                        addShort(line, words.getFirst());
                    }
                    return configured(line);
                })
                .orElseGet(() -> whole(caller));
    }

    /** A group with only the command that is named, if one is. */
    private static CommandLine narrowed(ServiceLoader.Provider<TopCommand> command, List<String> words) {
        return Arrays.stream(command.type().getAnnotation(Command.class).subcommands())
                .filter(each -> Group.class.isAssignableFrom(command.type()) && words.size() > 1 && nameOf(each).equals(words.get(1)))
                .findFirst()
                .map(named -> new CommandLine(CommandSpec.create().name(words.getFirst())).addSubcommand(new CommandLine(named)))
                .orElseGet(() -> new CommandLine(command.get()));
    }

    private static String nameOf(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    private static CommandLine configured(CommandLine line) {
        line.setCommandName(Wording.here(line.getCommandName()));
        spaceOut(line.getCommandSpec());
        return line.registerConverter(Duration.class, new DurationOption())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAbbreviatedOptionsAllowed(false)
                .setUsageHelpLongOptionsMaxWidth(30)
                .setParameterExceptionHandler(Holdfast::wrongUsage)
                .setExecutionExceptionHandler(Holdfast::failed);
    }

    /** The same headings in every help text. */
    private static void spaceOut(CommandSpec spec) {
        spec.usageMessage()
                .descriptionHeading("%n")
                .parameterListHeading("%n")
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n")
                .width(HELP_WIDTH)
                .autoWidth(false);
        if (spec.usageMessage().footerHeading().isEmpty()) {
            spec.usageMessage().footerHeading("%nExamples:%n");
        }
        spec.usageMessage().footer(Arrays.stream(spec.usageMessage().footer()).map(Wording::here).toArray(String[]::new));
        spec.usageMessage().description(
                Arrays.stream(spec.usageMessage().description()).map(Wording::here).toArray(String[]::new));
        spec.subcommands().values().forEach(each -> spaceOut(each.getCommandSpec()));
    }

    private static void addShort(CommandLine line, String name) {
        String group = SHORT_FORMS.get(name).getFirst();
        String verb = SHORT_FORMS.get(name).getLast();
        CommandLine shorter = new CommandLine(line.getSubcommands().get(group).getSubcommands().get(verb).getCommand().getClass());
        String full = group + " " + verb;
        UsageMessageSpec help = shorter.getCommandSpec().usageMessage();
        help.description(help.description()[0], "Short for '" + full + "'.");
        help.footer(Arrays.stream(help.footer()).map(example -> example.replace(full, name)).toArray(String[]::new));
        line.addSubcommand(name, shorter.setCommandName(name));
    }

    /** The error, what was probably meant, and where the help is; not the help itself, which would hide the error. */
    private static int wrongUsage(ParameterException wrong, String[] args) {
        CommandLine line = wrong.getCommandLine();
        line.getErr().println("holdfast: " + Wording.here(wrong.getMessage()));
        CommandLine.UnmatchedArgumentException.printSuggestions(wrong, line.getErr());
        line.getErr().println("Try '" + line.getCommandSpec().qualifiedName() + " --help'.");
        return ExitCode.USAGE;
    }

    /** One line. Where an error came from is for those who mend the program. */
    private static int failed(Exception failed, CommandLine line, CommandLine.ParseResult parsed) {
        line.getOut().flush();
        boolean isDebugged = System.getenv(DEBUG) != null;
        line.getErr().println("holdfast: " + switch (failed) {
            case Failure expected -> Wording.here(expected.getMessage());
            case UncheckedIOException unreadable -> unreadable.getMessage() + ": " + Reason.of(unreadable.getCause());
            case InvalidPathException name ->
                "cannot use the file name '" + name.getInput() + "': " + name.getReason() + ". If it has accents, set LC_ALL=C.UTF-8";
            default -> "unexpected error: " + failed + (isDebugged ? "" : ". For a bug report, repeat with " + DEBUG + "=1");
        });
        if (isDebugged) {
            failed.printStackTrace(line.getErr());
        }
        return failed instanceof Failure known ? known.exitCode() : ExitCode.FAILED;
    }
}
