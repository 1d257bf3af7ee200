package dev.holdfast.cli.setup;

import dev.holdfast.cli.verb.Heap;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts the cluster that is in the folder, or makes one. */
@Command(
        name = "up",
        description = {
            "Start the cluster in the data folder, or create one if the folder is empty.",
            "Nodes on separate hosts ('./holdfast init') must be started there. This command then waits for them and creates the "
                    + "topics and first settings of a new cluster. For that it needs only cluster.yaml in the folder.",
        },
        footer = {
            "  ./holdfast up                          three nodes a, b, c in ./holdfast-data",
            "  ./holdfast up --profile fast           fence a silent node after 11 s instead of 17 s",
            "  ./holdfast up --data /var/tmp/five --nodes 5",
            "  ./holdfast up --secure                 with certificates, passwords and access rules",
        })
public final class UpCommand extends Verb implements TopCommand {

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes of a new cluster: 3, 5 or 7. Default: 3")
    private Integer nodes;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of a new cluster. Default: holdfast")
    private String name;

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description = "Timing of a new cluster: rapid, fast, default or careful. Default: default")
    private String profile;

    @Option(
            names = "--registry-url",
            paramLabel = "URL",
            description = "Base URL of a Confluent-compatible schema registry (optional). Contacted once, when the cluster is created. "
                    + "Default: none")
    private URI registryUrl;

    @Option(
            names = "--dataset",
            paramLabel = "DATASET",
            description = "ZFS dataset of a new cluster's volumes, with {node} for the name of the node, for example "
                    + "tank/holdfast/{node}. Default: plain directories")
    private String dataset;

    @Option(
            names = "--secure",
            description = "Create the new cluster with access control: certificates and passwords. The brokers then require a login.")
    private boolean secure;

    @Option(names = "--no-guests", paramLabel = "NODE", description = "A node of a new cluster that only votes, and does not lead.")
    private List<String> noGuests;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "Maximum heap of each node started now, for example 512m. Default: 256m")
    private String heap;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "3m",
            description = "How long to wait until all nodes have joined. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Override
    public Integer call() {
        List<String> options = Heap.options(heap);
        createIfNone();
        ClusterConfig config = config();
        refuseOtherWishes(config);
        switch (config.reach()) {
            case Net net -> config = startHere(options);
            case Addresses addresses -> awaitElsewhere(config);
        }
        return done(
                "Up: " + String.join(", ", config.nodes()) + " in " + clusterFolder().root() + ". './holdfast status' shows them"
                        + (config.reach() instanceof Net ? ", './holdfast down' stops them." : "."),
                Fields.of("name", config.name())
                        .and("data", clusterFolder().root().toString())
                        .and("nodes", config.nodes())
                        .and("profile", config.profile())
                        .and("bootstrap", bootstrap(config)));
    }

    private static List<String> bootstrap(ClusterConfig config) {
        return config.voters().stream().map(node -> config.addressOf(node) + ":" + Ports.BROKER).toList();
    }

    /** Its network may be another one afterwards. */
    private ClusterConfig startHere(List<String> options) {
        LocalCluster cluster = LocalCluster.open(data(), options);
        new BringUp(cluster, screen()::progress).run(timeout);
        return cluster.config();
    }

    private void awaitElsewhere(ClusterConfig config) {
        if (heap != null) {
            throw Failure.badInput("--heap: the nodes run on separate hosts. Give the option to './holdfast node run' there");
        }
        screen().progress("the nodes start on their own hosts; waiting for " + bootstrap(config));
        new BringUp(config, clusterFolder(), screen()::progress).run(timeout);
    }

    private void createIfNone() {
        Path data = data();
        if (!LocalCluster.existsIn(data)) {
            if (!isDataNamed()) {
                NodeHere.find().ifPresent(node -> {
                    throw Failure.badInput("this host runs node " + node.node() + " of cluster " + node.cluster().name()
                            + ". Start it with 'systemctl start holdfast@" + node.node() 
                            + "'. For a second cluster on this host, give a folder with --data");
                });
            }
            Blueprint plain = Blueprint.of(nodes == null ? 3 : nodes, profile == null ? "default" : profile);
            LocalCluster.create(data, new Blueprint(
                    name == null ? plain.name() : name, plain.nodes(), plain.profile(), Optional.ofNullable(registryUrl),
                    Optional.ofNullable(dataset), secure,
                    noGuests == null ? List.of() : noGuests.stream().sorted().map(node -> new GuestlessVoter(node, false)).toList()));
            screen().progress("made a new cluster in " + data.toAbsolutePath().normalize());
        }
    }

    /** What is fixed at init must not be asked for in vain. */
    private void refuseOtherWishes(ClusterConfig config) {
        refuse("--nodes", nodes, config.voters().size());
        refuse("--name", name, config.name());
        refuse("--profile", profile, config.profile());
        refuse("--registry-url", registryUrl, config.registryUrl().orElse(null));
        refuse("--dataset", dataset, config.dataset().orElse(null));
        refuse("--no-guests", noGuests == null ? null : noGuests.stream().sorted().toList(), GuestlessVoter.names(config.guestless()));
        if (secure && !config.secure()) {
            throw Failure.badInput("--secure: the cluster in " + data() + " has no access control. "
                    + "Turn it on with './holdfast security enable', leave the option out, or choose another folder with --data");
        }
    }

    private void refuse(String option, Object asked, Object is) {
        if (asked != null && !asked.equals(is)) {
            throw Failure.badInput(Passwords.masked(option + " " + asked + ": the cluster in " + data() + " was made with "
                    + (is == null ? "none" : is) + ", and 'up' cannot change that. Leave the option out, or choose another folder with "
                    + "--data"));
        }
    }
}
