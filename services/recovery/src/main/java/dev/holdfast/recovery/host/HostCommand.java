package dev.holdfast.recovery.host;

import dev.holdfast.host.process.Priority;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a line of host.yaml. Nothing here ever ends it: half an update is worse than a late one. */
record HostCommand(String line, Path output) {

    private static final Logger LOG = LoggerFactory.getLogger(HostCommand.class);

    /** Starts a line that ends the host. The result is why it failed, or null. */
    CompletableFuture<String> endHost(boolean byUps) throws IOException {
        ProcessBuilder command = new ProcessBuilder("/bin/sh", "-c", script());
        if (byUps) {
            command.environment().put("HOLDFAST_BY_UPS", "1");
        }
        return start(command);
    }

    /** An update may restart the node's unit, which kills all its descendants. So it runs as a service of its own. */
    CompletableFuture<String> update() throws IOException {
        Files.writeString(output, "");
        if (!Files.readString(Path.of("/proc/self/cgroup")).contains("/holdfast@")) {
            return start(new ProcessBuilder("/bin/sh", "-c", script()));
        }
        // Only --wait outlasts an update of systemd, but it needs D-Bus. A single $ is expanded by systemd.
        String waiting = Files.exists(Path.of("/run/dbus/system_bus_socket")) ? "--wait" : "--service-type=oneshot";
        return start(new ProcessBuilder(
                "systemd-run",
                waiting,
                "--collect",
                "--quiet",
                "--property=StandardOutput=append:" + output.toAbsolutePath(),
                "/bin/sh",
                "-c",
                script().replace("$", "$$")));
    }

    private String script() {
        return "umask 022; " + line;
    }

    private CompletableFuture<String> start(ProcessBuilder command) throws IOException {
        LOG.info("This host runs: {}", line);
        command.redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        return Priority.start(command)
                .onExit()
                .thenApply(ended -> ended.exitValue() == 0
                        ? null
                        : "'" + line + "' ended with " + ended.exitValue() + "; see its logs/host.log");
    }
}
