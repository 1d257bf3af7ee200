package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The devices of a running machine, as QEMU's arguments without what differs between nodes. A live migration needs the same hash
 * of them on both sides, so whatever is changed while the machine runs is noted here.
 */
public record Likeness(MachineSockets sockets) {

    private static final String BETWEEN = "\0";

    void write(List<String> devices) throws IOException {
        Files.writeString(sockets.devices(), String.join(BETWEEN, devices));
        Files.writeString(sockets.likeness(), hash(devices));
    }

    static String hash(List<String> devices) {
        return QemuCommand.hash(String.join("\n", devices));
    }

    /** Whether a start with that specification would give the devices that the machine has now. */
    public boolean fits(GuestSpec spec, Path live, String generationId, Lookups lookups) throws IOException {
        MachineSpec machine = spec.machine();
        if (machine == null) {
            return false;
        }
        try {
            List<String> devices = QemuCommand.devices(
                    spec.storageName(),
                    machine,
                    QemuProgram.require().type(machine.type(), lookups),
                    Discs.missing(machine, live, Prerequisites.runAs(MachineProgram.account(spec, lookups))),
                    BridgeMtus.of(machine),
                    generationId);
            return hash(devices).equals(Files.readString(sockets.likeness()));
        } catch (Lack | InvalidGuestSpec | NoSuchFileException cannotStartSo) {
            return false;
        }
    }

    /** The drive has that disc now, or none. */
    void changeDisc(MachineSpec machine, int index, MachineDisk disc) throws IOException {
        String drive = options(machine).drive(index, disc);
        String prefix = "if=none,id=" + RunningDrives.device(index) + ",";
        change(devices -> devices.replaceAll(argument -> argument.startsWith(prefix) ? drive : argument));
    }

    /** The disk stands behind all others. */
    void addDisk(MachineSpec machine, int index, MachineDisk disk) throws IOException {
        String last = ",drive=%s,bootindex=%d".formatted(RunningDrives.device(index - 1), index);
        change(devices -> IntStream.range(0, devices.size())
                .filter(at -> devices.get(at).contains(last))
                .findFirst()
                .ifPresent(at -> devices.addAll(at + 1, options(machine).scsiDisk(index, disk))));
    }

    private static DiskOptions options(MachineSpec machine) {
        return new DiskOptions(machine, "", QemuCommand.ANY_VOLUME, Set.of(MachineDisk.NO_DISC));
    }

    /** A machine that 0.3 started has only the hash. That stays, and no longer fits. */
    private void change(Consumer<List<String>> change) throws IOException {
        if (Files.notExists(sockets.devices())) {
            return;
        }
        List<String> devices =
                new ArrayList<>(List.of(Files.readString(sockets.devices()).split(BETWEEN)));
        if (hash(devices).equals(Files.readString(sockets.likeness()))) {
            change.accept(devices);
            write(devices);
        }
    }
}
