package dev.holdfast.cli.audit;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.why.Explanation;
import dev.holdfast.audit.why.Told;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.decide.placement.WhyNot;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.CutFacts;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.journal.WhyAnswer;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Why something was decided, or was not. */
@Command(
        name = "why",
        description = {
            "Explain the state of a guest or node, or the reason for a decision.",
            "Shows the evidence, the rule, the decision and what followed.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast why a        why node a was last fenced, or else the last decision about it",
            "  ./holdfast why shop-db  why the guest runs where it does, or why it does not run",
            "  ./holdfast why 23       the reason for decision 23 ('events -o json' shows the numbers)",
            "  ./holdfast why a --at 2026-11-23T03:12:00Z",
        })
public final class WhyCommand extends Verb implements TopCommand {

    @Mixin
    private JournalOption journal;

    @Parameters(paramLabel = "GUEST|NODE|DECISION", description = "Name of a guest or node, or number of a decision.")
    private String subject;

    @Option(names = "--at", paramLabel = "WHEN", description = "Explain the state at this time, or this long ago (1h).")
    private String at;

    @Option(names = "--node", description = "Explain the node of that name, even if a guest has the same name.")
    private boolean node;

    @Override
    public Integer call() {
        Instant until = at == null ? Instant.MAX : Since.parse("--at", at, Instant.now());
        try (JournalSource source = journal.open(this)) {
            WhyAnswer answer = source.history(screen()::progress).why(until, why -> WhyAnswer.of(why, subject, node));
            if (answer.hidesNode()) {
                screen().progress("This is about guest " + subject + ". For the node: ./holdfast why --node " + subject);
            }
            Explanation explanation = answer.explanation();
            List<String> text = answer.lines();
            if (screen().isJson()) {
                screen().line(Json.line(fields(explanation).and("text", String.join("\n", text))));
            } else {
                text.forEach(screen()::line);
            }
            return ExitCode.OK;
        } catch (Past.BrokenJournal broken) {
            throw Failure.failed(broken.getMessage(), broken);
        }
    }

    private static Fields fields(Explanation explanation) {
        Told main = explanation.decision();
        Fields fields = Fields.of("subject", explanation.subject());
        if (main == null) {
            fields.and("decision", null).and("rule", null).and("decisionOffset", null).and("profile", null)
                    .and("tMs", null).and("evidence", List.of());
        } else {
            fields.and("decision", main.decision().event().summary())
                    .and("type", main.decision().event().getClass().getSimpleName())
                    .and("at", main.at())
                    .and("rule", main.decision().cause().rule().name())
                    .and("decisionOffset", main.decision().cause().logOffset())
                    .and("sequence", main.decision().sequence())
                    .and("entry", main.entry())
                    .and("input", main.decision().cause().input().toString())
                    .and("profile", main.profile())
                    .and("tMs", main.needed())
                    .and("evidence", main.decision().cause().evidence().stream().map(WhyCommand::fields).toList());
        }
        return fields.and("refused", explanation.refused().stream().map(WhyCommand::fields).toList())
                .and("chain", explanation.chain().stream().map(WhyCommand::fields).toList())
                .and("powerCut", CutFacts.of(explanation).map(CutFacts::fields).orElse(null))
                .and("standing", explanation.standing());
    }

    private static Fields fields(Evidence evidence) {
        return Fields.of("witness", evidence.witness())
                .and("incarnation", evidence.incarnation().toString())
                .and("baseOffset", evidence.baseOffset())
                .and("offset", evidence.offset())
                .and("provenMs", evidence.proven());
    }

    private static Fields fields(WhyNot.Refusal refusal) {
        return Fields.of("node", refusal.node()).and("rule", refusal.rule().name()).and("reason", refusal.reason());
    }

    private static Fields fields(Told told) {
        return Fields.of("sequence", told.decision().sequence())
                .and("entry", told.entry())
                .and("at", told.at())
                .and("rule", told.decision().cause().rule().name())
                .and("summary", told.decision().event().summary());
    }
}
