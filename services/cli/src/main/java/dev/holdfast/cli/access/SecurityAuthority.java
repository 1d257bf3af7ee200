package dev.holdfast.cli.access;

import dev.holdfast.cli.security.AccessLog;
import dev.holdfast.cli.security.AuthorityRenewal;
import dev.holdfast.cli.verb.Group;
import dev.holdfast.view.output.Fields;
import picocli.CommandLine.Command;

/** Replaces the certificate authority. */
@Command(
        name = "authority",
        description = "Replace the cluster's certificate authority while everything runs.",
        subcommands = {SecurityAuthority.Renew.class, SecurityAuthority.Retire.class})
final class SecurityAuthority extends Group {

    @Command(
            name = "renew",
            description = {
                "Make a new authority in this folder and have all nodes use it.",
                "The old one stays trusted until it is retired. Computers that are no nodes need the new authority.pem at once."
            })
    static final class Renew extends AccessVerb {

        @Override
        void change(AccessLog log) {
            new AuthorityRenewal(log).renew();
            screen().result("The nodes use a new authority. Next: copy " + secrets().authority() + " to every computer that is no "
                    + "node, make new certificates for programs, then: ./holdfast security authority retire",
                    Fields.of("authority", secrets().authority().toString()));
        }
    }

    @Command(name = "retire", description = "Refuse all certificates of the old authority, and end their connections.")
    static final class Retire extends AccessVerb {

        @Override
        void change(AccessLog log) {
            boolean retired = new AuthorityRenewal(log).retire();
            screen().result(retired ? "The old authority is retired." : "There is no old authority.", Fields.of("retired", retired));
        }
    }
}
