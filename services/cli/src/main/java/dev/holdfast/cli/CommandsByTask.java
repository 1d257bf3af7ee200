package dev.holdfast.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;

/** The list of commands in the help of {@code holdfast} itself, under a heading for each task. */
final class CommandsByTask {

    private record Task(String heading, String commands) {}

    private static final List<Task> TASKS = List.of(
            new Task("Watch the cluster", "status doctor guests replicas events console"),
            new Task("Run guests and protect their data", "guest apply replicate backup balance"),
            new Task("Maintain hosts", "node cluster disarm arm"),
            new Task("Handle trouble", "why trouble fence accept-loss takeover support"),
            new Task("Set up a cluster", "create invite join init settings alerts watchdog drill schemas"),
            new Task("Control access", "security login logout"),
            new Task("Look back", "receipt timeline audit replay what-if export"),
            new Task("Try Holdfast on one host", "demo up down nodes links"),
            new Task("Test and measure Holdfast itself", "bench simulate scenario"));

    private CommandsByTask() {}

    static String render(Help help) {
        Map<String, Help> left = new LinkedHashMap<>(help.subcommands());
        int width = left.keySet().stream().mapToInt(String::length).max().orElse(0);
        StringBuilder text = new StringBuilder();
        for (Task task : TASKS) {
            text.append(section(task.heading(), List.of(task.commands().split(" ")), left, width));
        }
        return text + section("Other commands", List.copyOf(left.keySet()), left, width);
    }

    /** Takes its commands out of those that are left. A hidden command is not among them. */
    private static String section(String heading, List<String> names, Map<String, Help> left, int width) {
        StringBuilder rows = new StringBuilder();
        for (String name : names) {
            Help command = left.remove(name);
            if (command != null) {
                String summary = command.commandSpec().usageMessage().description()[0];
                rows.append("  %s%s  %s%n".formatted(name, " ".repeat(width - name.length()), summary));
            }
        }
        return rows.isEmpty() ? "" : "%n%s:%n%s".formatted(heading, rows);
    }
}
