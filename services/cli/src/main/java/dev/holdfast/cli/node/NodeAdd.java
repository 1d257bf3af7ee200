package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.operations.node.MachineAddress;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.AuthorityRenewal;
import dev.holdfast.setup.bringup.SigningKeys;
import dev.holdfast.setup.local.Membership;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a node that does not vote. */
@Command(
        name = "add",
        description = {
            "Add a non-voting node to the cluster.",
            "It holds replicas, runs guests and is fenced like any other node. It stores no part of the log, does not count for the "
                    + "quorum, and is no witness when another node is fenced. The voters are fixed when the cluster is created.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast node add d                        single-host cluster; then './holdfast node start d'",
            "  ./holdfast node add d --address 10.77.0.14   creates a folder to move to that machine",
        })
final class NodeAdd extends Verb {

    @Parameters(paramLabel = "NODE", description = "Name of the node: lowercase letters, digits and dashes. It must be new.")
    private String node;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "Address of the node's machine. Not for a single-host cluster. A host name is resolved once, on this machine.")
    private String address;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        ClusterConfig config = config();
        refuseVoter(config);
        try (ClusterAccess access = access()) {
            ClusterSettings present = new SettingsReader(access).inForce();
            // One that the log knows already was added by a command that did not come to its end.
            Optional<NonVoter> known = present.nonVoter(node);
            NonVoter added = known.orElseGet(() -> node(present));
            Membership membership = new Membership(data(), config);
            membership.checkAdding(added);
            if (config.secure()) {
                new AuthorityRenewal(new AccessLog(access, new ClusterFolder(data()), config, screen()::progress)).requireKey();
            }
            Operator.Answer answer = null;
            if (known.isEmpty()) {
                ClusterSettings wanted = present.next(
                        Stream.concat(present.nonVoters().stream(), Stream.of(added)).toList(), change.who(), change.why());
                answer = change.operator(access).change(config.secure() ? wanted.withKey(node, newKey()) : wanted);
                if (!answer.accepted()) {
                    return Change.show(screen(), answer);
                }
                screen().progress(answer.text());
            }
            Path folder = membership.make(added, new SettingsReader(access).inForce().nonVoters());
            String next = config.reach() instanceof Net
                    ? "./holdfast node start " + node
                    : "move " + folder + " to the machine " + added.address() + " and run there: ./holdfast node run FOLDER/"
                            + node;
            screen().result(
                    "Next: " + next,
                    Fields.of("node", node)
                            .and("id", added.id())
                            .and("address", added.address())
                            .and("accepted", true)
                            .and("answer", answer == null ? "it is a node already" : answer.text())
                            .and("folder", folder.toString())
                            .and("next", next));
            return ExitCode.OK;
        }
    }

    private void refuseVoter(ClusterConfig config) {
        if (config.isVoter(node)) {
            throw Failure.badInput(node + " is already a voter of the cluster");
        }
        boolean ownMachines = !(config.reach() instanceof Net);
        if (ownMachines != (address != null)) {
            throw Failure.badInput(ownMachines
                    ? "--address is missing: the nodes of this cluster run on separate machines"
                    : "--address " + address + ": all nodes of this cluster are on this host. Leave the option out");
        }
    }

    private String newKey() {
        return SigningKeys.renewed(new ClusterFolder(data()).secrets(), node);
    }

    private NonVoter node(ClusterSettings present) {
        int greatest = present.nonVoters().isEmpty() ? present.voters().size() : present.nonVoters().getLast().id();
        try {
            return new NonVoter(node, greatest + 1, address == null ? null : MachineAddress.of(node, address, config()));
        } catch (IllegalArgumentException invalid) {
            throw Failure.badInput("cannot add the node: " + invalid.getMessage());
        }
    }
}
