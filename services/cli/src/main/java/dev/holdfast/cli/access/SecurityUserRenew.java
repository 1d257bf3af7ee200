package dev.holdfast.cli.access;

import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.People;
import dev.holdfast.operations.security.ProgramAccounts;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Extends a program's account. */
@Command(
        name = "renew",
        description = {
            "Give a program a new end date and a new certificate.",
            "Its old certificate lasts until its own end; 'security revoke' ends it sooner. Its guests stay unless you name others.",
        },
        footer = "  ./holdfast security user renew ci --expires 90d")
@NullMarked
final class SecurityUserRenew extends AccessVerb {
    @Parameters(paramLabel = "USER", description = "Name of the program.")
    private String user = "";

    @Mixin
    private ProgramOptions scope = new ProgramOptions();

    @Override
    void change(AccessLog log) {
        String name = People.nameOf(user);
        ProgramOptions.show(screen(), name, log, new ProgramAccounts(log).renew(name, scope.guests(), scope.end()));
    }
}
