package dev.holdfast.console.page;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.event.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The summary of an event as pages show it: what happened, and below it the reason, and the reason for that.
 *
 * @param subject whom it is about, if it begins with that name; else empty
 * @param what the rest of its first line
 */
public record Sentence(String subject, String what, List<String> reasons) {

    /** Further colons are in the words of a program or a person. */
    private static final int MOST_REASONS = 3;

    /** A colon between quotes or brackets belongs to what stands there. */
    private static final Pattern COLON = Pattern.compile("\"[^\"]*\"|\\([^()]*\\)|(: )");

    public static Sentence of(Event event, Secrets secrets) {
        return of(event.entity(), secrets.masked(event.summary()));
    }

    /** @param summary with its secrets masked, since a secret may hold a colon */
    static Sentence of(String entity, String summary) {
        String text = summary.replaceFirst("^(\\S+): (start|stop) on ", "$1 is to $2 on ")
                .replaceFirst("^(\\S+ declared), requested state: ", "$1: its requested state is ")
                .replaceFirst("^(accepted|refused): ", "command $1: ");
        boolean isNamed =
                text.startsWith(entity + " ") || text.startsWith(entity + ":") || text.startsWith(entity + "/");
        String subject = isNamed ? entity : "";
        List<String> lines = new ArrayList<>();
        int start = subject.length();
        Matcher colon = COLON.matcher(text).region(Math.min(start + 1, text.length()), text.length());
        while (lines.size() < MOST_REASONS && colon.find()) {
            if (colon.group(1) != null) {
                lines.add(text.substring(start, colon.start()));
                start = colon.end();
            }
        }
        lines.add(text.substring(start));
        return new Sentence(
                subject,
                lines.removeFirst(),
                lines.stream().filter(line -> !line.isBlank()).toList());
    }

    /** All its lines, to search in. */
    String text() {
        return subject + what + "\n" + String.join("\n", reasons);
    }
}
