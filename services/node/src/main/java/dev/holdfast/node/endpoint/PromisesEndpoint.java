package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.wire.GuardAnswer;
import dev.holdfast.node.service.NodeServices;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;

/** Whether this node's guests run on promises, and which they are. */
@Controller(GuardAnswer.PATH)
@ExecuteOn(TaskExecutors.BLOCKING)
@Requires(property = NodeServices.HEARTBEAT, value = "true")
final class PromisesEndpoint {

    private final GuardQuestions guard;

    PromisesEndpoint(GuardQuestions guard) {
        this.guard = guard;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    HttpResponse<String> promises() {
        return guard.answer()
                .map(answer -> HttpResponse.ok(answer.text()))
                .orElseGet(() -> HttpResponse.<String>status(HttpStatus.SERVICE_UNAVAILABLE)
                        .body("The guard does not answer, or is of an older release.\n"));
    }
}
