package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.network.BridgedTaps;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;

/** What a node must have before a virtual machine can be started on it. Each refusal says what to do. */
public final class Prerequisites {

    private Prerequisites() {}

    /** Refuses what is certain to fail, apart from memory. Changes nothing, and needs no volume. */
    public static void check(GuestSpec spec, MachineSockets sockets, Lookups lookups) throws IOException {
        MachineSpec machine = spec.machine();
        QemuProgram.require().type(machine.type(), lookups);
        List<String> runAs = runAs(MachineProgram.account(spec, lookups));
        if (machine.accelerator() == MachineSpec.Accelerator.KVM) {
            HardwareVirtualization.check(runAs, lookups);
        }
        bridges(machine, runAs);
        if (!sockets.fit()) {
            throw new Lack("has a folder whose path is too long for sockets",
                    "the path of the node's folder is too long for sockets (107 bytes at most): "
                            + sockets.serial() + "; move the node to a shorter path");
        }
        if (machine.firmware() == MachineSpec.Firmware.UEFI) {
            UefiFiles.requireInstalled(machine);
        }
        if (machine.tpm()) {
            Tpm.require(sockets);
        }
        if (spec.replication().isSynchronous()) {
            mirrors(lookups);
        }
        Discs.requireBootDisc(machine);
    }

    /** Refuses a QEMU that could not mirror a disk. */
    public static void mirrors(Lookups lookups) throws IOException {
        QemuProgram.require().requireMirrors(lookups);
    }

    /** Options of setpriv(1) for the account that the machine runs as; empty for this process's own. */
    static List<String> runAs(Account account) {
        return account == null || NativeCalls.effectiveUser() != 0 ? List.of() : account.options();
    }

    static void bridges(MachineSpec machine, List<String> runAs) throws IOException {
        for (MachineNetwork card : machine.network()) {
            if (card.bridge() != null && !Files.isDirectory(Path.of("/sys/class/net", card.bridge(), "bridge"))) {
                throw new Lack("has no bridge " + card.bridge(),
                        "bridge: this node has no bridge '%s': create it ('ip link add %<s type bridge', and permanently in "
                                .formatted(card.bridge()) + "your network's configuration), or leave this node out with 'nodes'");
            }
            if (card.vlan() != null && !BridgedTaps.filtersVlans(card.bridge())) {
                throw new Lack("has a bridge " + card.bridge() + " that does not filter VLANs",
                        "vlan: bridge '%s' does not filter VLANs, so it would not keep VLAN %d apart: set 'bridge-vlan-aware yes' "
                                .formatted(card.bridge(), card.vlan()) + "in its configuration, or use a bridge of that VLAN alone");
            }
            if (card.bridge() != null && !runAs.isEmpty() && !isForEverybody(Path.of("/dev/net/tun"))) {
                throw new Lack("does not let the machine open /dev/net/tun",
                        "bridge: the account that the machine runs as cannot open /dev/net/tun: chmod 666 /dev/net/tun "
                                + "(udev does that where it runs)");
            }
        }
    }

    private static boolean isForEverybody(Path device) throws IOException {
        return Files.exists(device) && Files.getPosixFilePermissions(device)
                .containsAll(List.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE));
    }

    /** Refuses a machine for which too little is left. */
    public static void memory(long wanted, long available) throws Lack {
        if (wanted + MachineHost.QEMU_BYTES > available) {
            throw new Lack("has too little memory left",
                    "memory: the machine needs %s and QEMU some %s more, and this node has %s left: stop another guest, or give it less"
                            .formatted(ByteSizeText.of(wanted), ByteSizeText.of(MachineHost.QEMU_BYTES),
                                    ByteSizeText.of(available >> 20 << 20)));
        }
    }
}
