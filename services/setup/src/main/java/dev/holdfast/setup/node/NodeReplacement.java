package dev.holdfast.setup.node;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand.ReplaceNode;
import dev.holdfast.operations.OperationContext;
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
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaException;

/** Has another machine take the place of one that is lost, and makes its folder. */
public record NodeReplacement(Path data, ClusterConfig config, String node) {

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
        MachineIdentity machine = MachineIdentity.fresh();
        ShutOut shutOut = new ShutOut(new AccessLog(context));
        if (config.secure()) {
            PlannedWork.requireArmed(new StateReader(context.access()).state());
            shutOut.requireReplaceable(node);
        }
        ReplaceNode request = new ReplaceNode(node, machine.machineId().toString());
        weigh.accept(Plan.of(request));
        Operator.Answer answer = context.operator().ask(request).orRefused();
        context.say(answer.text());
        if (config.secure()) {
            shutOut.machineOf(node);
            nameKey(context);
        }
        takeVote(context.access(), config.idOf(node));
        Optional<Path> aside = new Replacing(data, config, node).make(machine);
        String next = NodeAddition.howToStart(config, node, data.resolve(node), config.addressOf(node));
        return new Result(answer, machine.machineId().toString(), aside, next);
    }

    /** The key that is lost with the machine signs nothing any more; the new machine's does. */
    private void nameKey(OperationContext context) {
        ClusterSettings present = new SettingsReader(context.access()).inForce();
        String key = SigningKeys.renewed(context.folder().secrets(), node);
        Operator.Answer answer = context.operator()
                .change(present.next(present.version(), present.timing(), context.who(), context.why())
                        .withKey(node, key));
        if (!answer.accepted()) {
            throw Failure.failed(
                    "the new machine is recorded, but its key is not: " + answer.text() + ". Run 'node replace' again");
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
                    "the new machine is recorded, but the brokers could not remove the old one from their quorum: "
                            + failed.getMessage() + ". Run 'node replace' again",
                    failed);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted. Run 'node replace' again");
        }
    }
}
