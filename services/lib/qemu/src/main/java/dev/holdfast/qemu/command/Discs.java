package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineDisk.Kind;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The discs in a machine's drives. One that cannot be read leaves its drive empty, unless the machine has nothing else
 * to boot from.
 */
final class Discs {

    /** A disc may lie on a file server that was lost with the machine's last node. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(10);

    private Discs() {}

    /** Refuses a machine without a disk, of whose discs this node has none. */
    static void requireBootDisc(MachineSpec machine) throws Lack {
        boolean hasNothing = machine.disks().stream()
                .allMatch(disk -> disk.file().startsWith("/") && !Files.exists(Path.of(disk.file())));
        if (hasNothing && !machine.disks().isEmpty()) {
            throw lack(machine.disks().getFirst().file());
        }
    }

    /**
     * The files of the discs that the machine cannot read. To be asked before its empty disks are made.
     *
     * @param runAs options of setpriv(1) for the account that the machine runs as; empty for this process's own
     * @throws Lack if it could not boot without them
     */
    static Set<String> missing(MachineSpec machine, Path volume, List<String> runAs) throws IOException {
        Set<String> missing = new TreeSet<>();
        boolean mayBoot = false;
        for (MachineDisk disk : machine.disks()) {
            boolean isThere = disk.file().startsWith("/")
                    ? isReadable(disk.file(), runAs)
                    : Files.exists(volume.resolve(disk.file()));
            mayBoot |= isThere;
            if (!isThere && disk.kind() == Kind.CDROM) {
                missing.add(disk.file());
            }
        }
        if (!mayBoot && !missing.isEmpty()) {
            throw lack(volume.resolve(missing.iterator().next()).toString());
        }
        return missing;
    }

    private static Lack lack(String file) {
        return new Lack(
                "has no disc " + file,
                "disks: there is no " + file + " that the machine can read, and it has nothing else to boot from: "
                        + "copy the image to this node, or take the disc out of the specification");
    }

    private static boolean isReadable(String file, List<String> runAs) throws IOException {
        List<String> command = new ArrayList<>(runAs.isEmpty() ? List.of() : List.of("setpriv"));
        command.addAll(runAs);
        command.addAll(List.of("/bin/sh", "-c", "[ -r \"$0\" ] && [ ! -d \"$0\" ]", file));
        return Command.of(command).within(ANSWERS_WITHIN).run().succeeded();
    }
}
