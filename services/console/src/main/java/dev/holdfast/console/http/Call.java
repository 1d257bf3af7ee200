package dev.holdfast.console.http;

import io.micronaut.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A request as the browser sent it, before anybody knows who asks. */
public final class Call {

    /** Its name among the attributes of Micronaut's request, and so as a parameter of a controller. */
    public static final String ATTRIBUTE = "call";

    static final int MOST_BODY_BYTES = 64 * 1024;

    private static final int MOST_PARAMETERS = 1024;
    private static final Pattern PORT = Pattern.compile(":\\d{1,5}$");

    private final HttpRequest<?> http;
    private final Map<String, String> parameters = new HashMap<>();

    private Call(HttpRequest<?> http) {
        this.http = http;
    }

    /** @throws Refusal if the parameters cannot be decoded */
    static Call read(HttpRequest<?> http, String body) {
        Call call = new Call(http);
        String encoded =
                call.isPost() ? body : Objects.requireNonNullElse(http.getUri().getRawQuery(), "");
        try {
            new QueryStringDecoder(encoded, StandardCharsets.UTF_8, false, MOST_PARAMETERS, true)
                    .parameters()
                    .forEach((name, values) -> call.parameters.put(name, values.getFirst()));
        } catch (IllegalArgumentException broken) {
            throw new Refusal(400, "The request has a % that is not followed by two hexadecimal digits.");
        }
        return call;
    }

    public boolean isPost() {
        return http.getMethodName().equals("POST");
    }

    /** Styles, scripts and icons are the same for every cluster, and need no login. */
    public boolean isForFile() {
        return path().startsWith("/assets/") || path().startsWith("/webjars/") || path().equals("/favicon.ico");
    }

    /** Decoded, without the query. */
    public String path() {
        return http.getUri().getPath();
    }

    /** Path and query as they were sent. */
    public String target() {
        String query = http.getUri().getRawQuery();
        return http.getUri().getRawPath() + (query == null ? "" : "?" + query);
    }

    public Map<String, String> parameters() {
        return parameters;
    }

    /** Empty if it is missing. */
    public String parameter(String name) {
        return parameters.getOrDefault(name, "");
    }

    /** Empty if it is missing. */
    public String header(String name) {
        return Objects.requireNonNullElse(http.getHeaders().get(name), "");
    }

    /** The IP address of the browser, or of whatever forwards for it. */
    public String client() {
        return http.getRemoteAddress().getAddress().getHostAddress();
    }

    /** Whether a person will see the answer as a whole page: no stream, and no fragment that a script asks for. */
    public boolean wantsPage() {
        return !isPost()
                && header("HX-Request").isEmpty()
                && !header("Accept").contains("text/event-stream")
                && !path().equals("/stream")
                && List.of("", "navigate").contains(header("Sec-Fetch-Mode"));
    }

    /** @throws Refusal unless the form has sent this token */
    public void requireToken(String token) {
        byte[] sent = parameter("token").getBytes(StandardCharsets.UTF_8);
        if (sent.length == 0 || !MessageDigest.isEqual(sent, token.getBytes(StandardCharsets.UTF_8))) {
            throw new Refusal(403, "This form is from another session. Nothing was changed. Load the page again.");
        }
    }

    /** The value of one of this console's cookies. */
    public Optional<String> cookie(String name) {
        String start = cookieName(name) + "=";
        return http.getHeaders().getAll("Cookie").stream()
                .flatMap(line -> Stream.of(line.split(";")))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(start))
                .map(cookie -> cookie.substring(start.length()))
                .findFirst();
    }

    /** A value for {@code Set-Cookie}. With no seconds left it removes the cookie. */
    public String setCookie(String name, String value, long seconds) {
        return cookieName(name) + "=" + value + "; Path=/; Max-Age=" + seconds + "; HttpOnly; SameSite=Strict"
                + (http.isSecure() ? "; Secure" : "");
    }

    /** Browsers share cookies among the ports of a host. Behind a tunnel only the browser's port is unique. */
    private String cookieName(String name) {
        Matcher port = PORT.matcher(header("Host"));
        return (http.isSecure() ? "__Host-" : "") + "holdfast-" + name
                + (port.find() ? port.group().replace(':', '-') : "");
    }
}
