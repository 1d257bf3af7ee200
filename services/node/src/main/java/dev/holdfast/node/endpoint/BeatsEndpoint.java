package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.heartbeat.BeatsFile;
import dev.holdfast.node.service.NodeServices;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;

/** Which beats this node knows: the others ask it when they start, to find out whether their disks went back. */
@Controller("/beats")
@ExecuteOn(TaskExecutors.BLOCKING)
@Requires(property = NodeServices.HEARTBEAT, value = "true")
final class BeatsEndpoint {

    private final BeatsFile file;

    BeatsEndpoint(NodeFolder folder) {
        this.file = new BeatsFile(folder.machine());
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    String beats() throws IOException {
        return file.read().text();
    }
}
