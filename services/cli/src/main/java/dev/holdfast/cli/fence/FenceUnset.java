package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.SettingsReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Turns power fencing off. */
@Command(
        name = "unset",
        description = {
            "Turn power fencing off.",
            "Nodes are then fenced by their silence only. No node is switched, and the secrets stay.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast fence unset --why 'the PDU is being replaced'",
        })
public final class FenceUnset extends FenceVerb {

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            ClusterSettings present = new SettingsReader(access).inForce();
            return Change.show(
                    screen(),
                    present.fencing() == null
                            ? new Operator.Answer(null, "cluster", true, "power fencing is off already")
                            : put(access, change, present.nextWithFencing(null, change.who(), change.why())));
        }
    }
}
