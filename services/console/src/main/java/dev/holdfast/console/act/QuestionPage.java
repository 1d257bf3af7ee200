package dev.holdfast.console.act;

import java.util.List;
import java.util.Map;

/**
 * What {@code act/question.jte} shows.
 *
 * @param notices what the person should know first, such as who else is on it
 * @param hidden the hidden fields of the form
 * @param errors by the name of the field
 * @param nameToType the node whose name confirms the act; empty for none
 * @param back where "Cancel" leads
 */
public record QuestionPage(
        Question question,
        List<String> notices,
        Map<String, String> hidden,
        Typed typed,
        Map<String, String> errors,
        boolean needsReason,
        boolean hurts,
        String nameToType,
        String back) {

    static QuestionPage of(Question question, List<String> notices, Form form, Map<String, String> errors) {
        Act act = form.intent().act();
        return new QuestionPage(
                question,
                notices,
                form.hiddenFields(),
                form.typed(),
                errors,
                act.needsReason(),
                act.hurts() && !question.isLiveMove(),
                act == Act.CONFIRM_OFF ? form.intent().name() : "",
                form.intent().page());
    }

    /** Whether it is the first field with an error, where the cursor is put. */
    public boolean hasFocus(String field) {
        return errors.keySet().stream().limit(1).anyMatch(field::equals);
    }
}
