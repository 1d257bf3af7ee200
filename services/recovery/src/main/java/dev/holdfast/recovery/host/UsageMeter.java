package dev.holdfast.recovery.host;

import dev.holdfast.core.plan.Usage;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.host.process.ProcessIdentity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures what guests use between two calls, so coarsely that a steady guest is no news. For one thread. */
final class UsageMeter {

    private static final long CPU_STEP = 250;
    private static final long MEMORY_STEP = 256L << 20;

    private Map<ProcessIdentity, Duration> before = Map.of();

    /** Of the guests that ran at the last call too, which was so long ago. A process that has ended meanwhile is not counted. */
    Map<String, Usage> measure(List<GuestView> guests, Duration passed) {
        Map<ProcessIdentity, Duration> now = new HashMap<>();
        Map<String, Usage> usage = new HashMap<>();
        for (GuestView guest : guests) {
            long millis = 0;
            long bytes = 0;
            for (ProcessIdentity process : guest.processes()) {
                Duration used = ProcessHandle.of(process.pid())
                        .flatMap(handle -> handle.info().totalCpuDuration())
                        .orElse(Duration.ZERO);
                now.put(process, used);
                millis += Math.max(
                        0,
                        used.minus(before.getOrDefault(process, Duration.ZERO)).toMillis());
                bytes += NodeMemory.heldBy(process.pid());
            }
            if (guest.processes().stream().anyMatch(before::containsKey)) {
                usage.put(
                        guest.guest(),
                        new Usage(
                                1000 * millis / passed.toMillis() / CPU_STEP * CPU_STEP,
                                bytes / MEMORY_STEP * MEMORY_STEP));
            }
        }
        before = now;
        return usage;
    }
}
