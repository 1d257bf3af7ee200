package dev.holdfast.console.history;

import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.view.Failure;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/**
 * The page that shows a timeline, and what its URL asks for.
 *
 * @param path {@code /}, {@code /guest} or {@code /node}
 * @param name of the guest or node; null for the whole cluster
 * @param at null for now
 */
public record Scope(String path, String name, Range range, Instant at) {

    /**
     * Takes {@code range} and {@code at} from the request.
     *
     * @throws Failure if one of them has a bad value
     */
    public static Scope of(String path, String name, Request request) {
        return new Scope(
                path,
                name,
                request.parameter("range").map(Range::of).orElse(Range.HOUR),
                request.parameter("at").map(Scope::moment).orElse(null));
    }

    /** Without a script, the slider sends seconds since 1970. A plus sign that was typed arrives as a space. */
    private static Instant moment(String value) {
        String text = value.strip();
        try {
            return text.matches("\\d{1,11}")
                    ? Instant.ofEpochSecond(Long.parseLong(text))
                    : OffsetDateTime.parse(text.replace(' ', '+')).toInstant();
        } catch (DateTimeParseException bad) {
            throw Failure.badInput("at=" + value + " is not a time. Write it like 2026-11-23T03:12:00Z.");
        }
    }

    /** The guest whose page it is; null on other pages. */
    public String guest() {
        return path.equals("/guest") ? name : null;
    }

    /** The node whose page it is; null on other pages. */
    public String node() {
        return path.equals("/node") ? name : null;
    }

    /** The same page at another moment; null for now. */
    public String linkAt(Instant moment) {
        return Link.to(path, "name", name, "range", range.parameter(), "at", moment);
    }

    /** The same page with another range. */
    public String linkTo(Range other) {
        return new Scope(path, name, other, at).linkAt(at);
    }
}
