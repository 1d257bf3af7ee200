package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.guest.GuestSnapshots;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says that a person works on a guest, or no longer does. */
@Command(
        name = "maintenance",
        description = {
            "Work on a guest without its probe restarting it.",
            "The probe only reports until the time is over. The loss of the guest's node is still failed over.",
        },
        footer = {
            "  ./holdfast guest maintenance on shop --for 2h --why 'system update'",
            "  ./holdfast guest maintenance off shop",
        })
final class GuestMaintenance extends ChangingVerb implements RunsOnNode {

    private static final Duration USUAL = Duration.ofHours(1);

    /** Whether maintenance begins or ends. */
    enum Switch {
        ON,
        OFF
    }

    @Parameters(index = "0", paramLabel = "on|off", description = "Whether maintenance begins or ends.")
    private Switch position;

    @Parameters(index = "1", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "When maintenance ends by itself, 7 days at most. Default: 1h")
    private Duration duration;

    @Option(
            names = "--snapshot",
            description =
                    "Take a snapshot first. If the guest does not answer in the end, the alert offers the rollback.")
    private boolean snapshot;

    @Override
    public Integer call() {
        if (position == Switch.OFF && duration != null) {
            throw Failure.badInput("--for goes with 'on'. To shorten a maintenance, run 'guest maintenance on " + guest
                    + " --for ...'");
        }
        if (snapshot) {
            if (position == Switch.OFF) {
                throw Failure.badInput("--snapshot goes with 'on'");
            }
            return ask(
                    change,
                    context -> new GuestSnapshots(context, guest)
                            .beforeMaintenance(Objects.requireNonNullElse(duration, USUAL)));
        }
        OperatorCommand.Request request = position == Switch.ON
                ? new OperatorCommand.BeginGuestMaintenance(guest, Objects.requireNonNullElse(duration, USUAL))
                : new OperatorCommand.EndGuestMaintenance(guest);
        return ask(change, context -> context.operator().ask(request));
    }
}
