package dev.holdfast.node.disk;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.heartbeat.disk.JoinAnew;
import dev.holdfast.node.ThreadService;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets a node's process go on only with a disk that has not gone back. Of several processes of a node one sees to it, that of the
 * broker, and the others wait while it has the node join anew.
 */
public final class DiskGate extends ThreadService {

    private static final Duration LOOK = Duration.ofMillis(500);

    private final NodeConfig config;
    private final NodeFolder folder;
    private final boolean isKeeper;
    private final boolean hasHttpPort;
    private final Runnable onOlderDisk;
    private Optional<EarlyAnswers> answers = Optional.empty();

    /**
     * @param services those of this process
     * @param onOlderDisk called once, from a thread of its own, if it is found out later that the disk went back: it ends this
     *     process, and the next one passes here again
     */
    public DiskGate(NodeConfig config, NodeFolder folder, Set<ServiceName> services, Runnable onOlderDisk) {
        super("disk-gate");
        this.config = config;
        this.folder = folder;
        this.hasHttpPort = services.contains(ServiceName.HEARTBEAT);
        this.isKeeper = config.isVoter() ? services.contains(ServiceName.BROKER) : hasHttpPort;
        this.onOlderDisk = onOlderDisk;
    }

    /** Returns once the disk is proven, or was made anew: before that no broker may be made with it. */
    public void pass() throws IOException, InterruptedException {
        if (!isKeeper) {
            while (JoinAnew.isPending(folder.machine())) {
                Thread.sleep(LOOK);
            }
            return;
        }
        if (hasHttpPort) {
            answers = Optional.of(EarlyAnswers.open(config, folder, Ports.HTTP));
        }
        if (!config.isVoter()) {
            prove(why -> answers.ifPresent(open -> open.say(why)));
            return;
        }
        // The controller's port is free until the disk is proven, and open between machines whatever else is.
        try (EarlyAnswers controller = EarlyAnswers.open(config, folder, Ports.CONTROLLER)) {
            prove(why -> {
                controller.say(why);
                answers.ifPresent(open -> open.say(why));
            });
        }
    }

    private void prove(Consumer<String> waitsFor) throws IOException, InterruptedException {
        new DiskProof(config, folder, waitsFor).await();
    }

    /** The services answer from now on. */
    @Override
    public void start() {
        answers.ifPresent(EarlyAnswers::close);
        super.start();
    }

    @Override
    protected void run() throws InterruptedException {
        while (!JoinAnew.isPending(folder.machine())) {
            Thread.sleep(LOOK);
        }
        onOlderDisk.run();
    }
}
