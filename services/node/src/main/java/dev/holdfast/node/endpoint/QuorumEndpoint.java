package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.node.service.NodeServices;
import dev.holdfast.quorum.QuorumService;
import dev.holdfast.quorum.QuorumStatus;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;
import java.time.Duration;

/**
 * Who decides: no fact of the cluster, so it is asked of each node. One line of tab-separated fields: phase, active,
 * caught up, changelog lag, detail. Leaving the task to others moves it to a wanted node, as a rehearsal needs.
 */
// Made at the start, so that the secret is there before the first request.
@Context
@Controller("/quorum")
@ExecuteOn(TaskExecutors.BLOCKING)
@Requires(property = NodeServices.QUORUM, value = "true")
final class QuorumEndpoint {

    private static final Duration LEAVING = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);

    private final QuorumService quorum;
    private final QuorumSecret secret;

    QuorumEndpoint(QuorumService quorum, NodeFolder folder) throws IOException {
        this.secret = new QuorumSecret(folder);
        this.quorum = quorum;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    String status() {
        QuorumStatus status = quorum.status();
        return status.phase() + "\t" + status.active() + "\t" + status.isCaughtUp() + "\t" + status.changelogLag() + "\t"
                + status.detail() + "\n";
    }

    @Post(uri = "/pause", produces = MediaType.TEXT_PLAIN, consumes = "*/*")
    HttpResponse<String> pause(HttpRequest<?> request) throws InterruptedException {
        if (!isAllowed(request)) {
            return refusal();
        }
        return HttpResponse.ok((quorum.pauseHere(LONGEST_PAUSE, LEAVING) ? "paused" : "still leaving") + "\n");
    }

    @Post(uri = "/resume", produces = MediaType.TEXT_PLAIN, consumes = "*/*")
    HttpResponse<String> resume(HttpRequest<?> request) {
        if (!isAllowed(request)) {
            return refusal();
        }
        quorum.resumeHere();
        return HttpResponse.ok("resumed\n");
    }

    private boolean isAllowed(HttpRequest<?> request) {
        return secret.isIn(request.getHeaders().get(QuorumSecret.HEADER));
    }

    private static HttpResponse<String> refusal() {
        return HttpResponse.<String>unauthorized()
                .header("WWW-Authenticate", "Bearer")
                .body("Send the header 'Authorization: Bearer SECRET'. SECRET is in run/" + QuorumSecret.FILE + " in the node's folder.\n");
    }
}
