package dev.holdfast.cli.audit;

import dev.holdfast.audit.why.Explanation;
import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.journal.WhyAnswer;
import dev.holdfast.view.journal.WhyFields;
import dev.holdfast.view.output.Json;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Why something was decided, or was not. */
@Command(
        name = "why",
        description = {
            "Explain the state of a guest or node, or the reason for a decision.",
            "Shows the evidence, the rule, the decision and what followed.",
        },
        footer = {
            "  ./holdfast why a        why node a was last fenced, or else the last decision about it",
            "  ./holdfast why shop-db  why the guest runs where it does, or why it does not run",
            "  ./holdfast why 23       the reason for decision 23 ('events -o json' shows the numbers)",
            "  ./holdfast why a --at 2026-11-23T03:12:00Z",
        })
public final class WhyCommand extends JournalVerb implements TopCommand {

    @Parameters(paramLabel = "GUEST|NODE|DECISION", description = "Name of a guest or node, or number of a decision.")
    private String subject;

    @Option(names = "--at", paramLabel = "WHEN", description = "Explain the state at this time, or this long ago (1h).")
    private String at;

    @Option(names = "--node", description = "Explain the node of that name, even if a guest has the same name.")
    private boolean node;

    @Override
    public Integer call() {
        Instant until = at == null ? Instant.MAX : Since.parse("--at", at, Instant.now());
        return journal.read(this, source -> {
            WhyAnswer answer = source.history(screen()::progress).why(until, why -> WhyAnswer.of(why, subject, node));
            if (answer.hidesNode()) {
                screen().progress("This is about guest " + subject + ". For the node: ./holdfast why --node " + subject);
            }
            Explanation explanation = answer.explanation();
            List<String> text = answer.lines();
            if (screen().isJson()) {
                screen().line(Json.line(WhyFields.of(explanation).and("text", String.join("\n", text))));
            } else {
                text.forEach(screen()::line);
            }
            return ExitCode.OK;
        });
    }
}
