package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A command that runs on one of the {@link LabMachines} while the test goes on. */
final class LabProcess {

    private static final Duration PATIENCE = Duration.ofMinutes(7);

    private final String label;
    private final Path output;
    private final Process process;

    LabProcess(String label, ProcessBuilder command) {
        this.label = label;
        try {
            output = Files.createTempFile("holdfast-said-", ".txt");
            output.toFile().deleteOnExit();
            process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
            process.getOutputStream().close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** All that it has printed so far. */
    String output() {
        try {
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Waits until it has printed a match, and returns the match. */
    String awaitOutput(String regex) {
        Pattern pattern = Pattern.compile(regex);
        Waiting.until(() -> !process.isAlive() || pattern.matcher(output()).find(), PATIENCE);
        Matcher found = pattern.matcher(output());
        assertThat(found.find()).as("%s prints %s:%n%s", label, regex, output()).isTrue();
        return found.group();
    }

    /** Waits for its end. */
    int exitCode() {
        assertThat(Waiting.until(() -> !process.isAlive(), PATIENCE, Duration.ofMillis(20))).as("%s ends:%n%s", label, output()).isTrue();
        return process.exitValue();
    }

    /** Waits until it has ended with that exit code, and returns all that it printed. */
    String await(int expected) {
        int code = exitCode();
        System.out.printf("%tT %s%n%s", System.currentTimeMillis(), label, output());
        assertThat(code).as("%s:%n%s", label, output()).isEqualTo(expected);
        return output();
    }
}
