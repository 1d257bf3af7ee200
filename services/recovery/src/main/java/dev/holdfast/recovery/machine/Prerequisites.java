package dev.holdfast.recovery.machine;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;

/** What a node must have before a virtual machine can be started on it. Each refusal says what to do. */
final class Prerequisites {

    /** What QEMU itself was seen to take beside the machine's memory. */
    private static final long OWN_MEMORY = 128L << 20;

    private Prerequisites() {}

    /**
     * Refuses what is certain to fail.
     *
     * @param runAs options of setpriv(1) for the account that the machine runs as; empty for this process's own
     */
    static void check(MachineSpec machine, List<String> runAs) throws IOException {
        if (machine.accelerator() == MachineSpec.Accelerator.KVM) {
            HardwareVirtualization.check(runAs);
        }
        for (MachineNetwork card : machine.network()) {
            if (card.bridge() != null && !Files.isDirectory(Path.of("/sys/class/net", card.bridge(), "bridge"))) {
                throw new IOException("bridge: this node has no bridge '%s': create it ('ip link add %<s type bridge', and permanently in "
                        .formatted(card.bridge()) + "your network's configuration), or leave this node out with 'nodes'");
            }
            if (card.bridge() != null && !runAs.isEmpty() && !isForEverybody(Path.of("/dev/net/tun"))) {
                throw new IOException("bridge: the account that the machine runs as cannot open /dev/net/tun: chmod 666 /dev/net/tun "
                        + "(udev does that where it runs)");
            }
        }
        memory(machine.memoryBytes(), available());
    }

    private static boolean isForEverybody(Path device) throws IOException {
        return Files.exists(device) && Files.getPosixFilePermissions(device)
                .containsAll(List.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE));
    }

    static void memory(long wanted, long available) throws IOException {
        if (wanted + OWN_MEMORY > available) {
            throw new IOException("memory: the machine needs %s and QEMU some %s more, and this node has %s left: stop another guest, or give it less"
                    .formatted(ByteSizeText.of(wanted), ByteSizeText.of(OWN_MEMORY), ByteSizeText.of(available >> 20 << 20)));
        }
    }

    /** What can be had without swapping, proc(5). */
    private static long available() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/meminfo"))) {
            if (line.startsWith("MemAvailable:")) {
                return Long.parseLong(line.replaceAll("[^0-9]", "")) << 10;
            }
        }
        return Long.MAX_VALUE;
    }
}
