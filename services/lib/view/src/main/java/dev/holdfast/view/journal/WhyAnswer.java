package dev.holdfast.view.journal;

import dev.holdfast.audit.why.Explanation;
import dev.holdfast.audit.why.RuleWords;
import dev.holdfast.audit.why.Told;
import dev.holdfast.audit.why.Why;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.node.Majority;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.receipt.ReceiptWords;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@code why} says, in the terminal and in the console.
 *
 * @param obstacle why no guest can start now
 * @param hidesNode whether it is about a guest that has the name of a node
 */
public record WhyAnswer(Explanation explanation, Optional<String> obstacle, boolean hidesNode) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");

    /** One fact of a decision, such as its rule. */
    public record Fact(String name, String text) {}

    /**
     * @param subject name of a guest or node, or number of a decision
     * @param node whether only a node is meant
     * @throws Failure if the journal has no such subject
     */
    public static WhyAnswer of(Why why, String subject, boolean node) {
        Explanation explanation = explain(why, subject, node)
                .orElseThrow(() -> Failure.badInput(
                        "the journal has no guest, node or decision '" + subject + "'. Guests and nodes: "
                                + (why.names().isEmpty() ? "none yet" : String.join(", ", why.names()))));
        return new WhyAnswer(explanation, why.obstacle(), !node && why.isAmbiguous(subject));
    }

    /**
     * About a decision, even if a guest has its number for a name.
     *
     * @throws Failure if the journal does not hold it
     */
    public static WhyAnswer of(Why why, long decision) {
        Explanation explanation = why.decision(decision)
                .orElseThrow(() -> Failure.badInput("The journal does not hold decision " + decision + "."));
        return new WhyAnswer(explanation, why.obstacle(), false);
    }

    private static Optional<Explanation> explain(Why why, String subject, boolean node) {
        if (node) {
            return Optional.of(why.nodeNamed(subject)
                    .orElseThrow(() -> Failure.badInput("the journal has no node '" + subject + "'")));
        }
        Optional<Explanation> named = why.named(subject);
        return named.isPresent() || !subject.matches("\\d{1,18}") ? named : why.decision(Long.parseLong(subject));
    }

    /** The sentences before the decision. */
    public List<String> opening() {
        List<String> lines = new ArrayList<>();
        if (!explanation.standing().isEmpty()) {
            lines.add(explanation.standing() + ".");
        }
        obstacle.ifPresent(what -> lines.add("No guest can start now: " + what + "."));
        if (explanation.decision() == null) {
            lines.add("The journal holds no decision about it.");
        }
        return lines;
    }

    /** Time, rule, input and evidence of the decision, which must exist. */
    public List<Fact> facts() {
        Told main = explanation.decision();
        Decision decision = main.decision();
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact(
                "decided",
                time(main) + ", decision " + decision.sequence() + ", journal entry " + main.entry()
                        + ", heartbeat log offset " + decision.cause().logOffset()));
        facts.add(new Fact(
                "rule",
                decision.cause().rule() + ": " + RuleWords.of(decision.cause().rule())));
        facts.add(new Fact("input", decision.cause().input() + ": " + main.input()));
        CutFacts.of(explanation).ifPresent(cut -> facts.addAll(cut.facts()));
        List<Evidence> evidence = decision.cause().evidence();
        for (Evidence each : evidence) {
            facts.add(new Fact(
                    "evidence",
                    each.witness() + "/" + each.incarnation() + ": its heartbeats at offsets "
                            + each.baseOffset() + " and " + each.offset() + " confirm " + Span.of(each.proven())
                            + " of the silence"));
        }
        if (main.needed() != null && !evidence.isEmpty() && decision.cause().rule() != Rule.POWER_OFF) {
            String proven = Span.of(Majority.provenByWitnesses(
                    evidence.stream().map(Evidence::proven).toList()));
            facts.add(new Fact(
                    "proven",
                    proven + " by at least " + Majority.WITNESSES + " of them, needed "
                            + Span.of(main.needed())
                            + " (the node's lease and watchdog timeout, plus the margin of profile "
                            + main.profile() + ")"));
        }
        if (main.onPromises() != null) {
            facts.add(
                    new Fact("promises", ReceiptWords.promises(decision.event().entity(), main.onPromises())));
        }
        return facts;
    }

    /** All of it, for a terminal. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(opening());
        if (explanation.decision() != null) {
            lines.add("");
            lines.add(explanation.decision().decision().event().summary());
            facts().forEach(fact -> lines.add("  %-9s %s".formatted(fact.name(), fact.text())));
        }
        if (!explanation.refused().isEmpty()) {
            lines.add("");
            lines.add("Nodes that could not take it:");
            for (var refusal : explanation.refused()) {
                lines.add("  %-10s %s  (%s)".formatted(refusal.node(), refusal.reason(), refusal.rule()));
            }
        }
        if (explanation.chain().size() > 1) {
            lines.add("");
            lines.add("Decisions before and after:");
            for (Told told : explanation.chain()) {
                Decision decision = told.decision();
                Rule rule = decision.cause().rule();
                String summary = decision.event().summary();
                lines.add("  %s  %5d  %-20s %s".formatted(time(told), decision.sequence(), rule, summary));
            }
        }
        return lines;
    }

    /** When it was decided, in this machine's zone. */
    public static String time(Told told) {
        return TIME.format(told.at().atZone(ZoneId.systemDefault()));
    }
}
