package dev.holdfast.cli.verb;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.view.read.WarmNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Who has typed a command, and where.
 *
 * @param node empty unless the command runs in a node's process
 */
@NullMarked
public record Caller(
        Map<String, String> environment,
        Path workingFolder,
        IntSupplier terminalWidth,
        BooleanSupplier hasTerminal,
        Optional<WarmNode> node) {
    public static Caller ofThisProcess() {
        return new Caller(System.getenv(), Path.of(""), Terminal::width, Terminal::isPresent, Optional.empty());
    }
}
