package dev.holdfast.host.lookup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A watchdog device that would reset this host.
 *
 * @param identity as its driver names it
 */
public record HardwareWatchdog(Path device, String identity) {

    /** The identity in drivers/watchdog/softdog.c of Linux. */
    private static final String SOFTDOG = "Software Watchdog";

    /** Opens none: that would start it. */
    public static Optional<HardwareWatchdog> find() {
        return in(Path.of("/sys/class/watchdog"));
    }

    static Optional<HardwareWatchdog> in(Path folder) {
        try (Stream<Path> devices = Files.list(folder)) {
            for (Path device : devices.sorted().toList()) {
                String identity = Files.readString(device.resolve("identity")).strip();
                if (!identity.equals(SOFTDOG)) {
                    return Optional.of(new HardwareWatchdog(
                            Path.of("/dev").resolve(device.getFileName().toString()), identity));
                }
            }
            return Optional.empty();
        } catch (IOException none) {
            return Optional.empty();
        }
    }
}
