package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineDisk.Kind;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Changes the drives of a machine: in its specification, and at once if it runs. */
public record MachineDrives(OperationContext context, String guest) {

    /** @param file an absolute path on the nodes, a file in the volume, or {@link MachineDisk#NO_DISC} */
    public Operator.Answer insert(String file) {
        return change(
                disks -> {
                    MachineDisk drive = disks.stream()
                            .filter(disk -> disk.kind() == Kind.CDROM)
                            .findFirst()
                            .orElse(null);
                    if (drive != null) {
                        disks.set(disks.indexOf(drive), drive.with(MachineDisk::file, file));
                    } else if (!file.equals(MachineDisk.NO_DISC)) {
                        disks.add(MachineDisk.builder()
                                .set(MachineDisk::file, file)
                                .set(MachineDisk::kind, Kind.CDROM)
                                .set(MachineDisk::bus, Bus.SATA)
                                .build());
                    }
                },
                true);
    }

    /** Adds an empty disk. */
    public Operator.Answer addDisk(String file, long bytes) {
        if (KnownGuest.named(context.access(), guest).unusedDisks().containsKey(file)) {
            throw Failure.failed(
                    ("%1$s has an unused disk %2$s with data. Choose another name, take it back with './holdfast guest "
                                    + "attach-disk %1$s %2$s', or delete it with './holdfast guest delete-disk %1$s %2$s'")
                            .formatted(guest, file));
        }
        return add(file, bytes);
    }

    /** Without a size, so that no empty disk can take its place. */
    Operator.Answer attachDisk(String file) {
        return add(file, null);
    }

    /** On scsi if the machine has that, else as its first disk. */
    private Operator.Answer add(String file, Long bytes) {
        return change(
                disks -> disks.add(MachineDisk.builder()
                        .set(MachineDisk::file, file)
                        .set(MachineDisk::sizeBytes, bytes)
                        .set(
                                MachineDisk::bus,
                                disks.stream().anyMatch(disk -> disk.bus() == Bus.SCSI)
                                        ? Bus.SCSI
                                        : disks.getFirst().bus())
                        .build()),
                false);
    }

    /** @param undo whether the specification is changed back if the node refuses; never for a disk, which may be in use by then */
    private Operator.Answer change(Consumer<List<MachineDisk>> edit, boolean undo) {
        ClusterState state = new StateReader(context.access()).state();
        GuestState known = KnownGuest.named(state.guests(), guest);
        if (known.spec().machine() == null || known.removing()) {
            throw Failure.badInput(guest + (known.removing() ? " is being removed" : " is not a virtual machine"));
        }
        GuestSpec before = known.specInForce();
        GuestSpec changed;
        try {
            List<MachineDisk> disks = new ArrayList<>(before.machine().disks());
            edit.accept(disks);
            changed = before.with(GuestSpec::machine, before.machine().with(MachineSpec::disks, disks));
        } catch (InvalidGuestSpec invalid) {
            throw Failure.badInput(invalid.getMessage());
        }
        new SpecChange(context, known, changed).requireDisksFit();
        GuestSpec fixed = FixedHardware.of(context, changed, before, state);
        Operator.Answer declared = context.operator().change(before, fixed).orFailed();
        new SpecChange(context, known, fixed).undoIfDiskIsGone();
        Operator.Answer atNextStart = declared.withText("the drives of " + guest + " change at its next start");
        var request = new OperatorCommand.RequestAction(guest, GuestAction.DRIVES, null);
        if (known.runners().isEmpty() || !context.operator().canAsk(request)) {
            return atNextStart;
        }
        Operator.Answer answer = context.operator().ask(request);
        if (!answer.accepted() && !KnownGuest.named(context.access(), guest).isWanted()) {
            // Somebody has stopped it meanwhile.
            return atNextStart;
        }
        if (!answer.accepted() && undo) {
            context.operator().change(fixed, before);
        }
        return answer.accepted() || undo
                ? answer
                : answer.withText(answer.text() + ". The disk is added at the next start");
    }
}
