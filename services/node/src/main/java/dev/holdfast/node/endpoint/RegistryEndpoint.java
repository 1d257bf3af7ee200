package dev.holdfast.node.endpoint;

import dev.holdfast.messaging.registry.Answer;
import dev.holdfast.messaging.registry.RegistryView;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.annotation.Put;

/** The schemas of this release in Confluent's paths, for UIs and foreign clients; writes answer 405. */
@Controller
@Produces({Answer.CONTENT_TYPE, "application/vnd.schemaregistry+json", MediaType.APPLICATION_JSON})
final class RegistryEndpoint {

    private final RegistryView registry;

    RegistryEndpoint(RegistryView registry) {
        this.registry = registry;
    }

    @Get(uris = {"/subjects{/rest:.*}", "/schemas{/rest:.*}", "/config{/rest:.*}", "/mode{/rest:.*}"})
    HttpResponse<String> read(HttpRequest<?> request) {
        return answer(request, "");
    }

    @Post(uris = {"/subjects{/rest:.*}", "/compatibility{/rest:.*}"}, consumes = "*/*")
    HttpResponse<String> post(HttpRequest<?> request, @Body @Nullable String body) {
        return answer(request, body == null ? "" : body);
    }

    @Put(uris = {"/config{/rest:.*}", "/mode{/rest:.*}"}, consumes = "*/*")
    HttpResponse<String> put(HttpRequest<?> request) {
        return answer(request, "");
    }

    @Delete(uris = {"/subjects{/rest:.*}", "/config{/rest:.*}"}, consumes = "*/*")
    HttpResponse<String> delete(HttpRequest<?> request) {
        return answer(request, "");
    }

    private HttpResponse<String> answer(HttpRequest<?> request, String body) {
        Answer answer = registry.answer(request.getMethodName(), request.getUri().getRawPath(), body);
        return HttpResponse.<String>status(HttpStatus.valueOf(answer.status())).body(answer.json());
    }
}
