package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.FenceSecrets;
import dev.holdfast.fencing.agent.FenceAgentCatalog;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;
import java.util.stream.Collectors;

/** What this machine has for power fencing: agents, their tools, and the names of its secrets. It reaches no device. */
@Controller("/fencing")
@ExecuteOn(TaskExecutors.BLOCKING)
final class FencingEndpoint {

    private final FenceAgentCatalog shelf;
    private final FenceSecrets secrets;

    FencingEndpoint(FenceAgentCatalog shelf, NodeFolder folder) {
        this.shelf = shelf;
        this.secrets = FenceSecrets.of(folder);
    }

    /** Not 404 for a missing agent: that is the answer of a release without this route. */
    @Get(uri = "/agents/{name}", produces = MediaType.TEXT_PLAIN)
    HttpResponse<String> agent(String name) throws InterruptedException {
        try {
            return HttpResponse.ok(shelf.installed(name).text());
        } catch (IOException unusable) {
            return HttpResponse.<String>status(HttpStatus.UNPROCESSABLE_ENTITY).body(unusable.getMessage() + "\n");
        }
    }

    @Get(uri = "/secrets", produces = MediaType.TEXT_PLAIN)
    String secrets() throws IOException {
        return secrets.names().stream().map(name -> name + "\n").collect(Collectors.joining());
    }
}
