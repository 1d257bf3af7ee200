package dev.holdfast.broker;

import dev.holdfast.core.node.Timing;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.roles.RoleHolder;
import dev.holdfast.core.roles.RolePart;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import kafka.server.ControllerServer;
import kafka.server.SharedServer;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** The roles of the broker in this process. Ask only once it serves. */
public final class BrokerRoles implements RoleHolder {

    /** Until then the third voter has read the order, too. */
    private static final Duration RESIGN_AFTER = Duration.ofSeconds(3);

    private static final Duration STAND_BACK_FOR = Duration.ofSeconds(8);

    private final int id;
    private final SharedServer shared;
    private final ControllerServer controller;
    private final Consumer<Timing> timings;

    BrokerRoles(int id, SharedServer shared, ControllerServer controller, Consumer<Timing> timings) {
        this.id = id;
        this.shared = shared;
        this.controller = controller;
        this.timings = timings;
    }

    @Override
    public NodeRoles held() {
        List<PartitionRegistration> own =
                controller.metadataCache().currentImage().topics().topicsById().values().stream()
                        .flatMap(topic -> topic.partitions().values().stream())
                        .filter(partition -> Replicas.contains(partition.replicas, id))
                        .toList();
        boolean leads = !own.isEmpty() && own.stream().allMatch(partition -> partition.leader == id);
        boolean inSync = !own.isEmpty() && own.stream().allMatch(partition -> Replicas.contains(partition.isr, id));
        return new NodeRoles(controller.controller().isActive(), leads, false, inSync);
    }

    @Override
    public void follow(Timing timing) {
        timings.accept(timing);
    }

    @Override
    public void play(RolePart part) throws InterruptedException {
        if (part == RolePart.RESIGN) {
            Thread.sleep(RESIGN_AFTER);
            resign();
        } else if (part == RolePart.STAND_BACK) {
            standBack(STAND_BACK_FOR);
        }
    }

    /** Gives up the role of the active controller, if it has it. The others elect at once, as after an orderly shutdown. */
    public void resign() {
        LeaderAndEpoch present = raft().leaderAndEpoch();
        if (present.isLeader(id)) {
            raft().resign(present.epoch());
        }
    }

    /** Lets another voter win an election that begins within that time. Returns when the time is over. */
    public void standBack(Duration lasting) throws InterruptedException {
        ElectionDelay late = new ElectionDelay(raft().leaderAndEpoch().epoch());
        raft().register(late);
        try {
            Thread.sleep(lasting);
        } finally {
            raft().unregister(late);
            late.end();
        }
    }

    private RaftClient<ApiMessageAndVersion> raft() {
        return shared.raftManager().client();
    }
}
