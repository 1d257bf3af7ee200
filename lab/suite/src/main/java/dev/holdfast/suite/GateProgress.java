package dev.holdfast.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Reports each test class of a running module once it has passed, so that a gate that is cut short shows where its time went. */
final class GateProgress {

    private final Path log;
    private final Consumer<String> out;
    private int reported;

    GateProgress(Path log, Consumer<String> out) {
        this.log = log;
        this.out = out;
    }

    /** Prints the classes that have passed since the last call, and then the message. */
    void report(String message) {
        try {
            String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            String wholeLines = text.substring(0, text.lastIndexOf('\n') + 1);
            reportClasses(
                    CommandRun.after(CommandRun.SECONDS, wholeLines.lines().toList()));
        } catch (IOException unreadable) {
            out.accept("  " + log + " cannot be read: " + unreadable);
        }
        out.accept(message);
    }

    /** @param times the seconds and the name of each class that has passed so far */
    synchronized void reportClasses(List<String> times) {
        while (reported < times.size()) {
            out.accept("  " + times.get(reported++).replaceFirst(" ", " s "));
        }
    }
}
