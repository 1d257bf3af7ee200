package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cli.verb.Wide;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.overview.GuestLines;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.overview.OverviewReader;
import dev.holdfast.view.read.ClusterAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The guests, as the log shows them. */
@Command(
        name = "list",
        description = "List the guests and their state.",
        footer = {
            "  ./holdfast guest list",
            "  ./holdfast guest list -o json",
        })
final class GuestList extends Verb implements RunsOnNode {

    @Mixin
    private Wide wide;

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            Overview overview = OverviewReader.read(access, true);
            screen().list(wide.isOn(caller(), screen()) ? GuestLines.listing(overview) : GuestLines.briefListing(overview), overview.guests());
            return ExitCode.OK;
        }
    }
}
