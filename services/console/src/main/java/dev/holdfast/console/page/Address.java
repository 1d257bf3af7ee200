package dev.holdfast.console.page;

import dev.holdfast.console.history.Scope;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import dev.holdfast.view.Failure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A page and what its URL asks for.
 *
 * @param search empty for none
 * @param page counted from 1
 */
public record Address(Scope scope, String search, Show show, int page) {

    static final List<String> PATHS = List.of("/", "/guests", "/guest", "/node", "/copies", "/events", "/isos");

    private static final int LONGEST_TEXT = 200;

    /** Which guests a list shows. */
    public enum Show {
        ALL("all"),
        TROUBLE("in trouble"),
        ANSWERING("answering"),
        STOPPED("stopped");

        private final String label;

        Show(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        /** Its value in a URL; null for the default. */
        public String parameter() {
            return this == ALL ? null : name().toLowerCase(Locale.ROOT);
        }
    }

    /** @throws Failure if a parameter has a bad value */
    static Address of(String path, Request request) {
        if (!PATHS.contains(path)) {
            throw Failure.badInput("of=" + path + " is not a page. Use one of " + String.join(" ", PATHS));
        }
        boolean isNamed = path.equals("/guest") || path.equals("/node");
        String name = isNamed ? text(request, "name") : null;
        if (isNamed && name.isEmpty()) {
            throw Failure.badInput("The name is missing. Write it like " + path + "?name=NAME.");
        }
        return new Address(
                Scope.of(path, name, request),
                text(request, "q"),
                request.parameter("show").map(Address::show).orElse(Show.ALL),
                request.parameter("page").map(Address::page).orElse(1));
    }

    private static String text(Request request, String parameter) {
        String text = request.parameter(parameter).orElse("").strip();
        if (text.length() > LONGEST_TEXT) {
            throw Failure.badInput(
                    parameter + " has " + text.length() + " characters. Use at most " + LONGEST_TEXT + ".");
        }
        return text;
    }

    private static Show show(String value) {
        return Stream.of(Show.values())
                .filter(show -> show.name().equalsIgnoreCase(value.strip()))
                .findFirst()
                .orElseThrow(() -> Failure.badInput(
                        "show=" + value + " is not a filter. Use all, trouble, answering or stopped."));
    }

    private static int page(String value) {
        if (!value.strip().matches("[1-9]\\d{0,5}")) {
            throw Failure.badInput("page=" + value + " is not a page. Use a number from 1.");
        }
        return Integer.parseInt(value.strip());
    }

    public String path() {
        return scope.path();
    }

    /** Of the guest or node whose page it is; null on other pages. */
    public String name() {
        return scope.name();
    }

    /** What the page is called; empty for the overview. */
    public String heading() {
        return switch (path()) {
            case "/guest" -> "Guest " + name();
            case "/node" -> "Node " + name();
            case "/guests" -> "Guests";
            case "/copies" -> "Copies";
            case "/events" -> "Events";
            case "/isos" -> "ISO images";
            default -> "";
        };
    }

    /** For the browser's tab. */
    public String title(Verdict verdict) {
        return verdict.title() + (heading().isEmpty() ? "" : " · " + heading());
    }

    /** Whether it is one list, which can be searched and paged. */
    public boolean isList() {
        return !path().equals("/") && name() == null;
    }

    /** The moment that is shown, as in a URL; null for now. */
    public String at() {
        return scope.at() == null ? null : scope.at().toString();
    }

    /** The page of a guest or a node at the same moment. */
    public String linkTo(String path, String name) {
        return Link.to(path, "name", name, "at", at());
    }

    /** A list at the same moment. */
    public String linkToList(String path, String text, Show filter) {
        return Link.to(path, "q", text, "show", filter.parameter(), "at", at());
    }

    public String linkToPage(int other) {
        return link(path(), null, other, at());
    }

    public String linkToNow() {
        return link(path(), null, page, null);
    }

    String stream() {
        return link("/stream", path().equals("/") ? null : path(), page, null);
    }

    private String link(String path, String of, int number, String at) {
        return Link.to(
                path,
                "of",
                of,
                "name",
                name(),
                "range",
                scope.range().parameter(),
                "q",
                search,
                "show",
                show.parameter(),
                "page",
                number == 1 ? null : number,
                "at",
                at);
    }

    /** Whether the text holds what is searched for, in any letter case. */
    boolean finds(String text) {
        return text.toLowerCase(Locale.ROOT).contains(search.toLowerCase(Locale.ROOT));
    }
}
