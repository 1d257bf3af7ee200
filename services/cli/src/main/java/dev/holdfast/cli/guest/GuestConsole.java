package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.terminal.RunningMachine;
import dev.holdfast.operations.terminal.ScreenRelay;
import dev.holdfast.operations.terminal.SerialLine;
import dev.holdfast.operations.terminal.Viewer;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings a person to a virtual machine that nobody reaches over the network. */
@Command(
        name = "console",
        description = "Open the serial console or the screen of a virtual machine.",
        footer = {
            "  ./holdfast guest console shop         serial console; ctrl-] closes it",
            "  ./holdfast guest console shop --vnc   screen, for a VNC viewer; ctrl-c closes it",
        })
final class GuestConsole extends ChangingVerb {

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(names = "--vnc", description = "Open the screen to VNC viewers instead, on this host's loopback address and without a "
            + "password.")
    private boolean vnc;

    @Override
    public Integer call() {
        return operate(change, context -> {
            RunningMachine.runner(KnownGuest.named(context.access(), guest));
            try {
                if (vnc) {
                    showScreen(context);
                } else {
                    showSerialLine(open(context));
                }
                return ExitCode.OK;
            } catch (IOException failed) {
                throw Failure.failed("the console of " + guest + " has failed: " + failed.getMessage(), failed);
            }
        });
    }

    private void showSerialLine(Duplex line) throws IOException {
        screen().progress("Serial console of " + guest + ". Press Enter if nothing shows; ctrl-] ends it.");
        try (Terminal terminal = Terminal.raw()) {
            SerialLine.join(line, System.in, System.out, terminal.isOne());
        }
        screen().progress("");
    }

    private void showScreen(OperationContext context) throws IOException {
        try (ScreenRelay relay = new ScreenRelay(() -> open(context))) {
            screen().line("vncviewer 127.0.0.1::" + relay.port());
            screen().progress("From another computer, first run: ssh -L " + relay.port() + ":127.0.0.1:" + relay.port()
                    + " THIS-HOST. ctrl-c ends it.");
            relay.serve();
        }
    }

    /** The node's own user can always open the machine's sockets, also while nothing is decided. */
    private synchronized Duplex open(OperationContext context) {
        try {
            return new Viewer(context.operator(), guest).open(vnc ? GuestAction.SCREEN : GuestAction.SERIAL);
        } catch (Failure refused) {
            try {
                MachineSockets sockets = RunningMachine.of(KnownGuest.named(context.access(), guest), config(), clusterFolder());
                return Duplex.ofUnixSocket(vnc ? sockets.screen() : sockets.serial());
            } catch (IOException | Failure notHere) {
                throw refused;
            }
        }
    }
}
