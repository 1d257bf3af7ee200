package dev.holdfast.qemu.command;

import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Whether this node's processor executes machines at full speed. */
public final class HardwareVirtualization {

    private static final Path DEVICE = Path.of("/dev/kvm");
    private static final int OPENS_WITHIN_SECONDS = 3;

    /**
     * Intel's VT-x and AMD's SVM, as Linux names them in /proc/cpuinfo. Some clouds offer the device without either: QEMU starts,
     * and a machine never gets past its boot loader.
     */
    private static final Pattern EXTENSION = Pattern.compile("(?m)^flags\\s*:.*\\b(vmx|svm)\\b");

    private HardwareVirtualization() {}

    /** Opens nothing: that can hang where virtualization is nested badly. */
    public static boolean isThere() {
        try {
            return Files.exists(DEVICE) && isNamedIn(Files.readString(Path.of("/proc/cpuinfo")));
        } catch (IOException unreadable) {
            return false;
        }
    }

    static boolean isNamedIn(String cpuinfo) {
        return EXTENSION.matcher(cpuinfo).find();
    }

    /**
     * Refuses what is certain to fail.
     *
     * @param runAs options of setpriv(1) for the account that the machine runs as; empty for this process's own
     */
    static void check(List<String> runAs, Lookups lookups) throws IOException {
        lookups.get(List.of(DEVICE, runAs), List.of(DEVICE), Boolean.class, () -> {
            check(isThere(), runAs);
            return true;
        });
    }

    static void check(boolean isThere, List<String> runAs) throws IOException {
        if (!isThere) {
            throw new Lack("has no hardware virtualization",
                    "accelerator: this node has no hardware virtualization (/dev/kvm): switch on VT-x or AMD-V in its BIOS and "
                    + "load kvm_intel or kvm_amd, or give 'accelerator: emulated', which is ten times slower");
        }
        List<String> command = new ArrayList<>(runAs.isEmpty() ? List.of() : List.of("setpriv"));
        command.addAll(runAs);
        command.addAll(List.of("/bin/sh", "-c", "exec 3<>" + DEVICE));
        Command.Result opened = Command.of(command).within(Duration.ofSeconds(OPENS_WITHIN_SECONDS)).run();
        if (opened.timedOut()) {
            throw new IOException("accelerator: /dev/kvm does not open within %d s: reload kvm_intel or kvm_amd, or give 'accelerator: emulated'"
                    .formatted(OPENS_WITHIN_SECONDS));
        }
        if (!opened.succeeded()) {
            throw new Lack("does not let the machine open /dev/kvm",
                    "accelerator: /dev/kvm cannot be opened by the account that the machine runs as: add it to the group kvm");
        }
    }

    /** Whether a machine's user can open it: that user has only the group of KVM's device. Without it, QEMU carries the packets. */
    static boolean hasVhost() {
        try {
            PosixFileAttributes vhost = Files.readAttributes(Path.of("/dev/vhost-net"), PosixFileAttributes.class);
            return vhost.permissions().contains(PosixFilePermission.GROUP_WRITE)
                    && vhost.group().equals(Files.readAttributes(Path.of("/dev/kvm"), PosixFileAttributes.class).group());
        } catch (IOException missing) {
            return false;
        }
    }
}
