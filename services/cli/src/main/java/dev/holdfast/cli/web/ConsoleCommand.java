package dev.holdfast.cli.web;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.Console;
import dev.holdfast.console.http.Endpoint;
import dev.holdfast.console.http.ServerCertificate;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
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

    @Override
    public Integer call() {
        if ((certificate == null) != (key == null)) {
            throw Failure.badInput("--certificate and --key belong together. Give both");
        }
        if (selfSigned && certificate != null) {
            throw Failure.badInput("--self-signed and --certificate exclude each other. Give one");
        }
        Endpoint endpoint = Endpoint.of(listen, names);
        Optional<ClusterConfig> cluster = sites == null ? Optional.of(config()) : Optional.empty();
        Console.Options options = options(endpoint);
        try (Console console = cluster.isPresent()
                ? Console.ofCluster(this::config, clusterFolder(), options)
                : Console.ofSites(sites, options)) {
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

    private Console.Options options(Endpoint endpoint) {
        StateFolder folder = new StateFolder(Optional.ofNullable(state)
                .orElseGet(() -> sites == null ? data().resolve(STATE) : Path.of(sites + ".state")));
        Optional<ServerCertificate> shown = selfSigned
                ? Optional.of(ServerCertificate.selfSigned(folder, endpoint.names()))
                : Optional.ofNullable(certificate).map(file -> new ServerCertificate(file, key));
        return new Console.Options(endpoint, shown, folder);
    }

    /** A file that somebody is editing is no reason to stop. */
    private ClusterConfig configOr(ClusterConfig first) {
        try {
            return config();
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
