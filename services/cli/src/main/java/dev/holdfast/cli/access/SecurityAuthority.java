package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.AuthorityRenewal;
import dev.holdfast.view.output.Fields;
import picocli.CommandLine.Command;

/** Replaces the certificate authority. */
@Command(
        name = "authority",
        description = "Replace the cluster's certificate authority without downtime.",
        footer = {
            "  ./holdfast security authority renew",
            "  ./holdfast security authority retire",
        },
        subcommands = {SecurityAuthority.Renew.class, SecurityAuthority.Retire.class})
final class SecurityAuthority extends Group {

    @Command(
            name = "renew",
            description = {
                "Create a new certificate authority in this folder and switch all nodes to it.",
                "The old authority stays trusted until you retire it. Computers that are not nodes need the new authority.pem at once.",
            },
            footer = "  ./holdfast security authority renew")
    static final class Renew extends AccessVerb {

        @Override
        void change(AccessLog log) {
            new AuthorityRenewal(log).renew();
            screen().result("The nodes use a new authority. Next: copy " + secrets().authority() + " to every computer that is not a "
                    + "node, create new certificates for programs, then: ./holdfast security authority retire",
                    Fields.of("authority", secrets().authority().toString()));
        }
    }

    @Command(
            name = "retire",
            description = "Refuse all certificates of the old authority and close their connections.",
            footer = "  ./holdfast security authority retire")
    static final class Retire extends AccessVerb {

        @Override
        void change(AccessLog log) {
            boolean retired = new AuthorityRenewal(log).retire();
            screen().result(retired ? "The old authority is retired." : "There is no old authority.", Fields.of("retired", retired));
        }
    }
}
