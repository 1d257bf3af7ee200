package dev.holdfast.view.journal;

import dev.holdfast.audit.why.Explanation;
import dev.holdfast.audit.why.Told;
import dev.holdfast.core.decide.placement.WhyNot;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.view.output.Fields;
import java.util.List;

/** What a program is told of an explanation. */
public final class WhyFields {

    private WhyFields() {}

    public static Fields of(Explanation explanation) {
        Told main = explanation.decision();
        Fields fields = Fields.of("subject", explanation.subject());
        if (main == null) {
            fields.and("decision", null)
                    .and("rule", null)
                    .and("decisionOffset", null)
                    .and("profile", null)
                    .and("tMs", null)
                    .and("evidence", List.of())
                    .and("reasonCode", null)
                    .and("reasonValues", List.of());
        } else {
            Cause cause = main.decision().cause();
            List<Fields> evidence =
                    cause.evidence().stream().map(WhyFields::evidence).toList();
            fields.and("decision", main.decision().event().summary())
                    .and("type", main.decision().event().getClass().getSimpleName())
                    .and("at", main.at())
                    .and("rule", cause.rule().name())
                    .and("decisionOffset", cause.logOffset())
                    .and("sequence", main.decision().sequence())
                    .and("entry", main.entry())
                    .and("input", cause.input().toString())
                    .and("profile", main.profile())
                    .and("tMs", main.needed())
                    .and("evidence", evidence)
                    .and(
                            "reasonCode",
                            cause.reason() == null ? null : cause.reason().code())
                    .and(
                            "reasonValues",
                            cause.reason() == null ? List.of() : cause.reason().values());
        }
        return fields.and(
                        "refused",
                        explanation.refused().stream().map(WhyFields::fields).toList())
                .and(
                        "chain",
                        explanation.chain().stream().map(WhyFields::fields).toList())
                .and("powerCut", CutFacts.of(explanation).map(CutFacts::fields).orElse(null))
                .and("standing", explanation.standing());
    }

    public static Fields evidence(Evidence evidence) {
        return Fields.of("witness", evidence.witness())
                .and("incarnation", evidence.incarnation().toString())
                .and("baseOffset", evidence.baseOffset())
                .and("offset", evidence.offset())
                .and("provenMs", evidence.proven());
    }

    private static Fields fields(WhyNot.Refusal refusal) {
        return Fields.of("node", refusal.node())
                .and("rule", refusal.rule().name())
                .and("reason", refusal.reason());
    }

    private static Fields fields(Told told) {
        return Fields.of("sequence", told.decision().sequence())
                .and("entry", told.entry())
                .and("at", told.at())
                .and("rule", told.decision().cause().rule().name())
                .and("summary", told.decision().event().summary());
    }
}
