package dev.holdfast.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Runs one command in a process of its own, within its time limit. The command says that it skipped something by exit code 77, and
 * why in lines that begin with {@code skipped: }. A program that bash cannot find is a skip too.
 */
final class CommandRun {

    static final int EXIT_SKIPPED = 77;
    static final String SKIPPED = "skipped: ";
    static final String FAILED = "failed: ";
    /** Followed by the seconds and the name of a test class that has passed. */
    static final String SECONDS = "seconds: ";

    private static final Pattern SUMMARY = Pattern.compile("\\d+ passed, \\d+ failed, \\d+ skipped");
    private static final int EXIT_NOT_FOUND = 127;
    private static final Duration PROGRESS_EVERY = Duration.ofMinutes(1);

    /** @param note why it did not pass, or what it left out */
    record Ending(Outcome outcome, Duration took, String note, List<String> output) {}

    private CommandRun() {}

    /** @param progress is told once a minute that it still runs */
    static Ending run(Unit unit, Path root, Path log, Consumer<String> progress)
            throws IOException, InterruptedException {
        Files.createDirectories(log.getParent());
        // In a session of its own, Ctrl-C does not reach it before the suite knows of it, and so is no failure.
        ProcessBuilder builder = new ProcessBuilder("setsid", "--wait", "bash", "-c", unit.command())
                .directory(root.toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        long begun = System.nanoTime();
        boolean ended;
        Process process;
        Runnable interrupted = () -> progress.accept("Interrupted: " + unit.name() + " is ended, and gets no result");
        try (ProcessTree tree = new ProcessTree(interrupted)) {
            process = tree.start(builder);
            ended = await(process, unit, begun, progress);
        }
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        List<String> output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                .replace(root + "/", "")
                .lines()
                .toList();
        return ended
                ? judge(process.exitValue(), unit, took, output)
                : new Ending(Outcome.FAILED, took, "ended at its limit of " + Durations.text(unit.limit()), output);
    }

    private static boolean await(Process process, Unit unit, long begun, Consumer<String> progress)
            throws InterruptedException {
        long deadline = begun + unit.limit().toNanos();
        while (!process.waitFor(
                Math.min(PROGRESS_EVERY.toNanos(), deadline - System.nanoTime()), TimeUnit.NANOSECONDS)) {
            if (System.nanoTime() >= deadline) {
                return false;
            }
            progress.accept(
                    "  " + unit.name() + " has run for " + Durations.text(Duration.ofNanos(System.nanoTime() - begun)));
        }
        return true;
    }

    private static Ending judge(int exitCode, Unit unit, Duration took, List<String> output) {
        Optional<Pattern> unavailable = unit.unavailable();
        Optional<String> summary =
                output.stream().filter(SUMMARY.asMatchPredicate()).reduce((_, last) -> last);
        if (exitCode == 0 && summary.isEmpty() && unit.command().contains("infra/ci/junit ")) {
            return new Ending(Outcome.FAILED, took, "its JVM ended before its tests did", output);
        }
        boolean nonePassed = summary.filter(line -> line.startsWith("0 passed")).isPresent();
        if (exitCode == 0) {
            return nonePassed
                    ? new Ending(Outcome.UNTESTED, took, "no test ran: none was found", output)
                    : new Ending(Outcome.PASSED, took, "", output);
        }
        String lastLine = output.isEmpty() ? "" : ": " + output.getLast();
        if (exitCode != EXIT_SKIPPED && exitCode != EXIT_NOT_FOUND) {
            String first = after(FAILED, output).stream().findFirst().orElse("exit code " + exitCode + lastLine);
            return new Ending(Outcome.FAILED, took, first, output);
        }
        List<String> skips = after(SKIPPED, output);
        if (skips.isEmpty() || exitCode == EXIT_NOT_FOUND) {
            return new Ending(Outcome.SKIPPED, took, "exit code " + exitCode + lastLine, output);
        }
        Optional<String> avoidable = skips.stream()
                .filter(skip -> unavailable.isEmpty()
                        || !unavailable.get().matcher(skip).find())
                .findFirst();
        if (avoidable.isPresent()) {
            return new Ending(Outcome.SKIPPED, took, avoidable.get(), output);
        }
        if (summary.isEmpty() || nonePassed) {
            // Without the test's name, which would push the reason out of the note.
            String reason = skips.getFirst().replaceFirst(".*Assumption failed: ", "");
            return new Ending(Outcome.UNTESTED, took, "no test ran: " + reason, output);
        }
        return new Ending(Outcome.PASSED, took, summary.get() + ", as " + skips.getFirst(), output);
    }

    /** The rest of each line that begins so. */
    static List<String> after(String prefix, List<String> output) {
        return output.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
