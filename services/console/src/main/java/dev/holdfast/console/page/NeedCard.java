package dev.holdfast.console.page;

import dev.holdfast.console.act.Button;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.health.Finding;
import dev.holdfast.view.output.Wording;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An entry of "Needs you". Of many guests in the same trouble, reason and advice are those of the first.
 *
 * @param advice text and commands in turn, beginning with text
 * @param since null if it is not known
 * @param guests their names, if they are many
 * @param claims who is on it, as sentences
 */
public record NeedCard(
        String id,
        Finding first,
        String title,
        String why,
        List<String> advice,
        Instant since,
        List<String> guests,
        List<String> claims,
        List<Button> buttons) {

    private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'([^']+)'(?!\\w)");
    private static final Pattern OWN_COMMAND = Pattern.compile(
            "^(?=(?:alerts|arm|backup|cluster|doctor|events|fence|guest|node|replicas|replicate|status|why)\\b)");

    static NeedCard of(String id, OpenProblem need, Situation situation, Buttons buttons) {
        Finding first = need.first();
        return new NeedCard(
                id,
                first,
                situation.masked(need.title()),
                situation.masked(need.why()),
                advice(first.advice()),
                Since.of(first, situation).orElse(null),
                need.isOfMany() ? need.findings().stream().map(Finding::subject).toList() : List.of(),
                situation.claims(
                        need.findings().stream().map(OpenProblem::subject).collect(Collectors.toSet())),
                need.isOfMany() ? List.of() : buttons.forFinding(first));
    }

    static String area(Finding finding) {
        return finding.area().name().toLowerCase(Locale.ROOT);
    }

    private static List<String> advice(String advice) {
        List<String> parts = new ArrayList<>();
        Matcher quoted = QUOTED.matcher(advice);
        int from = 0;
        while (quoted.find()) {
            parts.add(advice.substring(from, quoted.start()));
            parts.add(Wording.here(OWN_COMMAND.matcher(quoted.group(1)).replaceFirst("./holdfast ")));
            from = quoted.end();
        }
        parts.add(advice.substring(from));
        return parts;
    }

    public String area() {
        return area(first);
    }

    public String tone() {
        return first.fails() ? "bad" : "warn";
    }

    /** The path of its subject's page; null if it is about the cluster or about many guests. */
    public String path() {
        if (!guests.isEmpty() || OpenProblem.subject(first).equals(Subject.CLUSTER)) {
            return null;
        }
        return OpenProblem.isAboutGuest(first) ? "/guest" : "/node";
    }
}
