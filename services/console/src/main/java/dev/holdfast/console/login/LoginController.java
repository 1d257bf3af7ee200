package dev.holdfast.console.login;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.wire.Admission;
import dev.holdfast.console.http.Call;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Responses;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.output.Wording;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins and ends sessions.
 *
 * <p>A browser sends no {@code SameSite=Strict} cookie when it comes from another site, not even after a redirect. So a
 * link from there, as in an alert, is answered with a page that goes on by itself.
 */
@Controller(produces = MediaType.ALL, consumes = MediaType.ALL)
@ExecuteOn(TaskExecutors.BLOCKING)
final class LoginController {

    static final String LOGIN = "/login";

    private static final Logger LOG = LoggerFactory.getLogger(LoginController.class);
    private static final String SESSION_COOKIE = "session";
    private static final String FORM_COOKIE = "login";
    private static final String SET_COOKIE = "Set-Cookie";
    /** Browsers read two slashes, or a backslash, as the start of another host. */
    private static final Pattern LOCAL_PATH = Pattern.compile("/(?!/)[\\p{Graph}&&[^\\\\]]{0,4000}");

    private final String cluster;
    private final LoginMethod way;
    private final Sessions sessions;
    private final Attempts attempts;

    /** @param cluster empty on the page of all sites */
    LoginController(Optional<ClusterConfig> cluster, LoginMethod way, Sessions sessions, Attempts attempts) {
        this.cluster = cluster.map(ClusterConfig::name).orElse("");
        this.way = way;
        this.sessions = sessions;
        this.attempts = attempts;
    }

    Optional<LoggedIn> visitor(Call call) {
        return call.cookie(SESSION_COOKIE).flatMap(cookie -> LoggedIn.of(sessions, cookie));
    }

    /** The answer to any address with a secret in it. */
    HttpResponse<String> bySecret(Call call) {
        String secret = call.parameter("secret");
        if (!(sessions.accounts().prove("", secret) instanceof Proof.Proven(Role role, String _))) {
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
                visitor(call).flatMap(known -> sessions.find(known.key())).flatMap(Session::password);
        MutableHttpResponse<String> onward = isFromAnotherSite(call) ? onward(next) : Responses.seeOther(next);
        return earlier.equals(Optional.of(secret))
                ? onward
                : onward.header(SET_COOKIE, begin(call, "", secret, Optional.of(role), SecondProof.NONE));
    }

    private static boolean isFromAnotherSite(Call call) {
        return call.header("Sec-Fetch-Site").equals("cross-site");
    }

    @Get(LOGIN)
    HttpResponse<String> showLogin(@RequestAttribute Call call) {
        Optional<LoggedIn> visitor = visitor(call);
        if (visitor.isPresent()) {
            return visitor.get().hasPassword()
                    ? Responses.seeOther(next(call))
                    : form(call, 200, "The console was restarted. Log in again before you change anything.", false);
        }
        if (isFromAnotherSite(call) && call.parameter("again").isEmpty()) {
            return onward(Link.to(LOGIN, "next", next(call), "again", "yes"));
        }
        return form(call, way == LoginMethod.SECRET_ADDRESS ? 401 : 200, "", false);
    }

    @Post(LOGIN)
    HttpResponse<String> logIn(@RequestAttribute Call call) {
        if (way == LoginMethod.SECRET_ADDRESS || call.cookie(FORM_COOKIE).isEmpty()) {
            return form(call, 403, "This form is too old, or your browser refuses cookies. Try again.", false);
        }
        call.requireToken(Tokens.ofForms(call.cookie(FORM_COOKIE).orElseThrow()));
        String name = way == LoginMethod.PASSWORD
                ? ""
                : call.parameter("name").strip().toLowerCase(Locale.ROOT);
        String password = call.parameter("password").strip();
        AtomicReference<Admission> admission = new AtomicReference<>();
        Proof proof = attempts.run(call.client(), name, () -> {
            // The code first: it would be too old after a slow check of the password.
            admission.set(sessions.accounts().admit(name, password, call.parameter("code")));
            return admission.get() instanceof Admission.Refused
                    ? new Proof.Refused()
                    : sessions.accounts().prove(name, password);
        });
        if (admission.get() instanceof Admission.Refused(String reason)) {
            LOG.warn("The code of {} from {} was refused", name, call.client());
            return form(call, 403, Wording.here(reason), false);
        }
        SecondProof second = SecondProof.of(admission.get());
        return switch (proof) {
            case Proof.Proven proven
            when !proven.isMetBy(second) ->
                form(call, 503, "No voter could check your code. Try again with the next one.", false);
            case Proof.Proven(Role role, String _) ->
                enter(call, begin(call, name, password, Optional.of(role), second));
            case Proof.RoleUnknown _ -> enter(call, begin(call, name, password, Optional.empty(), second));
            case Proof.NoAnswer(String reason) -> form(call, 503, reason, true);
            case Proof.Refused _ -> {
                // Not the name: people type their password into that field by mistake.
                LOG.warn("A login from {} was refused", call.client());
                yield form(
                        call, 403, way == LoginMethod.PASSWORD ? "Wrong password." : "Wrong name or password.", false);
            }
        };
    }

    /** Returns the cookie of the new session. */
    private String begin(Call call, String name, String password, Optional<Role> role, SecondProof second) {
        LOG.info("{} logged in from {}", name.isEmpty() ? "A visitor" : name, call.client());
        String cookie = sessions.begin(name, password, role, second);
        return call.setCookie(SESSION_COOKIE, cookie, Sessions.LIFETIME.toSeconds());
    }

    private HttpResponse<String> enter(Call call, String cookie) {
        visitor(call).ifPresent(old -> sessions.end(old.key()));
        return Responses.seeOther(next(call)).header(SET_COOKIE, cookie);
    }

    @Post("/logout")
    HttpResponse<String> logOut(@RequestAttribute Call call) {
        visitor(call).ifPresent(leaving -> {
            call.requireToken(leaving.token());
            sessions.end(leaving.key());
        });
        return Responses.seeOther(LOGIN).header(SET_COOKIE, call.setCookie(SESSION_COOKIE, "", 0));
    }

    private HttpResponse<String> form(Call call, int status, String notice, boolean isClusterSilent) {
        String cookie = call.cookie(FORM_COOKIE)
                .filter(sent -> sent.matches("[\\w-]{32}"))
                .orElseGet(Tokens::random);
        LoginForm form =
                new LoginForm(way, Tokens.ofForms(cookie), next(call), call.parameter("name"), notice, isClusterSilent);
        return Responses.page("login/form.jte", Map.of("cluster", cluster, "form", form))
                .status(status)
                .header(SET_COOKIE, call.setCookie(FORM_COOKIE, cookie, Sessions.LIFETIME.toSeconds()));
    }

    private MutableHttpResponse<String> onward(String next) {
        return Responses.page("login/onward.jte", Map.of("cluster", cluster, "next", next))
                .header("Refresh", "0; url=" + next);
    }

    private static String next(Call call) {
        return local(call.parameter("next"));
    }

    private static String local(String path) {
        return LOCAL_PATH.matcher(path).matches() ? path : "/";
    }
}
