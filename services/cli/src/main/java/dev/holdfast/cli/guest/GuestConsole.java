package dev.holdfast.cli.guest;

import dev.holdfast.cli.console.RunningMachine;
import dev.holdfast.cli.console.ScreenRelay;
import dev.holdfast.cli.console.SerialLine;
import dev.holdfast.cli.verb.KnownGuest;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.guard.qemu.MachineSockets;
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
        description = "Open the serial line or the screen of a virtual machine.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast guest console shop          its serial line, here; ctrl-] ends it",
            "  ./holdfast guest console shop --vnc    its screen, for a VNC viewer; ctrl-c ends it",
        })
final class GuestConsole extends Verb {

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(names = "--vnc", description = "The screen instead: open it to VNC viewers of this host, on its loopback, without a password.")
    private boolean vnc;

    @Override
    public Integer call() {
        MachineSockets sockets = sockets();
        try {
            if (vnc) {
                showScreen(sockets);
            } else {
                screen().progress("Serial line of " + guest + ". Press Enter if nothing shows; ctrl-] ends it.");
                SerialLine.join(sockets.serial(), System.in, System.out);
                screen().progress("");
            }
            return ExitCode.OK;
        } catch (IOException notThere) {
            throw Failure.failed(guest + " cannot be reached at " + sockets.folder() + ": " + notThere.getMessage()
                    + "; run this as the user that runs the node", notThere);
        }
    }

    private void showScreen(MachineSockets sockets) throws IOException {
        try (ScreenRelay relay = new ScreenRelay(sockets.screen())) {
            screen().line("vncviewer 127.0.0.1::" + relay.port());
            screen().progress("From another computer, first: ssh -L " + relay.port() + ":127.0.0.1:" + relay.port()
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
            throw Failure.badInput(guest + " is no virtual machine: what its program says is in logs/guest-" + guest
                    + ".log in the folder of its node");
        }
        return switch (known.phase()) {
            case GuestPhase.Starting starting -> starting.runner();
            case GuestPhase.Running running -> running.runner();
            case GuestPhase.Stopping stopping -> stopping.runner();
            case GuestPhase.Idle _, GuestPhase.Promoting _, GuestPhase.Promoted _, GuestPhase.Handing _, GuestPhase.Errored _ ->
                throw Failure.badInput(guest + " does not run now; 'holdfast why " + guest + "' says why");
        };
    }
}
