package dev.holdfast.cli.replica;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** Everything about when guests are copied. */
@Command(
        name = "replicate",
        description = "Replicate a guest now, or pause and resume its replication.",
        footer = "  ./holdfast replicate now shop-db",
        subcommands = {
            ReplicateNow.class,
            ReplicatePause.class,
            ReplicateResume.class,
        })
public final class ReplicateCommand extends Group implements TopCommand {}
