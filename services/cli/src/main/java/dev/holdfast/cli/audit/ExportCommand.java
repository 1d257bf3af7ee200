package dev.holdfast.cli.audit;

import dev.holdfast.cli.verb.Since;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.operations.audit.JournalExport;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A slice of the journal as one file: the support bundle. */
@Command(
        name = "export",
        description = {
            "Write the journal, or a part of it, to one file.",
            "The file is an Avro container. replay, audit, why, timeline, receipt and what-if read it with "
                    + "--file, without a cluster. With --from the file starts at the last checkpoint before that time.",
        },
        footer = {
            "  ./holdfast export all.journal",
            "  ./holdfast export incident.journal --from 2h --mask-names",
        })
public final class ExportCommand extends JournalVerb implements TopCommand {

    @Parameters(paramLabel = "FILE", description = "File to create. It must not exist.")
    private Path target;

    @Option(names = "--from", paramLabel = "WHEN", description = "Start at this time, or this long ago (1h).")
    private String from;

    @Option(names = "--to", paramLabel = "WHEN", description = "End at this time, or this long ago (1h).")
    private String to;

    @Option(
            names = "--mask-names",
            description = "Replace guest names with guest-001, guest-002 and so on. The file gets its own hash chain. "
                    + "The rest of commands, environments and operators' texts stays readable.")
    private boolean mask;

    @Option(
            names = "--with-passwords",
            description = "Do not mask the passwords in specifications. The file then keeps the cluster's own hashes.")
    private boolean withPasswords;

    @Override
    public Integer call() {
        Instant now = Instant.now();
        Instant begin = from == null ? Instant.MIN : Since.parse("--from", from, now);
        Instant end = to == null ? Instant.MAX : Since.parse("--to", to, now);
        if (end.isBefore(begin)) {
            throw Failure.badInput("--to " + to + " is before --from " + from);
        }
        try (JournalSource source = journal.open(this)) {
            show(new JournalExport(source, begin, end, progress()).write(target, mask, withPasswords));
            return ExitCode.OK;
        }
    }

    private void show(JournalExport.Result result) {
        result.names().forEach((name, shown) -> screen().progress(shown + " stands for " + name));
        if (result.masksPasswords()) {
            screen().progress("note: passwords are masked, so the file has its own hashes; --with-passwords keeps the cluster's");
        }
        screen().result(
                result.entries() + " entries, " + result.first() + " to " + result.last() + ", " + Size.of(result.bytes())
                        + ", in " + target,
                Fields.of("file", target.toString())
                        .and("entries", result.entries())
                        .and("first", result.first())
                        .and("last", result.last())
                        .and("bytes", result.bytes())
                        .and("masked", mask)
                        .and("passwordsMasked", result.masksPasswords()));
    }
}
