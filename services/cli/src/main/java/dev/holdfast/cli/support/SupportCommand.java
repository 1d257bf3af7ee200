package dev.holdfast.cli.support;

import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.support.Bundle;
import dev.holdfast.operations.support.Contents;
import dev.holdfast.operations.support.LocalFiles;
import dev.holdfast.operations.support.Questions;
import dev.holdfast.operations.support.SecretSources;
import dev.holdfast.operations.support.Secrets;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Host;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a support bundle. */
@Command(
        name = "support",
        description = {
            "Write logs, settings and the recent journal to one zip file, without secrets.",
            "It also works when the cluster is down: contents.txt in the file says what is missing and why.",
            "It reads the logs on this machine only. Run it on each machine."
        },
        footerHeading = "%nExamples:%n",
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
            converter = DurationOption.class,
            description = "How long to wait for the cluster, for all parts together. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Option(names = "--force", description = "Replace FILE if it exists.")
    private boolean force;

    private final Secrets secrets = new Secrets();
    private final Contents contents = new Contents(secrets);

    @Override
    public Integer call() {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Instant from = Since.parse("--since", since, now);
        requireValidOptions(from, now);
        // Not data(): that fails on a node's machine whose cluster.yaml is damaged.
        ClusterFolder folder =
                new ClusterFolder(isAnywhere() || !Files.isDirectory(NodeHere.FOLDERS) ? newData() : NodeHere.FOLDERS);
        Optional<ClusterConfig> config = configIn(folder);
        SecretSources.ofMachine(folder, System.getenv()).forEach(secrets::add);
        config.flatMap(ClusterConfig::registryUrl)
                .ifPresent(url -> SecretSources.of(url).forEach(secrets::add));
        String host = Host.name();
        Path target = file != null ? file : defaultFile(host, now);
        describe(config, folder, host, now);
        try (Bundle bundle = new Bundle(target, force, contents)) {
            bundle.add("version.txt", "Holdfast, Java and the operating system", version());
            screen().progress("Asking the cluster, for at most " + Span.of(timeout) + ".");
            try (Questions questions = new Questions(timeout)) {
                new ClusterParts(questions, this::run, secrets, contents, screen()::progress)
                        .addTo(bundle, this::specifications, from);
            }
            screen().progress("Reading configuration files and logs in " + folder.root() + ".");
            var selection = new LocalFiles.Selection(logSize << 20, (long) MIB_OF_ALL_LOGS << 20, withGuestLogs);
            new LocalFiles(folder, selection, secrets, contents)
                    .addTo(bundle, config.map(ClusterConfig::nodes).orElse(List.of()));
            show(target.toAbsolutePath().normalize(), bundle.complete());
            return ExitCode.OK;
        } catch (IOException failed) {
            String why = failed instanceof AccessDeniedException ? "permission denied" : failed.getMessage();
            throw Failure.failed("Cannot write " + target + ": " + why + ". Name a file in another folder.", failed);
        }
    }

    private void requireValidOptions(Instant from, Instant now) {
        if (from.isAfter(now)) {
            throw Failure.badInput("--since " + since + " is in the future. The time here is " + now + ".");
        }
        if (logSize < 1 || logSize > MOST_MIB_PER_LOG) {
            throw Failure.badInput("--log-size " + logSize + ": must be 1 to " + MOST_MIB_PER_LOG + " (MiB).");
        }
    }

    /** Empty if the cluster's file is damaged or lost: its logs are needed most then. */
    private Optional<ClusterConfig> configIn(ClusterFolder folder) {
        try {
            return Optional.of(config());
        } catch (Failure | UncheckedIOException unusable) {
            if (!Files.exists(folder.clusterYaml())
                    && LocalFiles.nodesIn(folder).isEmpty()) {
                throw unusable;
            }
            return Optional.empty();
        }
    }

    private static Path defaultFile(String host, Instant now) {
        String time = now.toString().replaceAll("[-:]", "");
        return Path.of("holdfast-support-" + host.replaceAll("[^\\w.-]", "_") + "-" + time + ".zip");
    }

    private void describe(Optional<ClusterConfig> config, ClusterFolder folder, String host, Instant now) {
        contents.note("Cluster: " + config.map(ClusterConfig::name).orElse("unknown") + ", in " + folder.root());
        contents.note("Written: " + now + " on " + host);
        contents.note("");
        contents.note("The logs are from this machine only. Each other machine needs its own run.");
        contents.note("Passwords are masked. Keys, certificates and volumes are not included.");
        contents.note(
                withGuestLogs
                        ? "WARNING: The guests' own logs are included. They may hold personal data."
                        : "The guests' own logs are not included. --with-guest-logs includes them.");
    }

    private byte[] version() {
        String system = System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch");
        return (String.join("\n", spec().root().version()) + "\n" + system + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private Answer run(List<String> command) {
        List<String> arguments = new ArrayList<>(command);
        if (isDataNamed()) {
            arguments.add("--data=" + newData());
        }
        return Answer.of(root().newCommandLine(), arguments);
    }

    private List<GuestSpec> specifications() {
        try (ClusterAccess access = access()) {
            return new StateReader(access)
                    .read().stream()
                            .flatMap(present -> present.state().guests().values().stream())
                            .map(GuestState::spec)
                            .toList();
        }
    }

    private void show(Path target, long bytes) {
        List<Contents.Missing> missing = contents.missing();
        missing.stream()
                .map(Contents.Missing::why)
                .distinct()
                .forEach(why -> screen().progress("Missing "
                        + missing.stream()
                                .filter(each -> each.why().equals(why))
                                .map(Contents.Missing::part)
                                .collect(Collectors.joining(", "))
                        + ": " + why));
        screen().result(
                        "Wrote " + target + " (" + Size.of(bytes) + "). Read it before you send it; start with "
                                + Contents.FILE + ".",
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
