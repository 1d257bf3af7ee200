package dev.holdfast.cli.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.offsite.Manifest;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.backup.TargetFolder;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** What the commands of the off-site copy have in common. None of them needs a cluster. */
abstract class BackupCopyVerb extends Verb {

    @Option(
            names = "--copy",
            paramLabel = "FILE",
            defaultValue = "/etc/holdfast-backup/copy.yaml",
            description = "The file with the copy's address and key. Default: ${DEFAULT-VALUE}")
    private Path file;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            CopyPlace place = CopyPlace.read(file);
            if (place.isUnencrypted()) {
                progress()
                        .accept("Warning: " + place
                                + " has no TLS, so the bucket's answers about locks can be forged. Use https.");
            }
            return call(place);
        } catch (BackupException unusable) {
            throw Failure.badInput("--copy: " + unusable.getMessage());
        } catch (FileSystemException failed) {
            throw TargetFolder.failure(failed);
        } catch (IOException failed) {
            throw Failure.failed(failed.getMessage(), failed);
        }
    }

    abstract int call(CopyPlace place) throws IOException, InterruptedException;

    /** {@code 41 snapshots of 3 guests, 12 GiB}. */
    static String contents(Manifest.Summary copy) {
        return BackupText.count(copy.snapshots(), "snapshot") + " of " + BackupText.count(copy.guests(), "guest") + ", "
                + Size.of(copy.bytes());
    }

    static Fields fields(Manifest.Summary copy) {
        return Fields.of("at", copy.at())
                .and("lockedUntil", copy.lockedUntil())
                .and("guests", copy.guests())
                .and("snapshots", copy.snapshots())
                .and("files", copy.files())
                .and("bytes", copy.bytes())
                .and("sha256", copy.sha256());
    }
}
