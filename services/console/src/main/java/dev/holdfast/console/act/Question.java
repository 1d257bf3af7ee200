package dev.holdfast.console.act;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What a person reads before an act.
 *
 * @param facts what will happen, a sentence each
 * @param warning what can go wrong; empty for nothing
 * @param choices of which one has to be picked; empty if the act has none
 * @param submit the label of the button; empty if the act is not possible now
 */
public record Question(String title, List<String> facts, String warning, List<Choice> choices, String submit) {

    /** One of several ways to do the act. */
    public record Choice(String value, String label) {}

    public Question {
        facts = List.copyOf(facts);
        choices = List.copyOf(choices);
    }

    static Question of(String title, List<String> facts, String submit) {
        return new Question(title, facts, "", List.of(), submit);
    }

    static Question impossible(String title, List<String> why) {
        return of(title, why, "");
    }

    Question masked(UnaryOperator<String> mask) {
        return new Question(title, facts.stream().map(mask).toList(), warning, choices, submit);
    }

    /** Whether each choice is a live migration. */
    boolean isLiveMove() {
        return !choices.isEmpty()
                && choices.stream().allMatch(choice -> choice.value().endsWith(Form.LIVE));
    }

    public boolean isPossible() {
        return !submit.isEmpty();
    }
}
