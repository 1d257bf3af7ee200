package dev.holdfast.console.http;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Wording;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Error;
import io.micronaut.http.exceptions.ContentLengthExceededException;
import io.micronaut.http.exceptions.HttpStatusException;
import io.micronaut.http.server.exceptions.NotAllowedException;
import io.micronaut.http.server.exceptions.NotFoundException;
import io.micronaut.web.router.Router;
import java.io.EOFException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns what goes wrong in a filter or a controller into a page. */
@Controller(produces = MediaType.ALL)
final class ErrorPages {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorPages.class);

    private final String cluster;
    private final Router router;

    /** @param cluster empty on the page of all sites */
    ErrorPages(Optional<ClusterConfig> cluster, Router router) {
        this.cluster = cluster.map(ClusterConfig::name).orElse("");
        this.router = router;
    }

    static Refusal wrongMethod() {
        return new Refusal(405, "This address does not take that kind of request.");
    }

    @Error(global = true)
    HttpResponse<String> page(HttpRequest<?> request, Throwable failed) {
        Refusal refusal = refusal(request, failed);
        String title = switch (refusal.status()) {
            case 401 -> "Not logged in";
            case 404 -> "Not found";
            case 500 -> "Error";
            case 503 -> "No answer";
            default -> "Refused";
        };
        Map<String, Object> parameters =
                new HashMap<>(Map.of("cluster", cluster, "title", title, "message", refusal.getMessage()));
        request.getAttribute(Request.ATTRIBUTE, Request.class)
                .ifPresent(known -> parameters.put("visitor", known.visitor()));
        MutableHttpResponse<String> page = Responses.page("http/error.jte", parameters);
        return (refusal.status() == 405 ? page.header("Allow", allowed(request)) : page).status(refusal.status());
    }

    private static Refusal refusal(HttpRequest<?> request, Throwable failed) {
        return switch (failed) {
            case Refusal refusal -> refusal;
            case Failure failure ->
                new Refusal(statusOf(failure), Passwords.masked(Wording.here(failure.getMessage())));
            case NotFoundException _ -> new Refusal(404, "There is no such page.");
            case NotAllowedException _ -> wrongMethod();
            case HttpStatusException other -> new Refusal(other.getStatus().getCode(), other.getMessage());
            case ContentLengthExceededException _ ->
                new Refusal(413, "The form is larger than " + Call.MOST_BODY_BYTES / 1024 + " KiB. Shorten your text.");
            case EOFException _ -> new Refusal(400, "The connection ended in the middle of the form.");
            default -> {
                LOG.error("{} failed", request.getPath(), failed);
                yield new Refusal(500, "The console met an unexpected error. Its log has the details.");
            }
        };
    }

    private String allowed(HttpRequest<?> request) {
        return router.findAny(request).stream()
                .map(route -> route.getHttpMethod().name())
                .filter(method -> !method.equals("HEAD"))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static int statusOf(Failure failure) {
        return switch (failure.exitCode()) {
            case ExitCode.USAGE -> 400;
            case ExitCode.NO_ANSWER -> 503;
            default -> 409;
        };
    }
}
