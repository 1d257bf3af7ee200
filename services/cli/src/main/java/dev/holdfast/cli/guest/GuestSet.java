package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.operations.guest.GuestDeclaration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Changes a guest's specification. */
@Command(
        name = "set",
        description = {
            "Change fields of a guest's specification.",
            "An empty value restores the default.",
        },
        footer = {
            "  ./holdfast guest set shop-db replication.interval=5s maxDataLoss=10s",
            "  ./holdfast guest set shop-db nodes.preferred=[a,b] environment.TZ=",
            "  ./holdfast guest set erp machine.disks.0.size=80GiB",
        })
final class GuestSet extends ChangingVerb implements RunsOnNode {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "KEY=VALUE",
            description = "Fields of the guest's file. Join nested names with a dot, for example probe.timeout=2s.")
    private List<String> assignments;

    @Override
    public Integer call() {
        return operate(change, context -> {
            GuestDeclaration.Result result = new GuestDeclaration(context).set(guest, assignments);
            return Change.show(screen(), result.answer(), result.atNextStart());
        });
    }
}
