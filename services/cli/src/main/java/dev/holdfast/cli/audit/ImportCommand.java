package dev.holdfast.cli.audit;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.audit.JournalAudit;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Takes a file that somebody sent. */
@Command(
        name = "import",
        hidden = true,
        description = {
            "Check an exported journal and keep a copy in the data folder.",
            "Read the copy with --file. Importing changes nothing in any cluster.",
        },
        footer = {
            "  ./holdfast import incident.journal",
        })
public final class ImportCommand extends Verb implements TopCommand {

    @Parameters(paramLabel = "FILE", description = "File made by 'export'.")
    private Path file;

    @Override
    public Integer call() {
        JournalAudit.Imported kept = JournalAudit.importFile(file, data(), progress());
        return done(
                kept.entries() + " entries of " + kept.cluster() + " are sound and kept in " + kept.file()
                        + "; './holdfast timeline --file " + kept.file() + "' shows what happened",
                Fields.of("file", kept.file().toString())
                        .and("cluster", kept.cluster())
                        .and("entries", kept.entries())
                        .and("first", kept.first())
                        .and("last", kept.last()));
    }
}
