package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.TicketFile;
import picocli.CommandLine.Command;

/** Forgets the ticket. */
@Command(
        name = "logout",
        description = {
            "Delete the ticket that 'login' has kept on this computer.",
            "A copy of it stays valid until its time ends, or until you have a new password or factor.",
        },
        footer = "  ./holdfast logout")
public final class LogoutCommand extends Verb implements TopCommand {

    @Override
    public Integer call() {
        try (ClusterAccess access = ClusterAccess.to(config(), clusterFolder())) {
            String name = LoginCommand.personOf(access);
            TicketFile.of(clusterFolder(), name, System.getenv()).delete();
            return done(name + " is logged out on this computer.", Fields.of("user", name));
        }
    }
}
