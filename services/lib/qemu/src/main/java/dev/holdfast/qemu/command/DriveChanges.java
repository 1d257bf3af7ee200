package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineDisk.Kind;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.file.Durable;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QuorumDrive;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Changes the discs of a running machine, and adds disks to it. It never takes a disk out. */
public record DriveChanges(MonitorDialog qemu, RunningDrives drives, Path volume) {

    /** Returns what was done, and what waits for the next start. */
    public String apply(List<MachineDisk> wanted) throws IOException {
        List<MachineDisk> started = drives.started().disks();
        List<String> said = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            MachineDisk disk = wanted.get(i);
            boolean hasDrive = i < started.size()
                    && started.get(i).kind() == Kind.CDROM
                    && started.get(i).bus() != Bus.VIRTIO;
            if (disk.kind() == Kind.CDROM && hasDrive) {
                changeDisc(RunningDrives.device(i), disk.file()).ifPresent(said::add);
                new Likeness(drives.sockets())
                        .changeDisc(drives.started(), i, started.get(i).with(MachineDisk::file, disk.file()));
            } else if (disk.kind() == Kind.CDROM && !started.contains(disk)) {
                said.add("its drive changes at the next start, as the machine has none on sata or scsi");
            } else if (disk.kind() == Kind.DISK
                    && !drives.disks()
                            .containsKey(Path.of(disk.file()).normalize().toString())) {
                said.add(add(disk));
            }
        }
        return said.isEmpty() ? "its drives are unchanged" : String.join("; ", said);
    }

    /** Deletes a file of the volume that is in no drive. */
    public String delete(String file) throws IOException {
        Path path = volume.resolve(file).normalize();
        boolean isInserted = qemu.ask("query-block", "{}").items().stream()
                .anyMatch(drive -> drive.textAt("/inserted/file").equals(Optional.of(path.toString())));
        if (isInserted || drives.disks().containsKey(Path.of(file).normalize().toString())) {
            throw new IOException(file + " is still in the running machine; stop and start it first");
        }
        if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                || !path.toRealPath().startsWith(volume.toRealPath())) {
            throw new IOException(file + " is not a file in its volume");
        }
        Files.delete(path);
        Durable.sync(path.getParent());
        return file + " is deleted";
    }

    private Optional<String> changeDisc(String device, String file) throws IOException {
        Optional<String> inserted = qemu.ask("query-block", "{}").items().stream()
                .filter(drive -> drive.text("device").orElse("").equals(device))
                .findFirst()
                .flatMap(drive -> drive.textAt("/inserted/file"));
        Optional<String> next =
                Optional.of(volume.resolve(file).toString()).filter(_ -> !file.equals(MachineDisk.NO_DISC));
        if (inserted.equals(next)) {
            return Optional.empty();
        }
        if (next.isEmpty()) {
            qemu.ask("eject", "{\"device\":\"%s\",\"force\":true}".formatted(device));
            return Optional.of("the disc is ejected");
        }
        qemu.ask(
                "blockdev-change-medium",
                "{\"device\":\"%s\",\"filename\":%s,\"format\":\"raw\",\"force\":true}"
                        .formatted(device, MonitorDialog.quoted(next.get())));
        return Optional.of(file + " is inserted");
    }

    /** The main bus of q35 takes no device while the machine runs; a SCSI controller does. */
    private String add(MachineDisk disk) throws IOException {
        if (Files.exists(drives.sockets().relay())) {
            return disk.file() + " is added at the next start, as the machine is mirrored or migrates";
        }
        if (disk.bus() != Bus.SCSI
                || drives.started().disks().stream().noneMatch(each -> each.bus() == Bus.SCSI)
                || !disk.file().matches("[\\w.+-]+")) {
            return disk.file()
                    + " is added at the next start; only a machine with a scsi drive takes a scsi disk while it runs";
        }
        MachineSpec alone = drives.started().with(MachineSpec::disks, List.of(disk));
        new Disks(volume).prepare(alone);
        Disks.give(volume.resolve(disk.file()), (Integer) Files.getAttribute(volume, "unix:uid"), (Integer)
                Files.getAttribute(volume, "unix:gid"));
        List<String> before = drives.added();
        int index = drives.started().disks().size() + before.size();
        String device = RunningDrives.device(index);
        // QMP has no command for a drive with a name, by which snapshots know it.
        human("drive_add 0 "
                + MonitorDialog.quoted(new DiskOptions(alone, "", volume, Set.of()).drive(index, disk)
                        + ",file.locking=on,node-name=" + QuorumDrive.nodeOf(device)));
        try {
            drives.noteAdded(
                    Stream.concat(before.stream(), Stream.of(disk.file())).toList());
            qemu.ask(
                    "device_add",
                    "{\"driver\":\"scsi-hd\",\"bus\":\"scsi.0\",\"drive\":\"%s\"%s%s}"
                            .formatted(
                                    device,
                                    disk.serial() == null ? "" : ",\"serial\":" + MonitorDialog.quoted(disk.serial()),
                                    disk.wwn() == null
                                            ? ""
                                            : ",\"wwn\":"
                                                    + new BigInteger(disk.wwn().substring(2), 16)));
        } catch (MonitorDialog.Refused refused) {
            drives.noteAdded(before);
            human("drive_del " + device);
            throw refused;
        }
        drives.noteOpened(volume, List.of(disk.file()));
        new Likeness(drives.sockets()).addDisk(drives.started(), index, disk);
        return disk.file() + " is added";
    }

    private void human(String command) throws IOException {
        String answer = qemu.ask("human-monitor-command", "{\"command-line\":" + MonitorDialog.quoted(command) + "}")
                .text("return")
                .orElse("")
                .strip();
        if (!answer.isEmpty() && !answer.equals("OK")) {
            throw new IOException("QEMU: " + answer);
        }
    }
}
