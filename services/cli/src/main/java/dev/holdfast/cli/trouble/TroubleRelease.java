package dev.holdfast.cli.trouble;

import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.message.OperatorCommand;
import picocli.CommandLine.Command;

/** Ends one's own claim. */
@Command(
        name = "release",
        hidden = true,
        description = "End your claim of a node, a guest or the cluster.",
        footer = "  ./holdfast trouble release a")
final class TroubleRelease extends TroubleChange {

    @Override
    OperatorCommand.Request requestFor(Subject about) {
        return new OperatorCommand.ReleaseTrouble(about);
    }
}
