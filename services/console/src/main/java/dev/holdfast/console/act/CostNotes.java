package dev.holdfast.console.act;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.CostFacts;
import dev.holdfast.view.cost.Costs;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.overview.Overview;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds to a question what its act would cost. No button ends a guest unasked: that takes the command line. */
final class CostNotes {

    private CostNotes() {}

    static Question addTo(Question question, Intent intent, Overview overview) {
        if (intent.act() == Act.SWITCH_OVER) {
            return byTarget(question, intent, overview);
        }
        if (!intent.act().mayCost()) {
            return question;
        }
        Cost cost = cost(Form.request(intent, null, null), overview);
        if (cost.isRefused()) {
            return Question.impossible("Not possible now: " + intent.act().label(), refusal(cost));
        }
        String warning = (question.warning() + " " + String.join(" ", cost.warnings())).strip();
        return new Question(question.title(), question.facts(), warning, question.choices(), question.submit());
    }

    /** Why a form is not sent: the cluster may have changed since its question. */
    static Optional<List<String>> refusal(OperatorCommand.Request request, Overview overview) {
        return Optional.of(request)
                .filter(asked -> Plan.of(asked).mayBeRefused())
                .map(asked -> cost(asked, overview))
                .filter(Cost::isRefused)
                .map(CostNotes::refusal);
    }

    private static Question byTarget(Question question, Intent intent, Overview overview) {
        List<String> facts = new ArrayList<>(question.facts());
        for (Question.Choice choice : question.choices()) {
            cost(Form.request(intent, choice.value(), null), overview)
                    .warnings()
                    .forEach(warning ->
                            facts.add("If you choose node " + choice.value().replace(Form.LIVE, "") + ": " + warning));
        }
        return new Question(question.title(), facts, question.warning(), question.choices(), question.submit());
    }

    private static Cost cost(OperatorCommand.Request request, Overview overview) {
        return Costs.of(CostFacts.of(overview), Plan.of(request));
    }

    private static List<String> refusal(Cost cost) {
        return Stream.concat(cost.losses().stream(), Stream.of("To do it anyway, use the command line with --force."))
                .toList();
    }
}
