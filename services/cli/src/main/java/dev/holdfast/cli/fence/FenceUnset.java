package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.fence.FencingChange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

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
public final class FenceUnset extends Verb {

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        return ask(change, context -> new FencingChange(context).unset());
    }
}
