package dev.holdfast.cli.trouble;

import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.message.OperatorCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** "I am on it". */
@Command(
        name = "claim",
        hidden = true,
        description = {
            "Tell the others that you work on a node, a guest or the cluster.",
            "A claim blocks no command. It ends when its subject has been well for the settling time of alerts "
                    + "(default: 10 minutes), or after 24 hours.",
        },
        footer = "  ./holdfast trouble claim a --why 'on my way to the rack'")
final class TroubleClaim extends TroubleChange {

    @Option(names = "--take-over", description = "Replace another person's claim.")
    private boolean takeOver;

    @Override
    OperatorCommand.Request requestFor(Subject about) {
        return new OperatorCommand.ClaimTrouble(about, takeOver);
    }
}
