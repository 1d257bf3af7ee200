package dev.holdfast.node.retention;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.node.agent.BrokerClients;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Looks only on the node whose broker is the controller: on one node at a time. */
final class ControllerLook implements Look {

    private final int id;
    private final NewestBeats beats;
    private final Admin admin;
    private final Retention retention;

    ControllerLook(NodeConfig config, NodeFolder folder) {
        KafkaClients clients = new BrokerClients(config, folder, ServiceName.BROKER);
        this.id = config.id();
        this.beats = new NewestBeats(clients);
        this.admin = clients.admin("retention");
        this.retention = new Retention(admin, config.cluster().voters());
    }

    @Override
    public void once() throws ExecutionException, InterruptedException {
        if (admin.describeMetadataQuorum().quorumInfo().get().leaderId() == id) {
            retention.look(beats);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
