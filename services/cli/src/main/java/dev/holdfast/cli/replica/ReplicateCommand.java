package dev.holdfast.cli.replica;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about when guests are copied. */
@Command(
        name = "replicate",
        description = "Copy a guest to the other nodes now, or pause and resume its replication.",
        subcommands = {
            ReplicateNow.class,
            ReplicatePause.class,
            ReplicateResume.class,
        })
public final class ReplicateCommand extends Group implements TopCommand {}
