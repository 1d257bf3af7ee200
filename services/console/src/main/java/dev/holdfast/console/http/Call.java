package dev.holdfast.console.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import java.io.IOException;
import java.net.URLDecoder;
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

    static final int MOST_BODY_BYTES = 64 * 1024;

    private static final Pattern PORT = Pattern.compile(":\\d{1,5}$");

    private final HttpExchange exchange;
    private final Map<String, String> parameters;

    private Call(HttpExchange exchange, Map<String, String> parameters) {
        this.exchange = exchange;
        this.parameters = parameters;
    }

    /** @throws Refusal if the body is too large, or the parameters cannot be decoded */
    static Call read(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MOST_BODY_BYTES + 1);
        if (body.length > MOST_BODY_BYTES) {
            throw new Refusal(413, "The form is larger than " + MOST_BODY_BYTES / 1024 + " KiB. Shorten your text.");
        }
        String encoded = exchange.getRequestMethod().equals("POST")
                ? new String(body, StandardCharsets.UTF_8)
                : Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        Map<String, String> parameters = new HashMap<>();
        for (String pair : encoded.split("&")) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                parameters.putIfAbsent(decoded(parts[0]), parts.length == 2 ? decoded(parts[1]) : "");
            }
        }
        return new Call(exchange, parameters);
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException broken) {
            throw new Refusal(400, "The request has a % that is not followed by two hexadecimal digits.");
        }
    }

    public boolean isPost() {
        return exchange.getRequestMethod().equals("POST");
    }

    /** Decoded, without the query. */
    public String path() {
        return exchange.getRequestURI().getPath();
    }

    /** Path and query as they were sent. */
    public String target() {
        String query = exchange.getRequestURI().getRawQuery();
        return exchange.getRequestURI().getRawPath() + (query == null ? "" : "?" + query);
    }

    Map<String, String> parameters() {
        return parameters;
    }

    /** Empty if it is missing. */
    public String parameter(String name) {
        return parameters.getOrDefault(name, "");
    }

    /** Empty if it is missing. */
    public String header(String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    /** The IP address of the browser, or of whatever forwards for it. */
    public String client() {
        return exchange.getRemoteAddress().getAddress().getHostAddress();
    }

    /** Whether a person will see the answer as a whole page: no stream, and no fragment that a script asks for. */
    public boolean wantsPage() {
        return header("HX-Request").isEmpty()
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
        return exchange.getRequestHeaders().getOrDefault("Cookie", List.of()).stream()
                .flatMap(line -> Stream.of(line.split(";")))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(start))
                .map(cookie -> cookie.substring(start.length()))
                .findFirst();
    }

    /** A value for {@code Set-Cookie}. With no seconds left it removes the cookie. */
    public String setCookie(String name, String value, long seconds) {
        return cookieName(name) + "=" + value + "; Path=/; Max-Age=" + seconds + "; HttpOnly; SameSite=Strict"
                + (exchange instanceof HttpsExchange ? "; Secure" : "");
    }

    /** Browsers share cookies among the ports of a host. Behind a tunnel only the browser's port is unique. */
    private String cookieName(String name) {
        Matcher port = PORT.matcher(header("Host"));
        return (exchange instanceof HttpsExchange ? "__Host-" : "") + "holdfast-" + name
                + (port.find() ? port.group().replace(':', '-') : "");
    }
}
