package dev.holdfast.broker;

import dev.holdfast.core.roles.NodeRoles;
import java.time.Duration;
import java.util.List;
import kafka.server.ControllerServer;
import kafka.server.SharedServer;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** The roles of the broker in this process. Ask only once it serves. */
public final class BrokerRoles {

    private final int id;
    private final SharedServer shared;
    private final ControllerServer controller;

    BrokerRoles(int id, SharedServer shared, ControllerServer controller) {
        this.id = id;
        this.shared = shared;
        this.controller = controller;
    }

    /** From memory, with what the quorum service of this node says of itself. */
    public NodeRoles held(boolean decides, boolean caughtUp) {
        List<PartitionRegistration> own =
                controller.metadataCache().currentImage().topics().topicsById().values().stream()
                        .flatMap(topic -> topic.partitions().values().stream())
                        .filter(partition -> Replicas.contains(partition.replicas, id))
                        .toList();
        boolean leads = !own.isEmpty() && own.stream().allMatch(partition -> partition.leader == id);
        boolean inSync = !own.isEmpty() && own.stream().allMatch(partition -> Replicas.contains(partition.isr, id));
        return new NodeRoles(controller.controller().isActive(), leads, decides, inSync && caughtUp);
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
