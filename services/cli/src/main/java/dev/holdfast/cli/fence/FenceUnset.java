package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.fence.FencingChange;
import picocli.CommandLine.Command;

/** Turns power fencing off. */
@Command(
        name = "unset",
        description = {
            "Turn power fencing off.",
            "Nodes are then fenced by their silence only. No node is switched, and the secrets stay.",
        },
        footer = {
            "  ./holdfast fence unset --why 'the PDU is being replaced'",
        })
public final class FenceUnset extends ChangingVerb {

    @Override
    public Integer call() {
        return ask(change, context -> new FencingChange(context).unset());
    }
}
