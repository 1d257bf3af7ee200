package dev.holdfast.cli.doctor;

import dev.holdfast.operations.doctor.Check;
import dev.holdfast.operations.doctor.Verdict;
import dev.holdfast.view.output.Paragraph;
import dev.holdfast.view.output.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks for people. A finding that several nodes or guests share stands once, with all their names. */
final class CheckText {

    private static final int INDENT = 6;

    private CheckText() {}

    /** @param width of the terminal; 0 if there is none */
    static List<String> lines(List<Check> checks, int width) {
        Map<Check, List<String>> places = checks.stream()
                .collect(Collectors.groupingBy(CheckText::anywhere, LinkedHashMap::new, Collectors.mapping(Check::where, Collectors.toList())));
        List<String> lines = new ArrayList<>();
        places.forEach((check, where) -> {
            String about = check.name() + (where.equals(List.of(Check.CLUSTER)) ? "" : " " + String.join(", ", where));
            add(lines, "%-4s  %s: %s".formatted(check.isNote() ? "NOTE" : check.verdict(), about, check.measured()), width);
            if (check.verdict() != Verdict.OK) {
                add(lines, " ".repeat(INDENT) + "should be: " + check.limit(), width);
            }
            if (!isPassed(check)) {
                add(lines, " ".repeat(INDENT) + "to do: " + check.advice(), width);
            }
        });
        return lines;
    }

    static String summary(List<Check> checks) {
        return "%d failed, %d warnings, %d notes, %d passed".formatted(
                checks.stream().filter(check -> check.verdict() == Verdict.FAIL).count(),
                checks.stream().filter(check -> check.verdict() == Verdict.WARN).count(),
                checks.stream().filter(Check::isNote).count(),
                checks.stream().filter(CheckText::isPassed).count());
    }

    /** Whether there is nothing to do about it, not even some day. */
    static boolean isPassed(Check check) {
        return check.verdict() == Verdict.OK && !check.isNote();
    }

    private static Check anywhere(Check check) {
        return new Check(check.name(), "", check.verdict(), check.measured(), check.limit(), check.advice());
    }

    /** Control characters in a reason must neither break a line nor reach the terminal. */
    private static void add(List<String> lines, String text, int width) {
        lines.addAll(Paragraph.lines(Wording.here(text).replaceAll("\\p{Cntrl}+", " "), width, INDENT + 2));
    }
}
