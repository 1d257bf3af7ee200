package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;

/**
 * What all processes of a guest together may take of the machine that runs it.
 *
 * @param memoryBytes  16 MiB to 64 TiB; {@code null} means no limit
 * @param milliCpus    thousandths of a processor, 10 to 4,096,000; {@code null} means no limit
 */
public record ResourceLimits(Long memoryBytes, Integer milliCpus) implements Buildable<ResourceLimits> {

    public ResourceLimits {
        new Checks()
                .that(memoryBytes == null || memoryBytes >= 16L << 20 && memoryBytes <= 64L << 40, "memory",
                        memoryBytes == null ? null : ByteSizeText.of(memoryBytes), "must be 16MiB to 64TiB")
                .that(milliCpus == null || milliCpus >= 10 && milliCpus <= 4_096_000, "cpus",
                        milliCpus == null ? null : Double.toString(milliCpus / 1000.0), "must be 0.01 to 4096")
                .refuseIfAny();
    }

    public static RecordBuilder<ResourceLimits> builder() {
        return RecordBuilder.of(ResourceLimits.class);
    }
}
