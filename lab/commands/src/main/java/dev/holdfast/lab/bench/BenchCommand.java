package dev.holdfast.lab.bench;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.lab.bench.backup.BackupBenchCommand;
import dev.holdfast.lab.bench.decide.DecideCommand;
import dev.holdfast.lab.bench.mirror.MirrorCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measurements. */
@Command(
        name = "bench",
        description = "Run the benchmarks of docs/benchmarks.md.",
        subcommands = {FailoverCommand.class, ReplicationCommand.class, ReplaySpeedCommand.class,
            SoakCommand.class, BackupBenchCommand.class, DecideCommand.class, PausesCommand.class,
            StartCommand.class, MirrorCommand.class},
        footer = {
            "  ./holdfast bench failover --runs 3 --profile fast   measure failover time",
            "  ./holdfast bench replay                             measure journal replay speed",
        })
public final class BenchCommand implements Runnable, TopCommand {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "Missing command: " + String.join(", ", spec.subcommands().keySet()));
    }
}
