package dev.holdfast.operations.imports;

import dev.holdfast.operations.imports.format.DiskImage;
import dev.holdfast.operations.imports.format.ProxmoxFile;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether something still writes to what is to be imported, where this host can tell. QEMU's own lock is seen by {@link QemuImg}. */
final class RunningSource {

    private static final Pattern FIRST_NUMBER = Pattern.compile("\\A\\s*(\\d{1,9})");

    private RunningSource() {}

    /** @throws Failure if the machine of Proxmox with that number runs here */
    static void refuseProxmox(Path file) {
        refuseOtherNode(file.toAbsolutePath().normalize());
        ProxmoxFile.vmid(file)
                .filter(vmid -> lives(Path.of("/run/qemu-server", vmid + ".pid")).isPresent())
                .ifPresent(vmid -> {
                    throw Failure.failed("machine " + vmid + " is running: shut it down first, with 'qm shutdown " + vmid + "'");
                });
    }

    /** Every node of Proxmox sees all configurations, as nodes/NODE/qemu-server/VMID.conf; "local" links to its own folder. */
    private static void refuseOtherNode(Path file) {
        Matcher place = Pattern.compile("(.*)/nodes/([^/]+)/qemu-server/[^/]+").matcher(file.toString());
        if (place.matches() && linked(Path.of(place.group(1), "local")).filter(own -> !own.endsWith(place.group(2))).isPresent()) {
            throw Failure.badInput("%s belongs to Proxmox's node %s, where it may be running. Shut it down and migrate it here, or import it there"
                    .formatted(file, place.group(2)));
        }
    }

    /** @throws Failure if a process has the file open for writing. Proxmox's QEMU takes no lock that would say so. */
    static void refuseOpen(Path file) {
        try {
            Path real = file.toRealPath();
            ProcessHandle.allProcesses().map(ProcessHandle::pid).filter(pid -> writes(pid, real)).findFirst().ifPresent(pid -> {
                throw Failure.failed("%s: a running machine writes to it (process %d, %s): shut the machine down first"
                        .formatted(file, pid, programOf(pid)));
            });
        } catch (IOException unreadable) {
            throw Failure.badInput(file + ": cannot be read: " + Reason.of(unreadable));
        }
    }

    /** The mode of a link in /proc/PID/fd says how its file is open (proc(5)). */
    private static boolean writes(long pid, Path file) {
        try (Stream<Path> open = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            for (Path link : open.filter(each -> linked(each).equals(Optional.of(file))).toList()) {
                if (Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS).contains(PosixFilePermission.OWNER_WRITE)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException othersOrGone) {
            return false;
        }
    }

    private static Optional<Path> linked(Path link) {
        try {
            return Optional.of(Files.readSymbolicLink(link));
        } catch (IOException othersOrGone) {
            return Optional.empty();
        }
    }

    /** @throws Failure if the machine of libvirt with that name runs here */
    static void refuseLibvirt(String name) {
        if (!name.contains("/") && lives(Path.of("/run/libvirt/qemu", name + ".pid")).isPresent()) {
            throw Failure.failed("machine " + name + " is running: shut it down first, with 'virsh shutdown " + name + "'");
        }
        if (!name.contains("/") && Files.exists(Path.of("/var/lib/libvirt/qemu/save", name + ".save"))) {
            throw Failure.failed("machine " + name + " is hibernated, and its saved memory would be lost. Resume it and shut it down first");
        }
    }

    /** @throws Failure if VMware on this host has the disk open */
    static void refuseVmware(DiskImage image) {
        Path lock = Path.of(image.file() + ".lck");
        if (Files.exists(lock)) {
            throw Failure.failed(image.file() + ": VMware has locked it with " + lock + ". Shut the machine down first. "
                    + "If it is down, delete that folder");
        }
    }

    /** @throws Failure if a program works in the folder, as servers of databases do */
    static void refuseFolder(Path folder, String stop) {
        Optional<Long> server = lives(folder.resolve("postmaster.pid"))
                .filter(pid -> programOf(pid).startsWith("post"))
                .or(() -> workingIn(folder));
        server.ifPresent(pid -> {
            throw Failure.failed("%s is in use by process %d (%s): stop it first, with '%s'"
                    .formatted(folder, pid, programOf(pid), stop));
        });
    }

    /** The process that a file names in its first line, if there is such a process. */
    private static Optional<Long> lives(Path pidFile) {
        try {
            Matcher pid = FIRST_NUMBER.matcher(Files.readString(pidFile));
            return pid.find() && Files.exists(Path.of("/proc", pid.group(1)))
                    ? Optional.of(Long.parseLong(pid.group(1)))
                    : Optional.empty();
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private static Optional<Long> workingIn(Path folder) {
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            Path real = folder.toRealPath();
            return processes.filter(process -> process.getFileName().toString().matches("\\d+"))
                    .filter(process -> linked(process.resolve("cwd")).filter(place -> place.startsWith(real)).isPresent())
                    .map(process -> Long.parseLong(process.getFileName().toString()))
                    .filter(pid -> programOf(pid).matches("postgres|postmaster|mariadbd|mysqld"))
                    .findFirst();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static String programOf(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "comm")).strip();
        } catch (IOException gone) {
            return "";
        }
    }
}
