package dev.holdfast.operations.terminal;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a virtual machine of this host by its QEMU, wherever the folder of its node is. */
public final class RunningMachine {

    private static final String SERIAL = "unix:";

    private RunningMachine() {}

    /** Where it is spoken with; empty if it does not run here. */
    public static Optional<MachineSockets> find(String guest) {
        try (Stream<Path> all = Files.list(Path.of("/proc"))) {
            return all.filter(each -> Character.isDigit(each.getFileName().toString().charAt(0)))
                    .flatMap(each -> socketsOf(each, guest).stream())
                    .findFirst();
        } catch (IOException noProc) {
            return Optional.empty();
        }
    }

    private static Optional<MachineSockets> socketsOf(Path process, String guest) {
        try {
            List<String> words = List.of(Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1).split("\0"));
            int serial = words.indexOf("-serial");
            boolean isIt = serial > 0 && words.stream().anyMatch(word -> word.startsWith("guest=" + guest + ",process=vm-"));
            if (isIt) {
                String socket = words.get(serial + 1);
                return Optional.of(new MachineSockets(
                        Path.of(socket.substring(SERIAL.length(), socket.indexOf(",server")).replace(",,", ",")).getParent()));
            }
        } catch (IOException ended) {
            // Between the list and this.
        }
        return Optional.empty();
    }

    /** @throws Failure if the guest is no virtual machine, or does not run on this machine */
    public static MachineSockets of(GuestState guest, ClusterConfig config, ClusterFolder folder) {
        String node = runner(guest).node();
        return switch (config.reach()) {
            case Net net -> MachineSockets.of(folder.node(node).run(), guest.name());
            case Addresses addresses -> find(guest.name()).orElseThrow(() -> Failure.badInput(
                    guest.name() + " runs on node " + node + ": run this command there (" + addresses.byNode().get(node) + ")"));
        };
    }

    /** @throws Failure if it is no machine, or does not run */
    public static Runner runner(GuestState known) {
        String guest = known.name();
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
