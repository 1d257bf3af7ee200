package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Presses the power button of a machine. */
@Command(
        name = "power-button",
        description = {
            "Press the power button of a virtual machine once.",
            "Its system decides what happens. Unlike 'guest stop', this never cuts its power."
        },
        footer = {"  ./holdfast guest power-button shop"})
final class GuestPowerButton extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Override
    public Integer call() {
        return ask(
                change,
                context -> context.operator()
                        .ask(new OperatorCommand.RequestAction(guest, GuestAction.POWER_BUTTON, null)));
    }
}
