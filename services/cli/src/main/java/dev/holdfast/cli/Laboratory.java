package dev.holdfast.cli;

import dev.holdfast.view.Failure;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands of the package holdfast-lab. Without that package, each says how to install it. */
final class Laboratory {

    private static final List<String> COMMANDS = List.of("demo", "bench", "simulate", "conformance", "scenario");

    private Laboratory() {}

    static boolean owns(CommandLine command) {
        return COMMANDS.contains(command.getCommandName());
    }

    /** All of the laboratory's commands: the registered one, or else a stand-in. */
    static List<CommandLine> commandsAmong(List<CommandLine> registered) {
        return COMMANDS.stream()
                .map(name -> registered.stream()
                        .filter(command -> command.getCommandName().equals(name))
                        .findFirst()
                        .orElseGet(() -> standIn(name)))
                .toList();
    }

    private static CommandLine standIn(String name) {
        CommandLine line = new CommandLine(new NotInstalled(name))
                .setCommandName(name)
                .setUnmatchedOptionsArePositionalParams(true);
        line.getCommandSpec().usageMessage().footerHeading("%n").footer("Example:", "  apt install ./holdfast-lab.deb");
        line.getCommandSpec().usageMessage().hidden(name.equals("conformance"));
        return line;
    }

    @Command(description = "Needs the package holdfast-lab, which is not installed.")
    private static final class NotInstalled implements Runnable {

        private final String name;

        @Parameters(hidden = true, description = "Ignored.")
        private List<String> arguments;

        NotInstalled(String name) {
            this.name = name;
        }

        @Override
        public void run() {
            throw Failure.badInput(
                    "'" + name + "' is in the package holdfast-lab. Install it with: apt install ./holdfast-lab.deb");
        }
    }
}
