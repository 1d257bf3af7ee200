package dev.holdfast.setup.node;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.node.MachineAddress;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.AuthorityRenewal;
import dev.holdfast.setup.bringup.SigningKeys;
import dev.holdfast.setup.local.Membership;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.SettingsReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds a node that does not vote, and makes its folder.
 *
 * @param address of its machine; null in a single-host cluster
 */
public record NodeAddition(ClusterConfig config, String node, String address) {

    /** The new node, and what the person does next to start it. */
    public record Result(NonVoter node, String answer, Path folder, String next) {}

    /** @throws Failure if the node is a voter, or the address does not suit the cluster */
    public NodeAddition {
        if (config.isVoter(node)) {
            throw Failure.badInput(node + " is already a voter of the cluster");
        }
        boolean ownMachines = !(config.reach() instanceof Net);
        if (ownMachines != (address != null)) {
            throw Failure.badInput(
                    ownMachines
                            ? "--address is missing: the nodes of this cluster run on separate hosts"
                            : "--address " + address
                                    + ": all nodes of this cluster are on this host. Leave the option out");
        }
    }

    /** @throws RequestRefused if the cluster refuses the node */
    public Result run(OperationContext context) {
        SettingsReader settings = new SettingsReader(context.access());
        ClusterSettings present = settings.inForce();
        // One that the log knows already was added by a command that did not come to its end.
        Optional<NonVoter> known = present.nonVoter(node);
        NonVoter added = known.orElseGet(() -> nonVoter(present));
        Membership membership = new Membership(context.data(), config);
        membership.checkAdding(added);
        if (config.secure()) {
            new AuthorityRenewal(new AccessLog(context)).requireKey();
        }
        String answer = "it is a node already";
        if (known.isEmpty()) {
            List<NonVoter> all = Stream.concat(present.nonVoters().stream(), Stream.of(added))
                    .toList();
            ClusterSettings wanted = present.next(all, context.who(), context.why());
            if (config.secure()) {
                wanted = wanted.withKey(
                        node, SigningKeys.renewed(context.folder().secrets(), node));
            }
            answer = context.operator().change(wanted).orRefused().text();
            context.say(answer);
        }
        Path folder = membership.make(added, settings.inForce().nonVoters());
        return new Result(added, answer, folder, howToStart(config, node, folder, added.address()));
    }

    static String howToStart(ClusterConfig config, String node, Path folder, String address) {
        return config.reach() instanceof Net
                ? "./holdfast node start " + node
                : "move " + folder + " to the host " + address + " and run there: ./holdfast node run FOLDER/" + node;
    }

    private NonVoter nonVoter(ClusterSettings present) {
        List<NonVoter> others = present.nonVoters();
        int greatest =
                others.isEmpty() ? present.voters().size() : others.getLast().id();
        try {
            return new NonVoter(node, greatest + 1, address == null ? null : MachineAddress.of(node, address, config));
        } catch (IllegalArgumentException invalid) {
            throw Failure.badInput("cannot add the node: " + invalid.getMessage());
        }
    }
}
