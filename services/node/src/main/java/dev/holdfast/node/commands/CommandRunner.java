package dev.holdfast.node.commands;

import dev.holdfast.view.read.WarmNode;
import java.io.PrintWriter;
import java.util.OptionalInt;

/** The command line's part. It registers itself as a service, because the node does not depend on it. */
public interface CommandRunner {
    /** Returns the exit code; empty for a command that has to run in its caller's process. */
    OptionalInt run(Invocation invocation, WarmNode node, PrintWriter out, PrintWriter err);
}
