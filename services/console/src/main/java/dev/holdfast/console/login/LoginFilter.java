package dev.holdfast.console.login;

import dev.holdfast.console.http.Call;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import io.micronaut.core.annotation.Order;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.Router;
import java.util.Optional;

/** Lets through those who have a session. Only static files and {@link LoginController} are served without one. */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class LoginFilter {

    private final LoginMethod way;
    private final LoginController logins;
    private final Router router;

    LoginFilter(LoginMethod way, LoginController logins, Router router) {
        this.way = way;
        this.logins = logins;
        this.router = router;
    }

    /** Empty if the request may go on. */
    @RequestFilter
    @Order(0)
    @ExecuteOn(TaskExecutors.BLOCKING)
    Optional<HttpResponse<?>> check(HttpRequest<?> request) {
        Call call = request.getAttribute(Call.ATTRIBUTE, Call.class).orElseThrow();
        if (call.isForFile()) {
            return Optional.empty();
        }
        if (way == LoginMethod.SECRET_ADDRESS
                && !call.isPost()
                && !call.parameter("secret").isEmpty()) {
            return Optional.of(logins.bySecret(call));
        }
        if (RouteAttributes.getRouteInfo(request)
                .filter(route -> route.getDeclaringType() == LoginController.class)
                .isPresent()) {
            return Optional.empty();
        }
        Optional<LoggedIn> visitor = logins.visitor(call);
        if (call.wantsPage()
                && visitor.filter(known -> known.hasPassword() || !takesForms(request))
                        .isEmpty()) {
            return Optional.of(Responses.seeOther(Link.to(LoginController.LOGIN, "next", call.target())));
        }
        LoggedIn known =
                visitor.orElseThrow(() -> new Refusal(401, "You are not logged in, or your session has ended."));
        request.setAttribute(Request.ATTRIBUTE, new Request(call.path(), call.parameters(), known));
        if (call.isPost()) {
            call.requireToken(known.token());
        }
        return Optional.empty();
    }

    /** Such a path is opened only by those whose password is in memory. */
    private boolean takesForms(HttpRequest<?> request) {
        return router.findAny(request).stream().anyMatch(route -> route.getHttpMethod() == HttpMethod.POST);
    }
}
