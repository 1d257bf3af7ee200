package dev.holdfast.lab.manual;

import java.util.List;

/** The page docs/commands.md. */
final class CommandReference {

    private final StringBuilder page = new StringBuilder();

    private CommandReference() {}

    static String of(CommandHelp root) {
        CommandReference reference = new CommandReference();
        reference
                .page
                .append("# Command reference\n\n")
                .append("Generated from `--help`; [how to update it](contributing.md#add-a-command). ")
                .append("In a checkout, type `./holdfast`.\n")
                .append("The options of `holdfast` itself work with every command.\n");
        root.andBelow().forEach(reference::add);
        return reference.page.toString();
    }

    private void add(CommandHelp command) {
        page.append("\n## ").append(command.name()).append("\n\n");
        command.description().forEach(line -> page.append(paragraph(line)));
        page.append("\nUsage: `").append(command.synopsis()).append("`\n");
        table(
                "command",
                command.subcommands().stream()
                        .map(each -> "[%s](#%s) | %s".formatted(each.name(), each.pageName(), cell(each.summary())))
                        .toList());
        table("argument", rows(command.arguments()));
        table("exit code", rows(command.exitCodes()));
        if (!command.footer().isEmpty()) {
            page.append("\n```\n")
                    .append(String.join("\n", command.footer()).stripIndent())
                    .append("\n```\n");
        }
    }

    /** An indented line explains a term, which two or more blanks end. */
    private static String paragraph(String line) {
        return line.startsWith("  ")
                ? "- " + text(line.strip()).replaceFirst(" {2,}", ": ") + "\n\n"
                : text(line) + "\n";
    }

    private static List<String> rows(List<CommandHelp.Entry> entries) {
        return entries.stream()
                .map(entry -> "`" + entry.term().replace("|", "\\|") + "` | " + cell(entry.text()))
                .toList();
    }

    private void table(String heading, List<String> rows) {
        if (!rows.isEmpty()) {
            page.append("\n| ").append(heading).append(" | |\n|---|---|\n");
            rows.forEach(row -> page.append("| ").append(row).append(" |\n"));
        }
    }

    private static String cell(String plain) {
        return text(plain).replace("|", "\\|");
    }

    private static String text(String plain) {
        return plain.replaceAll("[*<\\[]", "\\\\$0");
    }
}
