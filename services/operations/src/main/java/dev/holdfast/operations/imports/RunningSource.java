package dev.holdfast.operations.imports;

import dev.holdfast.operations.imports.format.DiskImage;
import dev.holdfast.operations.imports.format.ProxmoxFile;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        ProxmoxFile.vmid(file)
                .filter(vmid -> lives(Path.of("/run/qemu-server", vmid + ".pid")).isPresent())
                .ifPresent(vmid -> {
                    throw Failure.failed("machine " + vmid + " is running: shut it down first, with 'qm shutdown " + vmid + "'");
                });
    }

    /** @throws Failure if the machine of libvirt with that name runs here */
    static void refuseLibvirt(String name) {
        if (!name.contains("/") && lives(Path.of("/run/libvirt/qemu", name + ".pid")).isPresent()) {
            throw Failure.failed("machine " + name + " is running: shut it down first, with 'virsh shutdown " + name + "'");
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
                    .filter(process -> isIn(process, real))
                    .map(process -> Long.parseLong(process.getFileName().toString()))
                    .filter(pid -> programOf(pid).matches("postgres|postmaster|mariadbd|mysqld"))
                    .findFirst();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isIn(Path process, Path folder) {
        try {
            return Files.readSymbolicLink(process.resolve("cwd")).startsWith(folder);
        } catch (IOException othersOrGone) {
            return false;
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
