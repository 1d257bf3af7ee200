package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.backup.BackupTargetSetup;
import dev.holdfast.view.output.Fields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes a lost repository anew, which no node does by itself. */
@Command(
        name = "renew",
        description = {
            "Make a new, empty repository for a guest whose backups are lost.",
            "Check first that the target's disk is mounted. A repository that is there is left as it is.",
        },
        footer = "  ./holdfast backup target renew vault shop-db")
final class BackupTargetRenew extends Verb {

    @Parameters(index = "0", paramLabel = "NAME", description = "An installed target.")
    private String name;

    @Parameters(index = "1", paramLabel = "GUEST", description = "The guest whose repository is gone.")
    private String guest;

    @Override
    public Integer call() {
        try (BackupTargetAccess access = BackupTargetAccess.installed(data(), name)) {
            new BackupTargetSetup(progress()).renew(access, guest);
            return done(
                    "Target " + access.target() + " has a new repository for " + guest
                            + ". Make its first backup: ./holdfast backup now " + guest,
                    Fields.of("name", access.target().name())
                            .and("guest", guest)
                            .and("created", true));
        }
    }
}
