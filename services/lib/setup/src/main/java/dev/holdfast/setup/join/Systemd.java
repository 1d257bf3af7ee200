package dev.holdfast.setup.join;

import dev.holdfast.setup.local.ForegroundNode;
import dev.holdfast.operations.local.UnitFolder;

import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The unit holdfast@NODE on this machine. */
public final class Systemd {

    private Systemd() {}

    /** @throws Failure unless this process may start the package's unit */
    public static void requireUnit() {
        if (NativeCalls.effectiveUser() != 0) {
            throw Failure.failed("only root can set up a node. Run the command with sudo");
        }
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            throw Failure.failed("systemd does not run on this host. Without it, use './holdfast init --secure' and './holdfast node run'");
        }
        if (!Command.of("systemctl", "cat", "holdfast@.service").withErrors().attempt().succeeded()) {
            throw Failure.failed("the unit holdfast@.service is missing. Install Holdfast's Debian package with apt");
        }
    }

    /** Stops the node's supervisor first: 'systemctl stop' alone would have the guests moved. */
    public static void stop(String node) {
        ForegroundNode.open(UnitFolder.FOLDER.node(node), List.of()).stop(LocalMachine.LONGEST_STOP);
        control(node, "stop");
    }

    /** Starts the node now and at each boot, and does not wait for it. */
    public static void enable(String node) {
        control(node, "enable", "--now", "--no-block");
    }

    static void control(String node, String... verb) {
        List<String> command = new ArrayList<>(List.of("systemctl"));
        command.addAll(List.of(verb));
        command.add("holdfast@" + node);
        Command.Result run = Command.of(command).withErrors().attempt();
        if (!run.succeeded()) {
            throw Failure.failed("'" + String.join(" ", command) + "' failed: " + run.output().strip() + ". See: journalctl -u holdfast@" + node);
        }
    }
}
