package dev.holdfast.cli.audit;

import dev.holdfast.audit.check.Audit;
import dev.holdfast.audit.check.AuditResult;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Takes a file that somebody sent. */
@Command(
        name = "import",
        description = {
            "Check an exported journal and keep a copy in the data folder.",
            "Read the copy with --file. Importing changes nothing in any cluster.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast import incident.journal",
        })
public final class ImportCommand extends Verb implements TopCommand {

    @Parameters(paramLabel = "FILE", description = "File made by 'export'.")
    private Path file;

    @Override
    public Integer call() {
        AuditResult result;
        String cluster;
        try (JournalSource source = JournalSource.of(file)) {
            cluster = source.cluster();
            ProgressBar bar = new ProgressBar(screen(), "checked", source.bounds());
            result = new Audit(source.codecs(), source.bounds(), List.of(), source.nodeSignatures(Instant.MIN))
                    .run(source.values(), bar::at);
            bar.end(result.entries());
        } catch (UncheckedIOException spoilt) {
            throw Failure.failed(spoilt.getCause().getMessage(), spoilt);
        }
        if (!result.isOk()) {
            throw Failure.failed(file + " was changed: " + result.reason() + ". It was not imported");
        }
        Path kept = data().resolve("imported")
                .resolve(cluster + "-" + (result.to() - result.entries() + 1) + "-" + result.to() + ".journal");
        keep(kept);
        screen().result(
                result.entries() + " entries of " + cluster + " are sound and kept in " + kept + "; './holdfast timeline --file "
                        + kept + "' shows what happened",
                Fields.of("file", kept.toString())
                        .and("cluster", cluster)
                        .and("entries", result.entries())
                        .and("first", result.to() - result.entries() + 1)
                        .and("last", result.to()));
        return ExitCode.OK;
    }

    private void keep(Path kept) {
        try {
            Files.createDirectories(kept.getParent());
            Files.copy(file, kept);
        } catch (FileAlreadyExistsException e) {
            throw Failure.failed(kept + " already exists");
        } catch (IOException e) {
            throw Failure.failed("the file could not be copied to " + kept + ": " + e.getMessage(), e);
        }
    }
}
