package dev.holdfast.setup.node;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.core.decide.membership.GuestlessRule;
import dev.holdfast.core.decide.membership.NodeCommands;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand.ReplaceNode;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.node.OnlyOnNode;
import dev.holdfast.operations.plan.PlannedWork;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.ShutOut;
import dev.holdfast.setup.bringup.SigningKeys;
import dev.holdfast.setup.local.Replacing;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaException;

/**
 * Has another machine take the place of one that is lost, and makes its folder.
 *
 * @param mayLead whether the new machine was measured to be fast enough to lead; it counts only for one without guests
 */
public record NodeReplacement(Path data, ClusterConfig config, String node, GuestsWish wish, boolean mayLead) {

    /** The id of the new machine, where the old one's folder was moved to, and what the person does next. */
    public record Result(Operator.Answer answer, String machine, Optional<Path> aside, String next) {}

    /** @throws Failure if the folder cannot be made here */
    public NodeReplacement {
        new Replacing(data, config, node).check();
    }

    /**
     * @param context with the administrator's access
     * @param weigh gets what is about to be asked, to warn of its cost
     * @throws RequestRefused if the cluster refuses it
     */
    public Result run(OperationContext context, Consumer<Plan> weigh) {
        List<GuestlessVoter> guestless = guestless(new SettingsReader(context.access()).state());
        if (!Set.copyOf(new SettingsReader(context.access()).inForce().guestless())
                .equals(Set.copyOf(guestless))) {
            PlannedWork.requireArmed(new StateReader(context.access()).state());
        }
        MachineIdentity machine = MachineIdentity.fresh();
        ShutOut shutOut = new ShutOut(new AccessLog(context));
        if (config.secure()) {
            PlannedWork.requireArmed(new StateReader(context.access()).state());
            shutOut.requireReplaceable(node);
        }
        ReplaceNode request = new ReplaceNode(node, machine.machineId().toString());
        weigh.accept(Plan.of(request));
        OnlyOnNode.warnings(new StateReader(context.access()).state(), node).forEach(context::say);
        Operator.Answer answer = context.operator().ask(request).orRefused();
        context.say(answer.text());
        if (config.secure()) {
            shutOut.machineOf(node);
        }
        changeSettings(context, guestless);
        takeVote(context.access(), config.idOf(node));
        Optional<Path> aside = new Replacing(data, config.withGuestless(guestless), node).make(machine);
        String next = NodeAddition.howToStart(config, node, data.resolve(node), config.addressOf(node));
        return new Result(answer, machine.machineId().toString(), aside, next);
    }

    private List<GuestlessVoter> guestless(ClusterState state) {
        return wish.isGuestless(state.settings(), node)
                ? guestless(state, new GuestlessVoter(node, mayLead))
                : GuestlessVoter.with(state.settings().guestless(), node, Optional.empty());
    }

    /** @throws Failure if the node cannot be replaced now; asked before a code is spent or the old machine is shut out */
    public static void requirePossible(ClusterState state, ClusterConfig config, String node) {
        String machine = MachineIdentity.fresh().machineId().toString();
        Reason refusal = NodeCommands.refusalToReplace(state, state.node(node), machine);
        if (refusal != null) {
            throw Failure.failed("--replace " + node + ": " + refusal.text());
        }
        if (config.secure()) {
            PlannedWork.requireArmed(state);
        }
    }

    /**
     * The voters without guests, with that one among them.
     *
     * @throws Failure if the cluster would refuse it; asked before the old machine is shut out
     */
    public static List<GuestlessVoter> guestless(ClusterState state, GuestlessVoter voter) {
        ClusterSettings present = state.settings();
        if (!state.hasRules(RulesVersion.V4)) {
            throw Failure.failed(
                    "--no-guests needs this release on all nodes. Upgrade them, then run './holdfast schemas register'");
        }
        List<GuestlessVoter> wanted = GuestlessVoter.with(present.guestless(), voter.name(), Optional.of(voter));
        GuestlessVoter.brokenRule(wanted, present.voters()).ifPresent(rule -> {
            throw Failure.badInput("--no-guests: the voters without guests would be " + GuestlessVoter.names(wanted)
                    + ". That list " + rule);
        });
        Reason refusal = GuestlessRule.refusalByGuests(state, present.withGuestless(wanted));
        if (refusal != null) {
            throw Failure.failed("--no-guests: " + refusal.text());
        }
        return wanted;
    }

    /** The key that is lost with the machine signs nothing any more; the new machine's does. */
    private void changeSettings(OperationContext context, List<GuestlessVoter> guestless) {
        ClusterSettings present = new SettingsReader(context.access()).inForce();
        if (!config.secure() && Set.copyOf(present.guestless()).equals(Set.copyOf(guestless))) {
            return;
        }
        ClusterSettings next = present.next(present.version(), present.timing(), context.who(), context.why())
                .withGuestless(guestless);
        Operator.Answer answer = context.operator()
                .change(
                        config.secure()
                                ? next.withKey(
                                        node,
                                        SigningKeys.renewed(context.folder().secrets(), node))
                                : next);
        if (!answer.accepted()) {
            throw Failure.failed("the new host is recorded, but its " + (config.secure() ? "key is" : "settings are")
                    + " not: " + answer.text() + ". Run 'node replace' again");
        }
        context.say(answer.text());
    }

    /** The disk that is lost has no vote among the brokers' controllers any more; the new one's asks for its own. */
    private static void takeVote(ClusterAccess access, int id) {
        try {
            for (QuorumInfo.ReplicaState voter :
                    access.admin().describeMetadataQuorum().quorumInfo().get().voters()) {
                if (voter.replicaId() == id) {
                    access.admin()
                            .removeRaftVoter(id, voter.replicaDirectoryId())
                            .all()
                            .get();
                }
            }
        } catch (ExecutionException | KafkaException failed) {
            throw Failure.failed(
                    "the new host is recorded, but the brokers could not remove the old one from their quorum: "
                            + failed.getMessage() + ". Run 'node replace' again",
                    failed);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted. Run 'node replace' again");
        }
    }
}
