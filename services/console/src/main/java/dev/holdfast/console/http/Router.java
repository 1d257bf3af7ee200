package dev.holdfast.console.http;

import com.sun.net.httpserver.HttpExchange;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Wording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one request through the checks to its route, and turns what goes wrong into a page. */
final class Router {

    static final int MOST_STREAMS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    private final Endpoint endpoint;
    private final String cluster;
    private final Map<String, Map<Route.Method, Route>> routes;
    private final Gate gate;
    private final Semaphore streams = new Semaphore(MOST_STREAMS);

    /** @throws IllegalStateException if two routes have the same method and path */
    Router(Endpoint endpoint, String cluster, List<Route> routes, Gate gate) {
        this.endpoint = endpoint;
        this.cluster = cluster;
        this.routes = routes.stream()
                .collect(Collectors.groupingBy(Route::path, Collectors.toMap(Route::method, route -> route)));
        this.gate = gate;
    }

    void handle(HttpExchange exchange, Reply reply) throws IOException {
        // Known once the gate has let somebody through.
        Visitor[] visitor = {null};
        Response response;
        try {
            response =
                    isForUs(exchange) ? answer(Call.read(exchange), exchange.getRequestMethod(), visitor) : otherHost();
        } catch (RuntimeException failed) {
            response = errorPage(failed, exchange.getRequestURI().getPath(), visitor[0]);
        }
        switch (response) {
            case Response.Content content -> reply.send(content);
            case Response.Redirect(String location) -> reply.send(Response.seeOther(location, Map.of()));
            case Response.Stream(Response.Feed feed) -> stream(feed, visitor[0], reply);
        }
    }

    private boolean isForUs(HttpExchange exchange) {
        List<String> hosts = exchange.getRequestHeaders().getOrDefault("Host", List.of());
        return hosts.size() == 1 && endpoint.serves(hosts.getFirst());
    }

    /** Another web site may read this answer, so it does not name the cluster. */
    private static Response otherHost() {
        String text = "This console does not answer to that host name. Use its IP address, or start it with --name.\n";
        return new Response.Content(421, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8), Map.of());
    }

    private Response answer(Call call, String method, Visitor[] known) throws IOException {
        if (!List.of("GET", "HEAD", "POST").contains(method)) {
            throw wrongMethod();
        }
        if (call.isPost() && !call.header("Sec-Fetch-Site").equals("same-origin")) {
            throw new Refusal(
                    403,
                    "The form was not sent from a page of this console, or the browser is too old to "
                            + "say so. Nothing was changed.");
        }
        if (StaticFiles.owns(call.path()) && !call.isPost()) {
            return StaticFiles.read(call.path());
        }
        return gate.pass(call, visitor -> {
            known[0] = visitor;
            if (call.isPost()) {
                call.requireToken(visitor.token());
            }
            return route(call).answer().apply(new Request(call.path(), call.parameters(), visitor));
        });
    }

    private Route route(Call call) {
        if (!routes.containsKey(call.path())) {
            throw new Refusal(404, "There is no such page.");
        }
        Route route = routes.get(call.path()).get(call.isPost() ? Route.Method.POST : Route.Method.GET);
        if (route == null) {
            throw wrongMethod();
        }
        return route;
    }

    private static Refusal wrongMethod() {
        return new Refusal(405, "This address does not take that kind of request.");
    }

    private void stream(Response.Feed feed, Visitor visitor, Reply reply) throws IOException {
        if (!streams.tryAcquire()) {
            reply.send(errorPage(503, MOST_STREAMS + " pages are open, which is the limit. Close some.", visitor));
            return;
        }
        try {
            reply.stream(feed, visitor);
        } catch (RuntimeException bug) {
            LOG.error("A stream failed", bug);
            throw bug;
        } finally {
            streams.release();
        }
    }

    private Response errorPage(RuntimeException failed, String path, Visitor visitor) {
        return switch (failed) {
            case Refusal refusal
            when refusal.status() == 405 -> {
                Response.Content page = errorPage(405, refusal.getMessage(), visitor);
                yield new Response.Content(405, page.type(), page.body(), Map.of("Allow", allowed(path)));
            }
            case Refusal refusal -> errorPage(refusal.status(), refusal.getMessage(), visitor);
            case Failure failure ->
                errorPage(statusOf(failure), Passwords.masked(Wording.here(failure.getMessage())), visitor);
            default -> {
                LOG.error("{} failed", path, failed);
                yield errorPage(500, "The console met an unexpected error. Its log has the details.", visitor);
            }
        };
    }

    private String allowed(String path) {
        return routes.getOrDefault(path, Map.of()).keySet().stream()
                .map(Route.Method::name)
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

    private Response.Content errorPage(int status, String message, Visitor visitor) {
        String title = switch (status) {
            case 401 -> "Not logged in";
            case 404 -> "Not found";
            case 500 -> "Error";
            case 503 -> "No answer";
            default -> "Refused";
        };
        Map<String, Object> parameters = new HashMap<>(Map.of("cluster", cluster, "title", title, "message", message));
        parameters.put("visitor", visitor);
        return Response.html(status, Templates.render("http/error.jte", parameters));
    }
}
