package dev.holdfast.lab.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What Jazzer calls. It passes each input to every target that the property {@code targets} names. */
@NullMarked
public final class FuzzEntry {
    private static final long MOST_BYTES = 64 << 20;
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private static final Path FOLDER = Path.of(System.getProperty("folder"));
    private static final List<FuzzTarget> TARGETS = Stream.of(
                    System.getProperty("targets").split(","))
            .map(FuzzTarget::named)
            .toList();

    private FuzzEntry() {}

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        for (FuzzTarget target : TARGETS) {
            // An input that reaches new classes also pays for their instrumentation, but only once.
            if (allocated(target, input) > MOST_BYTES && allocated(target, input) > MOST_BYTES) {
                throw new AssertionError(target + " allocates more than " + MOST_BYTES + " bytes for " + input.length);
            }
        }
    }

    private static long allocated(FuzzTarget target, byte[] input) throws Exception {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        target.parse(input, FOLDER);
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
}
