package dev.holdfast.console.act;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What {@code act/answer.jte} shows.
 *
 * @param tone a class of {@code .notice}: ok, warn or bad; empty while the end is open
 * @param waits whether the page loads itself again
 * @param again the link to the question; empty if there is no reason to ask again
 */
public record AnswerPage(String title, String tone, List<String> lines, boolean waits, String again) {

    public AnswerPage {
        lines = List.copyOf(lines);
    }

    /** A page that stays as it is. */
    static AnswerPage ended(String title, String tone, String... lines) {
        return new AnswerPage(title, tone, List.of(lines), false, "");
    }

    /** A page that loads itself again. */
    static AnswerPage waiting(String title, String tone, String... lines) {
        return new AnswerPage(title, tone, List.of(lines), true, "");
    }

    AnswerPage askAgainAt(String link) {
        return new AnswerPage(title, tone, lines, waits, link);
    }

    AnswerPage masked(UnaryOperator<String> mask) {
        return new AnswerPage(title, tone, lines.stream().map(mask).toList(), waits, again);
    }
}
