package dev.holdfast.console.page;

import java.util.List;
import java.util.regex.Pattern;

/** An element of a page that a stream can replace, with the rows in it that can be replaced one by one. */
public final class Part {

    private static final Pattern AGE = Pattern.compile("<span class=\"age\"[^>]*>[^<]*</span>");
    private static final Pattern DURATION = Pattern.compile("\\b\\d[\\d.]* (?:ms|s|m|min|h)\\b");

    private final String id;
    private final String html;
    private final List<Part> rows;
    private final String shell;
    private final String news;

    /** @param html one element with that id, from a template */
    public Part(String id, String html) {
        this(id, html, List.of());
    }

    /** @param rows in the order in which the html holds them */
    public Part(String id, String html, List<Part> rows) {
        this(id, html, rows, shell(html, rows), false);
    }

    private Part(String id, String html, List<Part> rows, String shell, boolean agesInText) {
        this.id = id;
        this.html = html;
        this.rows = List.copyOf(rows);
        this.shell = shell;
        String ageless = AGE.matcher(shell).replaceAll("");
        this.news = agesInText ? DURATION.matcher(ageless).replaceAll("") : ageless;
    }

    private static String shell(String html, List<Part> rows) {
        StringBuilder shell = new StringBuilder();
        int from = 0;
        for (Part row : rows) {
            int start = html.indexOf(row.html, from);
            shell.append(html, from, start).append(row.id);
            from = start + row.html.length();
        }
        return shell.append(html, from, html.length()).toString();
    }

    /** The same, for a part whose sentences hold ages: that one of their durations changes is no news. */
    public Part withAgesInText() {
        return new Part(id, html, rows, shell, true);
    }

    public String id() {
        return id;
    }

    public String html() {
        return html;
    }

    List<Part> rows() {
        return rows;
    }

    /** Whether it differs by more than ages and the content of its rows. */
    boolean hasNewsSince(Part sent) {
        return !news.equals(sent.news);
    }

    /** Whether it differs by more than the content of its rows. */
    boolean differsFrom(Part sent) {
        return !shell.equals(sent.shell);
    }
}
