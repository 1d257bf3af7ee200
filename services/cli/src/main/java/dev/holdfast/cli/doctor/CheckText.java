package dev.holdfast.cli.doctor;

import dev.holdfast.operations.doctor.Check;
import dev.holdfast.operations.doctor.Verdict;
import dev.holdfast.view.output.Paragraph;
import dev.holdfast.view.output.Wording;
import java.util.ArrayList;
import java.util.List;

/** Checks for people: what is well in a line each, and below what is not what it should be and what to do. */
final class CheckText {

    private static final int INDENT = 6;

    private CheckText() {}

    /** @param width of the terminal; 0 if there is none */
    static List<String> lines(List<Check> checks, int width) {
        List<String> lines = new ArrayList<>();
        for (Check check : checks) {
            String about = check.name() + (check.where().equals(Check.CLUSTER) ? "" : " " + check.where());
            add(lines, "%-4s  %s: %s".formatted(check.isNote() ? "NOTE" : check.verdict(), about, check.measured()), width);
            if (check.verdict() != Verdict.OK) {
                add(lines, " ".repeat(INDENT) + "should be: " + check.limit(), width);
            }
            if (check.verdict() != Verdict.OK || check.isNote()) {
                add(lines, " ".repeat(INDENT) + "to do: " + check.advice(), width);
            }
        }
        return lines;
    }

    /** Control characters in a reason must neither break a line nor reach the terminal. */
    private static void add(List<String> lines, String text, int width) {
        lines.addAll(Paragraph.lines(Wording.here(text).replaceAll("\\p{Cntrl}+", " "), width, INDENT + 2));
    }
}
