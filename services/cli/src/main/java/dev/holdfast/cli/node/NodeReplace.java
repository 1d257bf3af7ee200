package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand.ReplaceNode;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.ShutOut;
import dev.holdfast.setup.bringup.SigningKeys;
import dev.holdfast.setup.local.Replacing;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Has another machine take the place of one that is lost. */
@Command(
        name = "replace",
        description = {
            "Replace the lost machine of a node with a new one.",
            "The node must be fenced. The cluster forgets its replicas and refuses the old machine permanently. "
                    + "The command creates a folder for the new machine. That machine must receive a replica before it can run a guest "
                    + "that has data.",
            "Do not start the old machine again. You can still copy data from its disk by hand.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast node replace b")
final class NodeReplace extends Verb {

    @Parameters(paramLabel = "NODE", description = "The node whose machine is lost.")
    private String node;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        ClusterConfig config = config();
        knownNode(node);
        Replacing folder = new Replacing(data(), config, node);
        folder.check();
        MachineIdentity machine = MachineIdentity.fresh();
        try (ClusterAccess access = administratorAccess()) {
            ShutOut shutOut = new ShutOut(new AccessLog(access, new ClusterFolder(data()), config, screen()::progress));
            if (config.secure()) {
                shutOut.requireReplaceable(node);
            }
            ReplaceNode request = new ReplaceNode(node, machine.machineId().toString());
            costs().warn(access, Plan.of(request));
            Operator.Answer answer = change.operator(access).ask(request);
            if (!answer.accepted()) {
                return Change.show(screen(), answer);
            }
            screen().progress(answer.text());
            if (config.secure()) {
                shutOut.machineOf(node);
                nameKey(access);
            }
            takeVote(access, config.idOf(node));
            Optional<Path> aside = folder.make(machine);
            String next = config.reach() instanceof Net
                    ? "./holdfast node start " + node
                    : "move " + data().resolve(node) + " to the machine " + config.addressOf(node)
                            + " and run there: ./holdfast node run FOLDER/" + node;
            screen().result(
                    aside.map(path -> "The old machine's folder was moved to " + path + ".\n").orElse("")
                            + "Next: " + next,
                    Fields.of("id", answer.id())
                            .and("target", answer.target())
                            .and("accepted", true)
                            .and("answer", answer.text())
                            .and("machine", machine.machineId().toString())
                            .and("aside", aside.map(Path::toString).orElse(null))
                            .and("next", next));
            return ExitCode.OK;
        }
    }

    /** The key that is lost with the machine signs nothing any more; the new machine's does. */
    private void nameKey(ClusterAccess access) {
        ClusterSettings present = new SettingsReader(access).inForce();
        String key = SigningKeys.renewed(new ClusterFolder(data()).secrets(), node);
        Operator.Answer answer = change.operator(access).change(
                present.next(present.version(), present.timing(), change.who(), change.why()).withKey(node, key));
        if (!answer.accepted()) {
            throw Failure.failed("the new machine is recorded, but its key is not: " + answer.text()
                    + ". Run 'node replace' again");
        }
        screen().progress(answer.text());
    }

    /** The disk that is lost has no vote among the brokers' controllers any more; the new one's asks for its own. */
    private static void takeVote(ClusterAccess access, int id) {
        try {
            for (QuorumInfo.ReplicaState voter : access.admin().describeMetadataQuorum().quorumInfo().get().voters()) {
                if (voter.replicaId() == id) {
                    access.admin().removeRaftVoter(id, voter.replicaDirectoryId()).all().get();
                }
            }
        } catch (ExecutionException | KafkaException failed) {
            throw Failure.failed("the new machine is recorded, but the brokers could not remove the old one from their quorum: "
                    + failed.getMessage() + ". Run 'node replace' again", failed);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted. Run 'node replace' again");
        }
    }
}
