package dev.holdfast.cli;

import dev.holdfast.cli.verb.Caller;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.node.commands.CommandRunner;
import dev.holdfast.node.commands.Invocation;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Wording;
import dev.holdfast.view.read.WarmNode;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** Runs a command in a node's process, if it is one that {@link RunsOnNode}. */
@NullMarked
public final class NodeCommands implements CommandRunner {
    @Override
    public OptionalInt run(Invocation invocation, WarmNode node, PrintWriter out, PrintWriter err) {
        Caller caller = new Caller(
                invocation.environment(),
                invocation.workingFolder(),
                () -> Math.max(0, invocation.terminalWidth()),
                () -> invocation.terminalWidth() != Invocation.NO_TERMINAL,
                Optional.of(node));
        AtomicBoolean hasRun = new AtomicBoolean();
        int code = Wording.as(
                invocation.home().isEmpty() ? null : invocation.home(),
                () -> Holdfast.commandLineFor(caller, invocation.arguments())
                        .setOut(out)
                        .setErr(err)
                        .setExecutionStrategy(parsed -> {
                            Object command =
                                    parsed.asCommandLineList().getLast().getCommand();
                            hasRun.set(command instanceof RunsOnNode able && able.mayRunOnNode());
                            return hasRun.get() ? new CommandLine.RunLast().execute(parsed) : ExitCode.FAILED;
                        })
                        .execute(invocation.arguments().toArray(String[]::new)));
        return hasRun.get() ? OptionalInt.of(code) : OptionalInt.empty();
    }
}
