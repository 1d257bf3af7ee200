package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.terminal.RunningMachine;
import dev.holdfast.operations.terminal.ScreenRelay;
import dev.holdfast.operations.terminal.SerialLine;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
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
final class GuestConsole extends Verb {

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(names = "--vnc", description = "Open the screen to VNC viewers instead, on this host's loopback address and without a "
            + "password.")
    private boolean vnc;

    @Override
    public Integer call() {
        MachineSockets sockets = sockets();
        try {
            if (vnc) {
                showScreen(sockets);
            } else {
                screen().progress("Serial console of " + guest + ". Press Enter if nothing shows; ctrl-] ends it.");
                try (Terminal terminal = Terminal.raw()) {
                    SerialLine.join(sockets.serial(), System.in, System.out, terminal.isOne());
                }
                screen().progress("");
            }
            return ExitCode.OK;
        } catch (IOException notThere) {
            throw Failure.failed(guest + " cannot be reached at " + sockets.folder() + ": " + notThere.getMessage()
                    + ". Run this command as the user that runs the node", notThere);
        }
    }

    private void showScreen(MachineSockets sockets) throws IOException {
        try (ScreenRelay relay = new ScreenRelay(sockets.screen())) {
            screen().line("vncviewer 127.0.0.1::" + relay.port());
            screen().progress("From another computer, first run: ssh -L " + relay.port() + ":127.0.0.1:" + relay.port()
                    + " THIS-HOST. ctrl-c ends it.");
            relay.serve();
        }
    }

    private MachineSockets sockets() {
        try (ClusterAccess access = access()) {
            return RunningMachine.of(KnownGuest.named(access, guest), config(), clusterFolder());
        }
    }
}
