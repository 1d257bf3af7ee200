package dev.holdfast.setup.join;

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
