package dev.holdfast.operations.terminal;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The terminal that a person sits at, with every key handed on as it is pressed. Without one, nothing is changed. */
final class Terminal implements AutoCloseable {

    private static final File TTY = new File("/dev/tty");

    private final String before;

    private Terminal(String before) {
        this.before = before;
    }

    static Terminal raw() {
        String before = System.console() != null && System.console().isTerminal() ? stty("-g") : "";
        if (!before.isEmpty()) {
            stty("raw", "-echo");
        }
        return new Terminal(before);
    }

    boolean isOne() {
        return !before.isEmpty();
    }

    @Override
    public void close() {
        if (isOne()) {
            stty(before);
        }
    }

    /** What it says; empty if it cannot. */
    private static String stty(String... arguments) {
        String[] command = new String[arguments.length + 1];
        command[0] = "stty";
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        try {
            Process process = new ProcessBuilder(command).redirectInput(TTY).redirectError(ProcessBuilder.Redirect.DISCARD).start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.waitFor() == 0 ? said : "";
        } catch (IOException noTerminal) {
            return "";
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
