package dev.holdfast.console.http;

import io.micronaut.core.annotation.Order;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What holds for every request, before the login filter sees it, and for every answer. */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class SecurityFilter {

    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
                    + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cache-Control",
            "no-store",
            "Vary",
            "Accept-Encoding");

    /** No part begins with a dot, so no path leaves the two folders. */
    private static final Pattern FILE =
            Pattern.compile("/(?:assets|webjars)(?:/\\w[\\w.-]*){1,8}\\.(?:css|js|svg|png)");

    private final Endpoint endpoint;

    SecurityFilter(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    @ResponseFilter
    @Order(-3)
    void addHeaders(HttpRequest<?> request, MutableHttpResponse<?> response) {
        if (request.getPath().startsWith("/webjars/") && response.code() == 200) {
            // The path of a library holds its version.
            response.header("Cache-Control", "max-age=604800");
        }
        HEADERS.forEach((name, value) -> {
            if (!response.getHeaders().contains(name)) {
                response.header(name, value);
            }
        });
        // Netty would prefer zstd, and would hold a compressor's memory for each open stream.
        boolean compress = request.getHeaders().getAll("Accept-Encoding").stream()
                        .anyMatch(line -> List.of(line.split("\\s*,\\s*")).contains("gzip"))
                && !MediaType.TEXT_EVENT_STREAM.equals(response.header("Content-Type"));
        request.mutate().getHeaders().set("Accept-Encoding", compress ? "gzip" : "identity");
    }

    /** Another web site may read these answers, so they do not name the cluster. */
    @RequestFilter
    @Order(-2)
    Optional<HttpResponse<?>> checkHost(HttpRequest<?> request) {
        List<String> hosts = request.getHeaders().getAll("Host");
        if (hosts.isEmpty()) {
            // Micronaut drops the headers of a request whose address it cannot parse.
            return text(400, "The address of the request is not valid, or it names no host.");
        }
        return hosts.size() == 1 && endpoint.serves(hosts.getFirst())
                ? Optional.empty()
                : text(
                        421,
                        "This console does not answer to that host name. Use its IP address, or start it with --name.");
    }

    private static Optional<HttpResponse<?>> text(int status, String text) {
        return Optional.of(HttpResponse.ok(text + "\n").status(status).contentType("text/plain; charset=utf-8"));
    }

    @RequestFilter
    @Order(-1)
    void checkRequest(HttpRequest<?> request, @Body String body) {
        Call call = Call.read(request, body);
        if (!List.of("GET", "HEAD", "POST").contains(request.getMethodName())) {
            throw ErrorPages.wrongMethod();
        }
        if (call.isPost() && !call.header("Sec-Fetch-Site").equals("same-origin")) {
            throw new Refusal(
                    403,
                    "The form was not sent from a page of this console, or the browser is too old to "
                            + "say so. Nothing was changed.");
        }
        if (call.isForFile() && (call.isPost() || !FILE.matcher(call.path()).matches())) {
            throw new Refusal(404, "There is no such file.");
        }
        request.setAttribute(Call.ATTRIBUTE, call);
    }
}
