package dev.holdfast.recovery.probe;

import dev.holdfast.host.process.WaitMeter;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * What may keep a healthy guest from answering on its node. Both are asked only while probes fail.
 *
 * @param isWithoutLog whether the node runs on promises
 * @param waited how long the guest has waited for a processor or a disk since the last call, which was that long ago
 */
public record NodeSigns(BooleanSupplier isWithoutLog, UnaryOperator<Duration> waited) {
    /** A machine has time while its disks work, so its waits are not measured. */
    public static NodeSigns ofMachine(BooleanSupplier isWithoutLog) {
        return new NodeSigns(isWithoutLog, _ -> Duration.ZERO);
    }

    public static NodeSigns ofProgram(BooleanSupplier isWithoutLog, long pid) {
        WaitMeter meter = new WaitMeter();
        return new NodeSigns(isWithoutLog, since -> meter.look(meter.family(pid), since));
    }
}
