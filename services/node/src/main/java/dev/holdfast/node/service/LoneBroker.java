package dev.holdfast.node.service;

import dev.holdfast.broker.BrokerKeeper;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.heartbeat.incarnation.ClusterLog;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.node.NodeService;
import dev.holdfast.node.agent.BrokerClients;
import dev.holdfast.node.roles.RoleKeeper;
import dev.holdfast.schemas.SchemaCatalogue;

/** What a broker in a process of its own needs of the log: the timing in force, and the moves of its roles. */
public final class LoneBroker implements NodeService {

    private final NodeConfig config;
    private final NodeFolder folder;
    private BrokerKeeper broker;
    private IdsFirst idsFirst;
    private DecisionWatch watch;
    private RoleKeeper roles;

    public LoneBroker(NodeConfig config, NodeFolder folder) {
        this.config = config;
        this.folder = folder;
    }

    @Override
    public String name() {
        return "lone-broker";
    }

    @Override
    public void runsBeside(BrokerKeeper own) {
        broker = own;
    }

    @Override
    public void start() {
        SchemaCatalogue schemas = SchemaCatalogue.load();
        SchemaIds ids = SchemaIds.awaited(schemas);
        RecordDecoder decoder = new RecordDecoder(new Codecs(ids));
        KafkaClients clients = new BrokerClients(config, folder, ServiceName.BROKER);
        ClusterLog log = new ClusterLog(clients, decoder);
        idsFirst = new IdsFirst(ids, () -> log.schemasInForce(schemas));
        watch = new DecisionWatch(decoder, _ -> {}, idsFirst::follow, System::nanoTime);
        roles = new RoleKeeper(config, folder.run(), ServiceName.BROKER, broker, watch);
        idsFirst.thenStart(() -> {
            watch.begin(clients.reader("decisions"));
            roles.start();
        });
    }

    @Override
    public void close() {
        idsFirst.close();
        roles.close();
        watch.close();
    }
}
