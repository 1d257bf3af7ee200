package dev.holdfast.recovery.machine;

import dev.holdfast.qemu.monitor.QemuMessage;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * How much a machine has read and written, by QEMU's {@code query-blockstats}. Those are the counters of its devices:
 * what QEMU reads to copy a disk is not in them. One thread asks, another hears.
 */
final class DiskCounters {

    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(1);

    private final BlockingQueue<Long> answers = new LinkedBlockingQueue<>();
    private boolean asked;

    void hear(QemuMessage message) {
        if (message.number("rd_bytes").isPresent()) {
            answers.add(Stream.of("rd_bytes", "wr_bytes", "unmap_bytes")
                    .flatMapToLong(message::numbers)
                    .sum());
        }
    }

    /** Empty if QEMU does not answer. It is not asked again until it has: questions would fill its socket. */
    OptionalLong read(Runnable ask) throws InterruptedException {
        Long bytes;
        if (asked) {
            bytes = answers.poll();
        } else {
            ask.run();
            bytes = answers.poll(ANSWERS_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        }
        asked = bytes == null;
        return bytes == null ? OptionalLong.empty() : OptionalLong.of(bytes);
    }
}
