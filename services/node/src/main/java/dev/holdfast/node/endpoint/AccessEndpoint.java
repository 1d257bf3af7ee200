package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.AccessReport;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;
import java.util.Optional;

/** Until when this node's certificates last, and which access list it has. Not found in a cluster without access control. */
@Controller("/access")
@ExecuteOn(TaskExecutors.BLOCKING)
final class AccessEndpoint {

    private final NodeConfig config;
    private final NodeFolder folder;

    AccessEndpoint(NodeConfig config, NodeFolder folder) {
        this.config = config;
        this.folder = folder;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    Optional<String> access() throws IOException {
        return config.cluster().secure() ? Optional.of(AccessReport.of(config, folder.secrets()).line()) : Optional.empty();
    }
}
