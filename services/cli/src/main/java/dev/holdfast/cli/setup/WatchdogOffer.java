package dev.holdfast.cli.setup;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.guard.watchdog.DeviceFacts;
import dev.holdfast.host.lookup.HardwareWatchdog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Asks a person at a terminal whether a new node is to use this host's watchdog device. It never opens the device. */
@NullMarked
final class WatchdogOffer {

    private WatchdogOffer() {}

    /** The device, if there is one and the person wants it. A script is not asked. */
    static Optional<Path> ask(Consumer<String> say) {
        Optional<HardwareWatchdog> found = HardwareWatchdog.find().filter(_ -> Terminal.isPresent());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Path device = found.get().device();
        try {
            new DeviceFacts(device).requireUsable();
        } catch (IOException unusable) {
            say.accept("note: the node will not use a watchdog device: " + unusable.getMessage());
            return Optional.empty();
        }
        String answer = Objects.requireNonNull(System.console())
                .readLine(
                        "This host has the watchdog device %s (%s). It resets the host if Linux hangs, or if a guest cannot be killed.%n"
                                + "Use it? [y/N] ",
                        device, found.get().identity());
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            return Optional.empty();
        }
        say.accept("The node will use " + device
                + ". Later, test it from another host with 'holdfast watchdog test'. That resets this host.");
        return Optional.of(device);
    }
}
