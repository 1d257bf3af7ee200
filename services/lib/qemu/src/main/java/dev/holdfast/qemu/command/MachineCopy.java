package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A virtual machine on restored disks. To be used inside the sandbox of a proof: it follows the paths that it is given. */
public final class MachineCopy {

    private MachineCopy() {}

    /** The interface that the sandbox must have for a card on a bridge. */
    public static String tap(int card) {
        return "tap" + card;
    }

    /** @throws IOException if a disk is missing or is no raw image */
    public static void checkDisks(MachineSpec machine, Path volume) throws IOException {
        new Disks(volume).checkRestored(machine);
    }

    /**
     * QEMU and its arguments, as the guest itself would be started.
     *
     * @throws IOException if this node lacks something; says what to do
     */
    public static List<String> command(GuestSpec spec, Path volume, String address, MachineSockets sockets)
            throws IOException {
        MachineSpec machine = spec.machine();
        QemuProgram qemu = QemuProgram.require();
        if (machine.accelerator() == MachineSpec.Accelerator.KVM) {
            HardwareVirtualization.check(List.of(), Lookups.fresh());
        }
        UefiFiles firmware = UefiFiles.of(machine, volume);
        Map<Integer, String> taps = new TreeMap<>();
        for (int card = 0; card < machine.network().size(); card++) {
            if (machine.network().get(card).bridge() != null) {
                taps.put(card, tap(card));
            }
        }
        Files.createDirectories(sockets.folder());
        String type = qemu.type(machine.type(), Lookups.fresh());
        QemuCommand.Here here = new QemuCommand.Here(qemu.path(), type, volume, address, sockets, firmware, taps);
        QemuCommand command =
                new QemuCommand(spec.storageName(), machine, here, Discs.missing(machine, volume, List.of()), null);
        return Tpm.around(command.arguments(), machine, volume, sockets);
    }
}
