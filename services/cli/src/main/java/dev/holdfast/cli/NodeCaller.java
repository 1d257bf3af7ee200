package dev.holdfast.cli;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.guard.Endpoint;
import dev.holdfast.node.commands.Invocation;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.TicketFile;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Asks the nodes of this host to run a command. It loads as few classes as it can, because that is all the time it takes. */
@NullMarked
final class NodeCaller {
    /** The first words of the commands that {@link RunsOnNode}. */
    static final Set<String> COMMANDS =
            Set.of("status", "guests", "replicas", "guest", "node", "replicate", "accept-loss");

    private static final List<String> LOGIN_FILES = List.of(ClusterAccess.PASSWORD_FILE_VARIABLE, TicketFile.VARIABLE);
    /** With one of these, the command is meant to run in this process. */
    private static final List<String> OWN_PROCESS =
            List.of("HOLDFAST_READ_LOG", "HOLDFAST_DEBUG", "HOLDFAST_LOG", "TZ");

    private static final String FOLDER_OF_THE_UNIT = "/var/lib/holdfast";

    private NodeCaller() {}

    /** The exit code; empty if no node has run it, and nothing was shown or changed. */
    static OptionalInt ask(List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        List<String> words = CommandWords.of(arguments);
        if (words.isEmpty() || !COMMANDS.contains(words.getFirst()) || needsOwnProcess(arguments, environment)) {
            return OptionalInt.empty();
        }
        try {
            Invocation invocation = null;
            for (Path socket : sockets(arguments, environment)) {
                invocation = invocation == null ? invocation(arguments, environment) : invocation;
                OptionalInt code = new NodeCall(out, err).run(socket, invocation);
                if (code.isPresent()) {
                    return code;
                }
            }
        } catch (IOException | InvalidPathException unusable) {
            // The command says what is wrong with it.
        }
        return OptionalInt.empty();
    }

    private static boolean needsOwnProcess(List<String> arguments, Map<String, String> environment) {
        for (String argument : arguments) {
            if (argument.startsWith("@")) {
                return true;
            }
        }
        return !Collections.disjoint(OWN_PROCESS, environment.keySet());
    }

    /** The node finds the cluster's folder anew, and declines if it is not of that cluster. */
    private static List<Path> sockets(List<String> arguments, Map<String, String> environment) {
        String named = CommandWords.dataFolder(arguments);
        named = named.isEmpty() ? environment.getOrDefault("HOLDFAST_DATA", "") : named;
        if (named.isBlank()) {
            named = new File(Holdfast.DEFAULT_DATA, "cluster.yaml").exists()
                    ? Holdfast.DEFAULT_DATA
                    : FOLDER_OF_THE_UNIT;
        }
        List<Path> sockets = new ArrayList<>();
        for (File node : Objects.requireNonNullElse(new File(named).listFiles(), new File[0])) {
            try {
                sockets.add(Endpoint.read(node.toPath().resolve("run"), Invocation.ENDPOINT));
            } catch (IOException noNode) {
                // It is another file, or a node that has never run.
            }
        }
        return sockets;
    }

    private static Invocation invocation(List<String> arguments, Map<String, String> environment) throws IOException {
        Map<String, String> passed = new HashMap<>(environment);
        passed.keySet().retainAll(Set.of("HOLDFAST_DATA", ClusterAccess.USER_VARIABLE));
        for (String variable : LOGIN_FILES) {
            if (environment.containsKey(variable)) {
                // Fails for a pipe, which only this process can read.
                passed.put(
                        variable,
                        Path.of(environment.get(variable)).toRealPath().toString());
            }
        }
        return new Invocation(
                Invocation.ownCode(),
                System.getProperty("holdfast.home", ""),
                Path.of("").toAbsolutePath(),
                Terminal.isPresent() ? Terminal.width() : Invocation.NO_TERMINAL,
                arguments,
                passed);
    }
}
