package dev.holdfast.console.page;

import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.health.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One trouble: a finding, or the same finding of many guests. Its texts are not masked.
 *
 * @param findings at least one
 */
record OpenProblem(List<Finding> findings) {

    /** Fewer guests get an entry each, with their own buttons. */
    private static final int MANY = 3;

    /**
     * A finding first says what is wrong in three words or more, and then why. A remark in brackets stays whole. The reason for
     * disarming is a person's text, so it ends only with the last bracket.
     */
    private static final Pattern WHAT_AND_WHY =
            Pattern.compile("(DISARMED by .+\\)|\\S+ \\S+ .+?)(?:[:;] (?![^()]*\\))| (?=\\(on \\S+: ))(.*)");

    private static final Pattern NUMBER = Pattern.compile("\\b\\d+ (?:s|m|h|copies)\\b");
    private static final Pattern VERB = Pattern.compile("(?<=guests |and |, )(is|was|has|waits|runs|does)\\b");
    private static final Map<String, String> PLURALS =
            Map.of("is", "are", "was", "were", "has", "have", "waits", "wait", "runs", "run", "does", "do");

    /** In the order of the findings. */
    static List<OpenProblem> of(List<Finding> findings) {
        Map<Object, List<Finding>> alike = new LinkedHashMap<>();
        for (Finding finding : findings) {
            Object kind = isAboutGuest(finding)
                    ? List.of(
                            finding.fails(), NUMBER.matcher(about(finding, "")).replaceAll(""))
                    : finding;
            alike.computeIfAbsent(kind, _ -> new ArrayList<>()).add(finding);
        }
        return alike.values().stream()
                .flatMap(same ->
                        same.size() >= MANY ? Stream.of(same) : same.stream().map(List::of))
                .map(OpenProblem::new)
                .toList();
    }

    static boolean isAboutGuest(Finding finding) {
        return finding.area() == Finding.Area.GUEST
                || finding.area() == Finding.Area.COPIES
                || finding.area() == Finding.Area.BACKUP
                || finding.area() == Finding.Area.READINESS;
    }

    static Subject subject(Finding finding) {
        if (isAboutGuest(finding)) {
            return Subject.guest(finding.subject());
        }
        return finding.subject().equals(Finding.CLUSTER) ? Subject.CLUSTER : Subject.node(finding.subject());
    }

    Finding first() {
        return findings.getFirst();
    }

    boolean isOfMany() {
        return findings.size() > 1;
    }

    /** What is wrong, without a full stop. */
    String title() {
        return isOfMany()
                ? VERB.matcher(about(first(), findings.size() + " guests"))
                        .replaceAll(verb -> PLURALS.get(verb.group()))
                : what(first());
    }

    /** The rest of what the first finding says; empty if the title is all. */
    String why() {
        Matcher parts = WHAT_AND_WHY.matcher(first().says());
        return parts.matches() ? parts.group(2) : "";
    }

    private static String what(Finding finding) {
        Matcher parts = WHAT_AND_WHY.matcher(finding.says());
        String what = parts.matches() ? parts.group(1) : finding.says();
        return what.endsWith(" waits") ? what.substring(0, what.lastIndexOf(' ')) + " is down and waits" : what;
    }

    /** What is wrong, with other words in the place of the guest's name. */
    private static String about(Finding finding, String whom) {
        String what = what(finding);
        String named = what.startsWith("Guest ") ? "Guest " + finding.subject() : finding.subject();
        int start = what.indexOf(named);
        return start < 0 ? what : what.substring(0, start) + whom + what.substring(start + named.length());
    }
}
