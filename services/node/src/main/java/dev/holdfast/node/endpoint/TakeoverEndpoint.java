package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.takeover.TakeoverNotice;
import dev.holdfast.node.service.NodeServices;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** The notice that a cluster was taken over. The old hosts ask for it when they return. */
@NullMarked
@Controller("/takeover")
@ExecuteOn(TaskExecutors.BLOCKING)
@Requires(property = NodeServices.HEARTBEAT, value = "true")
final class TakeoverEndpoint {

    private final NodeFolder folder;

    TakeoverEndpoint(NodeFolder folder) {
        this.folder = folder;
    }

    @Get(uri = "/{clusterId}", produces = MediaType.TEXT_PLAIN)
    HttpResponse<String> notice(String clusterId) throws IOException {
        return TakeoverNotice.stored(folder, clusterId)
                .map(notice -> HttpResponse.ok(notice.text()))
                .orElseGet(() -> HttpResponse.notFound("no takeover of that cluster is known here\n"));
    }
}
