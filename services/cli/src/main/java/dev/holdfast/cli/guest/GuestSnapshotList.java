package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.read.ClusterAccess;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the named snapshots of a guest. */
@Command(
        name = "snapshots",
        description = {"List the snapshots that people took of a guest."},
        footer = {"  ./holdfast guest snapshots shop"})
final class GuestSnapshotList extends Verb implements RunsOnNode {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Override
    public Integer call() {
        Listing<NamedSnapshot> listing = new Listing<NamedSnapshot>(each -> Fields.of("name", each.name())
                        .and("at", each.at().toString())
                        .and("who", each.who())
                        .and("taken", each.isTaken())
                        .and("nodes", each.nodes()))
                .column("SNAPSHOT", NamedSnapshot::name)
                .column("AT", each -> each.at().truncatedTo(ChronoUnit.SECONDS).toString())
                .column("BY", NamedSnapshot::who)
                .column("ON", each -> each.isTaken() ? String.join(", ", each.nodes()) : "being taken");
        try (ClusterAccess access = access()) {
            screen().list(listing, KnownGuest.named(access, guest).snapshots());
            return ExitCode.OK;
        }
    }
}
