package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.Confirmation;
import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.cli.terminal.TransferProgress;
import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.core.decide.mirror.LiveMoves;
import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.guest.FollowedMove;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Moves a guest without loss. */
@Command(
        name = "switchover",
        description = "Move a running guest to another node without data loss.",
        footer = "  ./holdfast guest switchover shop-db --to b")
final class GuestSwitchover extends GuestChange {

    @Option(names = "--to", paramLabel = "NODE", description = "Target node. Default: the best node that has a replica")
    private String to;

    @Option(names = "--cold", description = "Shut a VM down and boot it there, instead of migrating it live.")
    private boolean cold;

    @Option(names = "--live", description = "Refuse to restart a VM that cannot migrate live.")
    private boolean live;

    @Option(names = "--yes", description = "At a terminal, do not ask before a VM is restarted.")
    private boolean yes;

    @Option(names = "--bandwidth", paramLabel = "SIZE", description = "Memory to send per second, for example 50MiB. Default: the node's limit")
    private String bandwidth;

    @Option(names = "--wait", description = "Show the progress until it has moved, and fail if it stays. Default at a terminal")
    private boolean waits;

    @Option(names = "--no-wait", description = "At a terminal, return as soon as the cluster has accepted the request.")
    private boolean returnsAtOnce;

    @Option(names = "--cancel", description = "Give up the live migration that is under way.")
    private boolean cancel;

    @Override
    protected void weigh(ClusterAccess access, String guest) {
        if (cold && live) {
            throw Failure.badInput("give either --cold or --live");
        }
        if (cancel) {
            return;
        }
        costs().warn(access, Plan.of(request(guest)));
        if (Terminal.isPresent() && !cold && !live && !yes) {
            allowNoSurprise(access, guest);
        }
    }

    /** A person agrees to a restart, or the machine stays if one turns out to be needed. */
    private void allowNoSurprise(ClusterAccess access, String guest) {
        if (!costs().found().restarts().isEmpty()) {
            Confirmation.require(guest + " shuts down, and boots on the other node.", "yes");
            return;
        }
        ClusterState state = new StateReader(access).stateOrEmpty();
        live = state.guests().containsKey(guest) && LiveMoves.isExpected(state, state.guests().get(guest), to);
    }

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        if (live && !operator.canAsk(request(guest))) {
            throw Failure.failed("--live needs the schemas of this release; run 'holdfast schemas register' first");
        }
        if (cancel || !(waits || isAtTerminal() && !returnsAtOnce)) {
            return operator.ask(cancel ? new OperatorCommand.CancelMove(guest) : request(guest));
        }
        try (TransferProgress progress = new TransferProgress(screen())) {
            return new FollowedMove(operator.access(), guest, progress).ask(operator, request(guest));
        }
    }

    private OperatorCommand.Switchover request(String guest) {
        return new OperatorCommand.Switchover(guest, to == null ? null : knownNode(to), cold, bytesPerSecond(), live);
    }

    private long bytesPerSecond() {
        return bandwidth == null ? 0 : ByteSizeText.parse(bandwidth.replaceFirst("/s$", "")).filter(bytes -> bytes >= 1 << 20)
                .orElseThrow(() -> Failure.badInput("--bandwidth '" + bandwidth + "' must be 1MiB or more, for example 50MiB"));
    }
}
