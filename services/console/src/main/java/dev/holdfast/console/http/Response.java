package dev.holdfast.console.http;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a route answers. The server adds the security headers. */
public sealed interface Response {

    static Content html(String page) {
        return html(200, page);
    }

    static Content html(int status, String page) {
        return new Content(status, "text/html; charset=utf-8", page.getBytes(StandardCharsets.UTF_8), Map.of());
    }

    /** A {@link Redirect} with more headers. */
    static Content seeOther(String location, Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Location", location);
        return new Content(303, "text/plain; charset=utf-8", new byte[0], all);
    }

    /**
     * A page or a file.
     *
     * @param headers added to those of the server, or in their place
     */
    record Content(int status, String type, byte[] body, Map<String, String> headers) implements Response {}

    /** Sends the browser to another path of this console, with 303. */
    record Redirect(String location) implements Response {}

    /** Server-sent events, until the browser leaves or the session ends. */
    record Stream(Feed feed) implements Response {}

    /** The events of one stream. The server asks four times a second, from one thread. */
    interface Feed {

        /** What to send now; often nothing. */
        List<Event> next();
    }

    /** One server-sent event; its data may have several lines. */
    record Event(String name, String data) {}
}
