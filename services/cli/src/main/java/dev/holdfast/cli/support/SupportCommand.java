package dev.holdfast.cli.support;

import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.support.BundleContents;
import dev.holdfast.operations.support.CommandOutput;
import dev.holdfast.operations.support.LocalFiles;
import dev.holdfast.operations.support.SupportBundle;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.read.Host;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a support bundle. */
@Command(
        name = "support",
        description = {
            "Write logs, settings and the recent journal to one zip file, without secrets.",
            "It also works when the cluster is down: contents.txt in the file says what is missing and why.",
            "It reads the logs on this host only. Run it on each host."
        },
        footer = {
            "  ./holdfast support                            write holdfast-support-HOST-TIME.zip here",
            "  ./holdfast support night.zip --since 12h      include the journal of the last 12 hours",
        })
public final class SupportCommand extends Verb implements TopCommand {

    private static final int MOST_MIB_PER_LOG = 16;
    private static final int MIB_OF_ALL_LOGS = 128;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "File to write. Default: holdfast-support-HOST-TIME.zip")
    private Path file;

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            defaultValue = "2h",
            description = "Include the journal since then: a duration before now, or a time. Default: ${DEFAULT-VALUE}")
    private String since;

    @Option(
            names = "--log-size",
            paramLabel = "MIB",
            defaultValue = "4",
            description = "Include the newest MIB mebibytes of each log, 1 to " + MOST_MIB_PER_LOG + ", and at most "
                    + MIB_OF_ALL_LOGS + " of all logs. Default: ${DEFAULT-VALUE}")
    private int logSize;

    @Option(
            names = "--with-guest-logs",
            description = "Also include what the guests printed. These logs may hold personal data.")
    private boolean withGuestLogs;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "2m",
            description = "How long to wait for the cluster, for all parts together. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Option(names = "--force", description = "Replace FILE if it exists.")
    private boolean force;

    @Override
    public Integer call() {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Instant from = Since.parse("--since", since, now);
        requireValidOptions(from, now);
        // Not data(): that fails on a node's machine whose cluster.yaml is damaged.
        ClusterFolder folder =
                new ClusterFolder(isAnywhere() || !Files.isDirectory(NodeHere.FOLDERS) ? newData() : NodeHere.FOLDERS);
        Path target = file != null ? file : defaultFile(Host.name(), now);
        var logs = new LocalFiles.Selection(logSize << 20, (long) MIB_OF_ALL_LOGS << 20, withGuestLogs);
        SupportBundle.Result result = new SupportBundle(folder, this::config, this::access, this::run, progress())
                .write(
                        target,
                        force,
                        new SupportBundle.Scope(List.of(spec().root().version()), now, from, logs, timeout));
        show(target.toAbsolutePath().normalize(), result.bytes(), result.missing());
        return ExitCode.OK;
    }

    private void requireValidOptions(Instant from, Instant now) {
        if (from.isAfter(now)) {
            throw Failure.badInput("--since " + since + " is in the future. The time here is " + now + ".");
        }
        if (logSize < 1 || logSize > MOST_MIB_PER_LOG) {
            throw Failure.badInput("--log-size " + logSize + ": must be 1 to " + MOST_MIB_PER_LOG + " (MiB).");
        }
    }

    private static Path defaultFile(String host, Instant now) {
        String time = now.toString().replaceAll("[-:]", "");
        return Path.of("holdfast-support-" + host.replaceAll("[^\\w.-]", "_") + "-" + time + ".zip");
    }

    private CommandOutput run(List<String> command) {
        List<String> arguments = new ArrayList<>(command);
        if (isDataNamed()) {
            arguments.add("--data=" + newData());
        }
        return run(root().newCommandLine(), arguments);
    }

    /** Runs a command in this process. */
    static CommandOutput run(CommandLine line, List<String> arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = line.setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.toArray(String[]::new));
        return new CommandOutput(code, out.toString(), err.toString());
    }

    private void show(Path target, long bytes, List<BundleContents.Missing> missing) {
        missing.stream()
                .map(BundleContents.Missing::why)
                .distinct()
                .forEach(why -> screen().progress("Missing "
                        + missing.stream()
                                .filter(each -> each.why().equals(why))
                                .map(BundleContents.Missing::part)
                                .collect(Collectors.joining(", "))
                        + ": " + why));
        screen().result(
                        "Wrote " + target + " (" + Size.of(bytes) + "). Read it before you send it; start with "
                                + BundleContents.FILE + ".",
                        Fields.of("file", target.toString())
                                .and("bytes", bytes)
                                .and(
                                        "missing",
                                        missing.stream()
                                                .map(each -> Fields.of("part", each.part())
                                                        .and("why", each.why()))
                                                .toList()));
    }
}
