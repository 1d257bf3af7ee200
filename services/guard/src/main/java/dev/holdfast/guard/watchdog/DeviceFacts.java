package dev.holdfast.guard.watchdog;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What /sys and /proc tell about a watchdog device (Documentation/ABI/testing/sysfs-class-watchdog of Linux). Nothing here opens
 * it: opening starts its timer, and with nowayout that alone resets the machine.
 */
public final class DeviceFacts {

    /** The older name of the first device. */
    private static final Path LEGACY = Path.of("/dev/watchdog");

    private static final Path FIRST = Path.of("/dev/watchdog0");

    /** This driver stands outside the watchdog class, so nothing tells whether its timer runs or can be stopped. */
    private static final String IPMI = "sys/module/ipmi_watchdog";

    private final Path device;
    private final Path root;

    public DeviceFacts(Path device) {
        this(device, Path.of("/"));
    }

    /** @param root the folder that holds dev, proc and sys */
    DeviceFacts(Path device, Path root) {
        this.device = device;
        this.root = root;
    }

    Path device() {
        return device;
    }

    /**
     * Checks all that can be known before it is opened.
     *
     * @throws IOException with the reason and the remedy
     */
    public void requireUsable() throws IOException {
        requireStoppable();
        Optional<String> holder = holder();
        if (holder.isPresent()) {
            throw heldBy(holder.get());
        }
    }

    void requireStoppable() throws IOException {
        if (Files.exists(root.resolve(IPMI)) && (device.equals(LEGACY) || !Files.exists(file()))) {
            throw new IOException(
                    device + (device.equals(LEGACY) ? " may be the BMC's watchdog" : " does not exist")
                            + ". The driver ipmi_watchdog cannot be used: it makes no device with a number. Unload it, load the driver of"
                            + " the board's watchdog, such as iTCO_wdt, sp5100_tco or wdat_wdt, and name a device of /sys/class/watchdog");
        }
        if (device.equals(LEGACY)) {
            throw new IOException(
                    device + " does not say which device it is. Name one with its number, such as " + FIRST);
        }
        if (!Files.exists(file())) {
            throw new IOException(device
                    + " does not exist. Load the driver of the board's watchdog, such as iTCO_wdt or sp5100_tco");
        }
        if (!Files.exists(attribute("nowayout"))) {
            throw new IOException(device
                    + " is not a watchdog device that /sys/class/watchdog describes. Name one that is listed there");
        }
        if (!Files.isWritable(file())) {
            throw new IOException("this user may not write to " + device + ". Run the node as root");
        }
        if (!read("nowayout").equals("0")) {
            throw new IOException(device + " cannot be stopped, so each stop of the node would reset the host. "
                    + "Load the driver with nowayout=0");
        }
    }

    /** What its driver calls it. */
    String name() throws IOException {
        String identity = read("identity");
        return identity.isEmpty() ? device.toString() : identity;
    }

    /** Whether its timer was started and not stopped since. */
    boolean isRunning() throws IOException {
        return read("state").equals("active");
    }

    /** For a device that the kernel calls busy. */
    IOException busy() {
        return heldBy(holder().orElse("another process"));
    }

    private IOException heldBy(String holder) {
        return new IOException(
                device + " is held by " + holder + ". Only one process can use a device. Load the driver of another "
                        + "one and name that, or free this one");
    }

    private Optional<String> holder() {
        try {
            Path real = Path.of("/").resolve(root.toRealPath().relativize(file().toRealPath()));
            List<Path> names = real.equals(FIRST) ? List.of(real, LEGACY) : List.of(real);
            for (String process : list(root.resolve("proc"))) {
                if (process.chars().allMatch(Character::isDigit) && holds(process, names)) {
                    return Optional.of(describe(process));
                }
            }
            return Optional.empty();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    private boolean holds(String process, List<Path> names) {
        Path descriptors = root.resolve("proc/" + process + "/fd");
        for (String descriptor : list(descriptors)) {
            try {
                if (names.contains(Files.readSymbolicLink(descriptors.resolve(descriptor)))) {
                    return true;
                }
            } catch (IOException closedMeanwhile) {
                // So it holds nothing by that one.
            }
        }
        return false;
    }

    private String describe(String process) throws IOException {
        String program =
                Files.readString(root.resolve("proc/" + process + "/comm")).strip();
        return switch (program) {
            case "watchdog-mux" -> "watchdog-mux (Proxmox HA)";
            case "systemd" -> "systemd (RuntimeWatchdogSec)";
            default -> program + " (process " + process + ")";
        };
    }

    private static String[] list(Path folder) {
        String[] names = new File(folder.toString()).list();
        return names == null ? new String[0] : names;
    }

    private Path file() {
        return root.resolve(device.getRoot().relativize(device));
    }

    private Path attribute(String name) throws IOException {
        return root.resolve("sys/class/watchdog")
                .resolve(file().toRealPath().getFileName().toString())
                .resolve(name);
    }

    private String read(String name) throws IOException {
        return Files.readString(attribute(name)).strip();
    }
}
