package dev.holdfast.cli.setup;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.node.MachineFolders;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes the folders of a cluster of machines. */
@Command(
        name = "init",
        description = {
            "Create the folders for a new cluster of separate hosts.",
            "Writes one folder per node, which you move to its host, and a cluster.yaml for operators. Never overwrites a file.",
        },
        footer = {
            "  ./holdfast init --data fresh --address a=10.77.0.11 --address b=10.77.0.12 --address c=10.77.0.13",
        })
public final class InitCommand extends Verb implements TopCommand {

    @Option(
            names = "--address",
            paramLabel = "NODE=ADDRESS",
            required = true,
            description = "A node and the IPv4 address or host name of its host. All other nodes must reach it there. "
                    + "Repeat for each of 3, 5 or 7 nodes.")
    private List<String> addresses;

    @Option(names = "--name", paramLabel = "NAME", defaultValue = "holdfast",
            description = "Name of the cluster. Default: ${DEFAULT-VALUE}")
    private String name;

    @Mixin
    private ClusterOptions options;

    @Option(
            names = "--secure",
            description = "Turn on access control: create certificates and passwords. The brokers then require a login.")
    private boolean secure;

    @Option(names = "--no-guests", paramLabel = "NODE", description = "A node that only votes. It is not measured, so it does not lead.")
    private List<String> noGuests = new ArrayList<>();

    @Override
    public Integer call() {
        ClusterFolder folder = new ClusterFolder(newData());
        Map<String, String> byNode = byNode();
        ClusterConfig config = MachineFolders.create(
                folder,
                new Blueprint(name, List.copyOf(byNode.keySet()), options.profile, Optional.ofNullable(options.registryUrl),
                        Optional.ofNullable(options.dataset), secure,
                        noGuests.stream().sorted().map(node -> new GuestlessVoter(node, false)).toList()),
                byNode,
                Optional.ofNullable(options.domain));
        screen().result(
                "Made cluster " + config.name() + " in " + folder.root() + ". Next:\n" + nextSteps(folder, config),
                Fields.of("name", config.name())
                        .and("data", folder.root().toString())
                        .and("nodes", config.nodes())
                        .and("addresses", config.nodes().stream().map(config::addressOf).toList()));
        if (!secure) {
            screen().progress("Without --secure, everyone who reaches port " + Ports.BROKER + " can run commands as root on all nodes; "
                    + "'./holdfast security enable' turns on access control later.");
        }
        return ExitCode.OK;
    }

    private Map<String, String> byNode() {
        Map<String, String> byNode = new LinkedHashMap<>();
        for (String each : addresses) {
            int equals = each.indexOf('=');
            if (equals < 1) {
                throw Failure.badInput("--address '" + each + "': must be NODE=ADDRESS, for example a=10.77.0.11");
            }
            if (byNode.put(each.substring(0, equals), each.substring(equals + 1)) != null) {
                throw Failure.badInput("--address '" + each + "': the node already has an address");
            }
        }
        return byNode;
    }

    private static String nextSteps(ClusterFolder folder, ClusterConfig config) {
        StringBuilder steps = new StringBuilder();
        for (String node : config.nodes()) {
            steps.append(Wording.hasUnits()
                    ? ("  %-12s move %s to the host %s as /var/lib/holdfast/%s and run there: "
                            + "systemctl enable --now holdfast@%s%n").formatted(node, folder.node(node).root(), config.addressOf(node), node, node)
                    : "  %-12s move %s to the host %s and run there: ./holdfast node run FOLDER/%s%n".formatted(
                            node, folder.node(node).root(), config.addressOf(node), node));
        }
        return steps + "  then         ./holdfast up --data " + folder.root()
                + "   here, or wherever a copy of cluster.yaml is"
                + (config.secure()
                        ? "%n%nAccess control: %s holds the keys of the authority and the administrator. Only "
                                .formatted(folder.secrets().folder())
                                + "administrators should have access to it. Operators need cluster.yaml, security/authority.pem and "
                                + "security/operator.password."
                        : "");
    }
}
