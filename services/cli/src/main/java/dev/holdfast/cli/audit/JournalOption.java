package dev.holdfast.cli.audit;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import java.nio.file.Path;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Option;

/** Which journal a verb looks at: that of the cluster, or one in a file. */
public final class JournalOption {

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Read the journal from this file, made by 'export'. No cluster is needed.")
    private Path file;

    /** Whether it is one in a file, so that no cluster is needed. */
    public boolean isFile() {
        return file != null;
    }

    /**
     * Opens it.
     *
     * @throws dev.holdfast.view.Failure if there is no such file or cluster
     */
    public JournalSource open(Verb verb) {
        return isFile() ? JournalSource.of(file) : verb.journal();
    }

    /** Does the work with it, and returns the exit code. A journal that is broken is a failure. */
    public int read(Verb verb, ToIntFunction<JournalSource> work) {
        try (JournalSource source = open(verb)) {
            return work.applyAsInt(source);
        } catch (Past.BrokenJournal broken) {
            throw Failure.failed(broken.getMessage(), broken);
        }
    }
}
