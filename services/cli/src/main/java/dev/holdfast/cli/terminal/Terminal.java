package dev.holdfast.cli.terminal;

import dev.holdfast.host.process.Command;
import java.io.File;

/** The terminal that a person sits at, with every key handed on as it is pressed. Without one, nothing is changed. */
public final class Terminal implements AutoCloseable {

    private static final File TTY = new File("/dev/tty");

    /** Narrower ones are not worth the lines. */
    private static final int NARROWEST = 60;

    private final String before;

    private Terminal(String before) {
        this.before = before;
    }

    public static boolean isPresent() {
        return System.console() != null && System.console().isTerminal();
    }

    /** Its columns; 0 if there is none, or it does not say. */
    public static int width() {
        String[] size = (isPresent() ? stty("size") : "").split(" ");
        int columns = size.length == 2 && size[1].matches("\\d{1,5}") ? Integer.parseInt(size[1]) : 0;
        return columns == 0 ? 0 : Math.max(NARROWEST, columns);
    }

    public static Terminal raw() {
        String before = isPresent() ? stty("-g") : "";
        if (!before.isEmpty()) {
            stty("raw", "-echo");
        }
        return new Terminal(before);
    }

    public boolean isOne() {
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
        Command.Result said = Command.of(command).with(process -> process.redirectInput(TTY)).attempt();
        return said.succeeded() ? said.output().strip() : "";
    }
}
