package dev.holdfast.operations.support;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.Failure;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes logs, settings and the recent journal to one zip file, without secrets. It works while the cluster is down.
 *
 * @param config may fail, as may {@code connect}
 * @param commandLine runs the commands whose output goes into the file
 */
public record SupportBundle(
        ClusterFolder folder,
        Supplier<ClusterConfig> config,
        Supplier<ClusterAccess> connect,
        Function<List<String>, CommandOutput> commandLine,
        Consumer<String> progress) {

    /** The lines of the version, the journal since when, which logs, and how long to wait for the cluster. */
    public record Scope(
            List<String> version, Instant now, Instant since, LocalFiles.Selection logs, Duration timeout) {}

    /** The size of the file, and the parts that it lacks. */
    public record Result(long bytes, List<BundleContents.Missing> missing) {}

    /** @param replace whether the file may exist */
    public Result write(Path target, boolean replace, Scope scope) {
        Optional<ClusterConfig> cluster = readConfig();
        Secrets secrets = new Secrets();
        SecretSources.ofMachine(folder, System.getenv()).forEach(secrets::add);
        cluster.flatMap(ClusterConfig::registryUrl)
                .ifPresent(url -> SecretSources.of(url).forEach(secrets::add));
        BundleContents contents = new BundleContents(secrets);
        describe(contents, cluster, scope);
        try (SupportZip bundle = new SupportZip(target, replace, contents)) {
            bundle.add("version.txt", "Holdfast, Java and the operating system", version(scope));
            progress.accept("Asking the cluster, for at most " + Span.of(scope.timeout()) + ".");
            try (TimedQuestions questions = new TimedQuestions(scope.timeout())) {
                new ClusterParts(questions, commandLine, secrets, contents, progress)
                        .addTo(bundle, this::specifications, scope.since());
            }
            progress.accept("Reading configuration files and logs in " + folder.root() + ".");
            new LocalFiles(folder, scope.logs(), secrets, contents)
                    .addTo(bundle, cluster.map(ClusterConfig::nodes).orElse(List.of()));
            return new Result(bundle.complete(), contents.missing());
        } catch (IOException failed) {
            String why = failed instanceof AccessDeniedException ? "permission denied" : failed.getMessage();
            throw Failure.failed("Cannot write " + target + ": " + why + ". Name a file in another folder.", failed);
        }
    }

    private static byte[] version(Scope scope) {
        String system = System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch");
        return (String.join("\n", scope.version()) + "\n" + system + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Empty if the cluster's file is damaged or lost: its logs are needed most then. */
    private Optional<ClusterConfig> readConfig() {
        try {
            return Optional.of(config.get());
        } catch (Failure | UncheckedIOException unusable) {
            if (!Files.exists(folder.clusterYaml())
                    && LocalFiles.nodesIn(folder).isEmpty()) {
                throw unusable;
            }
            return Optional.empty();
        }
    }

    private void describe(BundleContents contents, Optional<ClusterConfig> cluster, Scope scope) {
        contents.note("Cluster: " + cluster.map(ClusterConfig::name).orElse("unknown") + ", in " + folder.root());
        contents.note("Written: " + scope.now() + " on " + Host.name());
        contents.note("");
        contents.note("The logs are from this host only. Each other host needs its own run.");
        contents.note("Passwords are masked. Keys, certificates and volumes are not included.");
        contents.note(
                scope.logs().withGuestLogs()
                        ? "WARNING: The guests' own logs are included. They may hold personal data."
                        : "The guests' own logs are not included. --with-guest-logs includes them.");
    }

    private List<GuestSpec> specifications() {
        try (ClusterAccess access = connect.get()) {
            return new StateReader(access)
                    .stateOrEmpty().guests().values().stream()
                            .map(GuestState::spec)
                            .toList();
        }
    }
}
