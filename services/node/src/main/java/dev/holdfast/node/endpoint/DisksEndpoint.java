package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.node.disk.NodeDisks;
import dev.holdfast.node.service.NodeServices;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;

/** How long this node's disks take for a small write. Answered from memory, whatever they do. */
@Controller("/disks")
@Requires(property = NodeServices.HEARTBEAT, value = "true")
final class DisksEndpoint {

    private final NodeDisks disks;
    private final NodeConfig config;

    DisksEndpoint(NodeDisks disks, NodeConfig config) {
        this.disks = disks;
        this.config = config;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    String disks() {
        return SlowDisk.served(disks.text(), config.cluster().clusterId());
    }
}
