package dev.holdfast.node.disk;

import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.agent.IncarnationRule.Filed;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.message.OperatorCommand.ConfirmOff;
import dev.holdfast.core.message.OperatorCommand.ReplaceNode;
import dev.holdfast.core.message.OperatorCommand.Request;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replaced;
import dev.holdfast.heartbeat.IncarnationFile;
import dev.holdfast.heartbeat.disk.DiskId;
import dev.holdfast.heartbeat.disk.JoinAnew;
import dev.holdfast.node.broker.VoterRemoval;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a node whose disk went back join as another machine would: the log forgets its copies and what it promised, its broker
 * reads the log anew, and its volumes become branches. Each step can be done again after a cut.
 */
final class Joining {

    private static final Logger LOG = LoggerFactory.getLogger(Joining.class);
    private static final Duration AGAIN = Duration.ofSeconds(1);
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(30);

    private final NodeConfig config;
    private final NodeFolder folder;
    private final Consumer<String> reasons;
    private final PeerLog log;

    Joining(NodeConfig config, NodeFolder folder, Consumer<String> reasons) {
        this.config = config;
        this.folder = folder;
        this.reasons = reasons;
        this.log = new PeerLog(config, folder);
    }

    /** Returns when the node may begin. */
    void carryOut(JoinAnew order) throws IOException, InterruptedException {
        MachineIdentity machine = MachineIdentity.read(folder.identity());
        String disk = DiskId.of(machine.machineId().toString(), order.disk());
        Replaced granted = awaitGrant(order, disk);
        if (config.isVoter()) {
            giveUpBroker(order);
        }
        OlderVolumes.order(folder.machine());
        // Another boot: under the one before, the log would miss what ran in it.
        machine.afterPowerCycle().write(folder.identity());
        new IncarnationFile(folder.machine()).write(new Filed("before it joined anew", new Incarnation(granted.boot() - 1, 1)));
        DiskId.write(folder.machine(), order.disk());
        JoinAnew.done(folder.machine());
        LOG.warn("this node rejoins as {}, starting at boot {}: {}", disk, granted.boot(), order.why());
    }

    /** The decision that this disk is the node from now on, as that of another machine would be. */
    private Replaced awaitGrant(JoinAnew order, String disk) throws InterruptedException {
        while (true) {
            Duration pause = AGAIN;
            try {
                NodeState node = log.node();
                if (node.replaced() != null && node.replaced().machine().equals(disk)) {
                    return node.replaced();
                }
                pause = ask(node, disk, order.why());
            } catch (KafkaException noAnswer) {
                LOG.debug("the log of the others does not answer: {}", noAnswer.toString());
                reasons.accept(order.why() + ". It rejoins once the other nodes serve the log");
            }
            Thread.sleep(pause);
        }
    }

    private Duration ask(NodeState node, String disk, String why) throws InterruptedException {
        Request request = switch (node.liveness()) {
            case FENCED -> new ReplaceNode(config.node(), disk);
            // It said in order that nothing of it runs, and nobody proves that once more.
            case STOPPED -> new ConfirmOff(config.node());
            case ABSENT, LIVE, SUSPECT, LAPSED -> null;
        };
        if (request == null) {
            reasons.accept(why + ". It rejoins once it is fenced; at present it is "
                    + node.liveness().name().toLowerCase(Locale.ROOT));
            return AGAIN;
        }
        CommandAnswered answer = log.ask(request, "its disk went back: " + why);
        LOG.info("{}: {}", answer.accepted() ? "accepted" : "refused", answer.answer());
        if (answer.accepted()) {
            return Duration.ZERO;
        }
        reasons.accept(why + ". It cannot rejoin yet: " + answer.answer());
        return AFTER_REFUSAL;
    }

    private void giveUpBroker(JoinAnew order) throws IOException, InterruptedException {
        BrokerFolder broker = new BrokerFolder(config, folder);
        JoinAnew present = order;
        if (present.directory() == null) {
            present = present.giveUp(broker.directoryId(), folder.machine());
        }
        VoterRemoval.take(config, folder);
        broker.makeAnew(present.directory());
    }
}
