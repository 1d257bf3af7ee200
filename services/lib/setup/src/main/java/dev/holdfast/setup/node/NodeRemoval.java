package dev.holdfast.setup.node;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.operations.node.OnlyOnNode;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.ShutOut;
import dev.holdfast.setup.local.Membership;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Removes a node that does not vote. */
public record NodeRemoval(Path data, ClusterConfig config, String node) {

    /** The cluster's answer, and where the node's folder was moved to if it was on this machine. */
    public record Result(String answer, Optional<Path> aside) {}

    /** @throws Failure if the node is a voter, is unknown, or still runs here */
    public NodeRemoval {
        if (config.isVoter(node)) {
            throw Failure.badInput(node + " is a voter, and voters cannot be removed. If its host "
                    + "is lost, replace it: './holdfast node replace " + node + "'");
        }
        new Membership(data, config).checkRemoving(ClusterFile.requireNode(config, node));
    }

    /**
     * @param weigh gets what is about to be asked, to warn of its cost
     * @throws RequestRefused if the cluster refuses it
     */
    public Result run(OperationContext context, Consumer<Plan> weigh) {
        ClusterSettings present = new SettingsReader(context.access()).inForce();
        String answer = "the log knew it no more";
        if (present.nonVoter(node).isPresent()) {
            weigh.accept(Plan.remove(node));
            OnlyOnNode.warnings(new StateReader(context.access()).state(), node).forEach(context::say);
            List<NonVoter> others = present.nonVoters().stream()
                    .filter(other -> !other.name().equals(node))
                    .toList();
            ClusterSettings next = present.next(others, context.who(), context.why());
            answer = context.operator().change(next).orRefused().text();
            context.say(answer);
        }
        if (config.secure()) {
            shutOut(context);
        }
        return new Result(answer, new Membership(data, config).forget(node));
    }

    /** An operator may remove a node, but only the administrator changes the access list. */
    private void shutOut(OperationContext context) {
        if (!ClusterAccess.mayAdminister(config, context.folder())) {
            context.say("Its certificates stay valid until the administrator runs: ./holdfast security revoke --node "
                    + node);
            return;
        }
        try (ClusterAccess access = ClusterAccess.asAdministrator(config, context.folder())) {
            new ShutOut(new AccessLog(access, context.folder(), config, context.progress())).machineOf(node);
        }
    }
}
