package dev.holdfast.recovery.machine;

import dev.holdfast.qemu.monitor.QemuMessage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The recent errors that QEMU has passed on to a machine. A lack of room is not among them: see {@link FullDisk}. */
final class DiskErrors {

    private static final Duration RECENT = Duration.ofMinutes(1);

    private final LongSupplier nanos;
    private final Map<DiskFault, Long> lastSeen = new LinkedHashMap<>();

    DiskErrors(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Takes an event BLOCK_IO_ERROR. */
    synchronized void hear(QemuMessage event) {
        boolean isRead = event.text("operation").orElse("").equals("read");
        lastSeen.put(
                new DiskFault(
                        isRead ? DiskFault.Kind.READ : DiskFault.Kind.WRITE,
                        event.text("device").orElse(""),
                        event.text("reason").orElse("unknown error")),
                nanos.getAsLong());
    }

    synchronized List<DiskFault> recent() {
        lastSeen.values().removeIf(at -> nanos.getAsLong() - at > RECENT.toNanos());
        return List.copyOf(lastSeen.keySet());
    }
}
