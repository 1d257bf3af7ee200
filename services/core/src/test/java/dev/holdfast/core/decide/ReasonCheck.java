package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.StoredReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.text.StoredText;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Holds each turn of a {@link Cluster} to this: older rules store no reason, and rules 4 one for each sentence that they compose. */
final class ReasonCheck {

    private static final Set<String> SENTENCES = Set.of(
            "reason",
            "proof",
            "answer",
            "why",
            "says",
            "result",
            "news",
            "abandoned",
            "cause",
            "failure",
            "trouble",
            "detail");

    /** The words of an alert, and the class of an exception. */
    private static final Set<Class<?>> WITHOUT_CODE = Set.of(
            AttentionEvent.TroubleOpened.class, AttentionEvent.AlertsFailed.class, BackupEvent.BackupRulesFailed.class);

    private static final Pattern NESTED_CODE = Pattern.compile(StoredReason.NESTED_CODE);

    private ReasonCheck() {}

    static void check(ClusterState before, Input input, DecisionMaker.Outcome outcome) {
        if (outcome.decisions().isEmpty()) {
            return;
        }
        if (!outcome.state().hasRules(RulesVersion.V4)) {
            assertThat(outcome.decisions())
                    .allMatch(decision -> decision.cause().reason() == null);
        }
        for (Decision decision : DecisionMaker.decide(before.withRules(RulesVersion.NEWEST), input)
                .decisions()) {
            StoredReason reason = decision.cause().reason();
            if (reason != null) {
                assertThat(sentences(decision.event())).contains(reason.text());
                assertThat(reason.text()).as("a reason was added to a string").doesNotContainPattern(NESTED_CODE);
            } else if (!WITHOUT_CODE.contains(decision.event().getClass())) {
                assertThat(sentences(decision.event()).filter(sentence -> !isQuoted(sentence, before, input)))
                        .as("sentences without a Reason in %s", decision.event().getClass())
                        .isEmpty();
            }
        }
    }

    /** From the input or the state, perhaps cut or masked. */
    private static boolean isQuoted(String sentence, ClusterState before, Input input) {
        return sentence.endsWith("...")
                || sentence.contains(Passwords.MASK)
                || StoredText.of(input.toString(), Integer.MAX_VALUE).contains(sentence)
                || input.toString().contains(sentence)
                || before.toString().contains(sentence);
    }

    private static Stream<String> sentences(Object record) {
        return Arrays.stream(record.getClass().getRecordComponents()).flatMap(field -> switch (valueOf(field, record)) {
            case String text when SENTENCES.contains(field.getName()) -> Stream.of(text);
            case Record inner -> sentences(inner);
            case null, default -> Stream.empty();
        });
    }

    private static Object valueOf(RecordComponent field, Object record) {
        try {
            return field.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
