package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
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
        footerHeading = "%nExamples:%n",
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
                SerialLine.join(sockets.serial(), System.in, System.out);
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
        Runner runner;
        try (ClusterAccess access = access()) {
            runner = runner(KnownGuest.named(access, guest));
        }
        return switch (config().reach()) {
            case Net net -> MachineSockets.of(new ClusterFolder(data()).node(runner.node()).run(), guest);
            case Addresses addresses -> RunningMachine.find(guest).orElseThrow(() -> Failure.badInput(
                    guest + " runs on node " + runner.node() + ": run this command there (" + addresses.byNode().get(runner.node())
                            + ")"));
        };
    }

    private Runner runner(GuestState known) {
        if (known.spec().machine() == null) {
            throw Failure.badInput(guest + " is not a virtual machine. Its output is in logs/guest-" + guest
                    + ".log in the folder of its node");
        }
        return switch (known.phase()) {
            case GuestPhase.Starting starting -> starting.runner();
            case GuestPhase.Running running -> running.runner();
            case GuestPhase.Stopping stopping -> stopping.runner();
            case GuestPhase.Idle _, GuestPhase.Promoting _, GuestPhase.Promoted _, GuestPhase.Handing _, GuestPhase.Errored _ ->
                throw Failure.badInput(guest + " is not running. For the reason, run 'holdfast why " + guest + "'");
        };
    }
}
