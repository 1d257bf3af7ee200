package dev.holdfast.cli.web;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.console.Console;
import dev.holdfast.console.http.Endpoint;
import dev.holdfast.console.http.ServerCertificate;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.console.login.FileCopier;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code holdfast console}. */
@Command(
        name = "console",
        description = {
            "Serve the web console.",
            "It prints its address and runs until you end it. For the screen of a guest, see 'guest console'."
        },
        footer = {
            "  ./holdfast console",
            "  ./holdfast console --listen 0.0.0.0:8443 --self-signed",
            "  ./holdfast console --sites sites.yaml"
        })
public final class ConsoleCommand extends Verb implements TopCommand {

    /** No node can have this name, and nodes have their folders beside it. */
    private static final String STATE = "console.state";

    private static final Duration READ_CONFIG_EVERY = Duration.ofSeconds(5);

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            defaultValue = Endpoint.DEFAULT,
            description = "Where to listen. Port 0 takes a free one. Any address but loopback needs TLS. "
                    + "Default: ${DEFAULT-VALUE}")
    private String listen;

    @Option(
            names = "--name",
            paramLabel = "DNS-NAME",
            description = "A host name that people type to reach it. May be repeated.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            description = "Use TLS with this certificate and its chain (PEM).")
    private Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "The private key of the certificate (PEM).")
    private Path key;

    @Option(names = "--self-signed", description = "Use TLS with a certificate that the console makes once and keeps.")
    private boolean selfSigned;

    @Option(
            names = "--sites",
            paramLabel = "FILE",
            description = "Show all clusters of this file on one page. It only reads.")
    private Path sites;

    @Option(
            names = "--state",
            paramLabel = "DIR",
            description = "Folder for its secret, password, certificate and sessions. Default: " + STATE
                    + " in the cluster's folder, or FILE.state with --sites")
    private Path state;

    /** With these two, the package's unit runs its two processes. See {@link ConsoleCopies}. */
    @Option(
            names = "--copy-files-to",
            paramLabel = "DIR",
            hidden = true,
            description = "For the unit: serve nothing, and keep copies of what the console needs in this folder.")
    private Path copyTo;

    @Option(
            names = "--use-copies-in",
            paramLabel = "DIR",
            hidden = true,
            description = "For the unit: read the copies in this folder instead of the cluster's files.")
    private Path copiesIn;

    @Override
    public Integer call() {
        if ((certificate == null) != (key == null)) {
            throw Failure.badInput("--certificate and --key belong together. Give both");
        }
        if (selfSigned && certificate != null) {
            throw Failure.badInput("--self-signed and --certificate exclude each other. Give one");
        }
        Endpoint endpoint = Endpoint.of(listen, names);
        if (copyTo != null) {
            return copyFiles(new ConsoleCopies(copyTo));
        }
        if (copiesIn != null) {
            ConsoleCopies.await(System.in);
        }
        Optional<ClusterConfig> cluster = sites == null ? Optional.of(readConfig()) : Optional.empty();
        Console.Options options = options(endpoint);
        try (Console console = open(options)) {
            Runtime.getRuntime().addShutdownHook(new Thread(console::close));
            announce(console, options.certificate().map(ServerCertificate::fingerprint));
            while (true) {
                Thread.sleep(READ_CONFIG_EVERY);
                cluster.ifPresent(first -> Console.requireSame(first, configOr(first)));
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        }
    }

    private int copyFiles(ConsoleCopies copies) {
        FileCopier copier = new FileCopier(stateFolder());
        try {
            if (certificate != null) {
                // Refuses unusable files by the names that the person gave.
                new ServerCertificate(certificate, key);
                copies.addCertificate(copier, certificate, key);
            }
            if (sites == null) {
                copies.addCluster(copier, this::config, clusterFolder());
            } else {
                copies.addSites(copier, sites);
            }
            copies.keepUpdating(
                    () -> spec().commandLine().getOut().println("ready"),
                    problem -> spec().commandLine().getErr().println("warning: " + problem));
        } catch (IOException failed) {
            throw Failure.failed(ConsoleCopies.describe(failed), failed);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.INTERRUPTED;
    }

    private Optional<ConsoleCopies> copies() {
        return Optional.ofNullable(copiesIn).map(ConsoleCopies::new);
    }

    private ClusterConfig readConfig() {
        return copies().map(copies -> ClusterFile.read(copies.cluster().root())).orElseGet(this::config);
    }

    private Console open(Console.Options options) {
        if (sites == null) {
            ClusterFolder folder = copies().map(ConsoleCopies::cluster).orElseGet(this::clusterFolder);
            return Console.ofCluster(this::readConfig, folder, options);
        }
        return copies().map(copies -> Console.ofSites(copies.sites(), options))
                .orElseGet(() -> Console.ofSites(sites, options));
    }

    private Path stateFolder() {
        return Optional.ofNullable(state)
                .orElseGet(() -> sites == null ? data().resolve(STATE) : Path.of(sites + ".state"));
    }

    private ServerCertificate givenCertificate() {
        return copies().map(copies -> new ServerCertificate(copies.certificate(), copies.key()))
                .orElseGet(() -> new ServerCertificate(certificate, key));
    }

    private Console.Options options(Endpoint endpoint) {
        StateFolder folder = new StateFolder(stateFolder());
        Optional<ServerCertificate> shown = selfSigned
                ? Optional.of(ServerCertificate.selfSigned(folder, endpoint.names()))
                : Optional.ofNullable(certificate).map(_ -> givenCertificate());
        return new Console.Options(endpoint, shown, folder);
    }

    /** A file that somebody is editing is no reason to stop. */
    private ClusterConfig configOr(ClusterConfig first) {
        try {
            return readConfig();
        } catch (Failure unreadable) {
            return first;
        }
    }

    private void announce(Console console, Optional<String> fingerprint) {
        String wayIn = switch (console.wayIn()) {
            case SECRET_ADDRESS -> "Keep this address to yourself: it lets anybody in.";
            case PASSWORD ->
                "It only reads. Its password is in " + console.passwordFile().orElseThrow();
            case NAME_AND_PASSWORD ->
                "Log in with your name and password. './holdfast security user add' makes an account.";
        };
        screen().result(
                        "The console is at " + console.address() + "\n" + wayIn
                                + fingerprint
                                        .map(hash -> "\nSHA-256 fingerprint of its certificate: " + hash)
                                        .orElse(""),
                        Fields.of("address", console.address().toString())
                                .and(
                                        "login",
                                        console.wayIn()
                                                .name()
                                                .toLowerCase(Locale.ROOT)
                                                .replace('_', '-'))
                                .and(
                                        "passwordFile",
                                        console.passwordFile()
                                                .map(Path::toString)
                                                .orElse(null))
                                .and("fingerprint", fingerprint.orElse(null)));
    }
}
