package dev.holdfast.console.login;

import dev.holdfast.console.http.Call;
import dev.holdfast.console.http.Gate;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Response;
import dev.holdfast.console.http.Route;
import dev.holdfast.console.http.Templates;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.messaging.security.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets through those who have a session, and serves {@code /login} and {@code /logout}.
 *
 * <p>A browser sends no {@code SameSite=Strict} cookie when it comes from another site, not even after a redirect. So a
 * link from there, as in an alert, is answered with a page that goes on by itself.
 */
public final class LoginGate implements Gate {

    private static final Logger LOG = LoggerFactory.getLogger(LoginGate.class);
    private static final String LOGIN = "/login";
    private static final String SESSION_COOKIE = "session";
    private static final String FORM_COOKIE = "login";
    private static final String SET_COOKIE = "Set-Cookie";
    /** Browsers read two slashes, or a backslash, as the start of another host. */
    private static final Pattern LOCAL_PATH = Pattern.compile("/(?!/)[\\p{Graph}&&[^\\\\]]{0,4000}");

    private final String cluster;
    private final LoginMethod way;
    private final Sessions sessions;
    private final Attempts attempts;
    private final Set<String> actingPaths;

    /** @param routes a path that takes a POST is opened only by those whose password is in memory */
    public LoginGate(String cluster, LoginMethod way, Sessions sessions, Attempts attempts, List<Route> routes) {
        this.cluster = cluster;
        this.way = way;
        this.sessions = sessions;
        this.attempts = attempts;
        this.actingPaths = routes.stream()
                .filter(route -> route.method() == Route.Method.POST)
                .map(Route::path)
                .collect(Collectors.toSet());
    }

    @Override
    public Response pass(Call call, Function<Visitor, Response> routes) {
        Optional<LoggedIn> visitor = call.cookie(SESSION_COOKIE).flatMap(cookie -> LoggedIn.of(sessions, cookie));
        if (way == LoginMethod.SECRET_ADDRESS
                && !call.isPost()
                && !call.parameter("secret").isEmpty()) {
            return bySecret(call, visitor);
        }
        if (call.path().equals(LOGIN)) {
            return call.isPost() ? logIn(call, visitor) : showLogin(call, visitor);
        }
        if (call.path().equals("/logout") && call.isPost()) {
            return logOut(call, visitor);
        }
        boolean isPage = !call.isPost() && call.wantsPage();
        boolean needsPassword = actingPaths.contains(call.path());
        if (isPage
                && visitor.filter(known -> known.hasPassword() || !needsPassword)
                        .isEmpty()) {
            return new Response.Redirect(Link.to(LOGIN, "next", call.target()));
        }
        return routes.apply(
                visitor.orElseThrow(() -> new Refusal(401, "You are not logged in, or your session has ended.")));
    }

    private Response bySecret(Call call, Optional<LoggedIn> visitor) {
        String secret = call.parameter("secret");
        if (!(sessions.accounts().prove("", secret) instanceof Proof.Proven(Role role))) {
            return form(call, 403, "The secret in this address is wrong.", false);
        }
        String path = call.target().split("\\?", 2)[0];
        String query = call.target()
                .substring(path.length() + 1)
                .replaceAll("(^|&)secret=[^&]*", "")
                .replaceFirst("^&", "");
        String next = local(query.isEmpty() ? path : path + "?" + query);
        // Other tabs keep their stream and their forms.
        Optional<String> earlier =
                visitor.flatMap(known -> sessions.find(known.key())).flatMap(Session::password);
        Map<String, String> cookie =
                earlier.equals(Optional.of(secret)) ? Map.of() : begin(call, "", secret, Optional.of(role));
        return isFromAnotherSite(call) ? onward(next, cookie) : Response.seeOther(next, cookie);
    }

    private static boolean isFromAnotherSite(Call call) {
        return call.header("Sec-Fetch-Site").equals("cross-site");
    }

    private Response showLogin(Call call, Optional<LoggedIn> visitor) {
        if (visitor.isPresent()) {
            return visitor.get().hasPassword()
                    ? new Response.Redirect(next(call))
                    : form(call, 200, "The console was restarted. Log in again before you change anything.", false);
        }
        if (isFromAnotherSite(call) && call.parameter("again").isEmpty()) {
            return onward(Link.to(LOGIN, "next", next(call), "again", "yes"), Map.of());
        }
        return form(call, way == LoginMethod.SECRET_ADDRESS ? 401 : 200, "", false);
    }

    private Response logIn(Call call, Optional<LoggedIn> visitor) {
        if (way == LoginMethod.SECRET_ADDRESS || call.cookie(FORM_COOKIE).isEmpty()) {
            return form(call, 403, "This form is too old, or your browser refuses cookies. Try again.", false);
        }
        call.requireToken(Tokens.ofForms(call.cookie(FORM_COOKIE).orElseThrow()));
        String name =
                way == LoginMethod.PASSWORD ? "" : call.parameter("name").strip().toLowerCase(Locale.ROOT);
        String password = call.parameter("password").strip();
        Proof proof =
                attempts.run(call.client(), name, () -> sessions.accounts().prove(name, password));
        return switch (proof) {
            case Proof.Proven(Role role) -> enter(call, visitor, begin(call, name, password, Optional.of(role)));
            case Proof.RoleUnknown _ -> enter(call, visitor, begin(call, name, password, Optional.empty()));
            case Proof.NoAnswer(String reason) -> form(call, 503, reason, true);
            case Proof.Refused _ -> {
                // Not the name: people type their password into that field by mistake.
                LOG.warn("A login from {} was refused", call.client());
                yield form(call, 403, way == LoginMethod.PASSWORD ? "Wrong password." : "Wrong name or password.", false);
            }
        };
    }

    private Map<String, String> begin(Call call, String name, String password, Optional<Role> role) {
        LOG.info("{} logged in from {}", name.isEmpty() ? "A visitor" : name, call.client());
        String cookie = sessions.begin(name, password, role);
        return Map.of(SET_COOKIE, call.setCookie(SESSION_COOKIE, cookie, Sessions.LIFETIME.toSeconds()));
    }

    private Response enter(Call call, Optional<LoggedIn> before, Map<String, String> cookie) {
        before.ifPresent(old -> sessions.end(old.key()));
        return Response.seeOther(next(call), cookie);
    }

    private Response logOut(Call call, Optional<LoggedIn> visitor) {
        visitor.ifPresent(leaving -> {
            call.requireToken(leaving.token());
            sessions.end(leaving.key());
        });
        return Response.seeOther(LOGIN, Map.of(SET_COOKIE, call.setCookie(SESSION_COOKIE, "", 0)));
    }

    private Response form(Call call, int status, String notice, boolean isClusterSilent) {
        String cookie = call.cookie(FORM_COOKIE)
                .filter(sent -> sent.matches("[\\w-]{32}"))
                .orElseGet(Tokens::random);
        LoginForm form =
                new LoginForm(way, Tokens.ofForms(cookie), next(call), call.parameter("name"), notice, isClusterSilent);
        Response.Content page =
                Response.html(status, Templates.render("login/form.jte", Map.of("cluster", cluster, "form", form)));
        return new Response.Content(
                status,
                page.type(),
                page.body(),
                Map.of(SET_COOKIE, call.setCookie(FORM_COOKIE, cookie, Sessions.LIFETIME.toSeconds())));
    }

    private Response onward(String next, Map<String, String> cookie) {
        Response.Content page =
                Response.html(Templates.render("login/onward.jte", Map.of("cluster", cluster, "next", next)));
        Map<String, String> headers = new HashMap<>(cookie);
        headers.put("Refresh", "0; url=" + next);
        return new Response.Content(page.status(), page.type(), page.body(), headers);
    }

    private static String next(Call call) {
        return local(call.parameter("next"));
    }

    private static String local(String path) {
        return LOCAL_PATH.matcher(path).matches() ? path : "/";
    }
}
