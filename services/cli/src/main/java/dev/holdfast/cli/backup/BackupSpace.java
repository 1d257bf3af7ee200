package dev.holdfast.cli.backup;

import dev.holdfast.backup.thin.Space;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.backup.TargetFolder;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Tells the nodes how much room a target has. */
@Command(
        name = "space",
        description = {
            "At the target: note its free space, so that the nodes can show it.",
            "It writes FOLDER/_space/config and needs neither a cluster nor a password. Run it from a timer.",
        },
        footerHeading = "%nExample:%n",
        footer = "  ./holdfast backup space /srv/holdfast-backup")
final class BackupSpace extends Verb {

    @Parameters(paramLabel = "FOLDER", description = "The folder that the backup server serves")
    private Path folder;

    @Override
    public Integer call() {
        Path served = TargetFolder.served(folder);
        try {
            Space space = Space.note(served, Instant.now());
            return done(
                    Size.of(space.free()) + " of " + Size.of(space.total()) + " are free in " + folder + ".",
                    Fields.of("free", space.free()).and("total", space.total()).and("at", space.at()));
        } catch (IOException failed) {
            throw TargetFolder.failure(failed);
        }
    }
}
