package dev.holdfast.cli.trouble;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.trouble.Claims;
import picocli.CommandLine.Parameters;

/** A command about the claim of one subject. */
abstract class TroubleChange extends ChangingVerb {

    @Parameters(
            paramLabel = "SUBJECT",
            description = "A node, a guest, or 'cluster'. Write node/NAME or guest/NAME if both have that name.")
    private String subject;

    abstract OperatorCommand.Request requestFor(Subject about);

    @Override
    public final Integer call() {
        return ask(change, context -> Claims.ask(context.operator(), subject, this::requestFor));
    }
}
