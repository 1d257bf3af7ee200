package dev.holdfast.recovery.probe;

import dev.holdfast.core.probe.ProbeInput;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.guard.client.PauseLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds out what else happened while a probe failed: Holdfast's own pauses, and a machine's resets and disk work. While
 * the guest answers, it reads no file and does not ask QEMU. All times are of {@link System#nanoTime}.
 */
final class Circumstances {

    private static final long BETWEEN_LOOKS_NANOS = Duration.ofSeconds(1).toNanos();

    /** A file system writes its superblock and its journal's head when it is frozen and thawed. */
    private static final long BYTES_OF_A_FREEZE = 16 << 10;

    private final PauseLog pauses;
    private final MachineSigns machine;
    private long lastEnd = System.nanoTime();
    private int resetsBeforeProbe;
    private int resetsTold;
    private long lookedAt;
    /** What QEMU said at {@link #lookedAt}; empty before the first look of this silence. */
    private OptionalLong diskBytes = OptionalLong.empty();

    /** @param machine null for a program */
    Circumstances(PauseLog pauses, MachineSigns machine) {
        this.pauses = pauses;
        this.machine = machine;
    }

    boolean isOfMachine() {
        return machine != null;
    }

    void probeBegins() {
        resetsBeforeProbe = machine == null ? 0 : machine.resets();
    }

    /** The inputs for the judge, in order; the probe itself is the last. */
    List<ProbeInput> of(ProbeResult result, long begun, long ended) throws InterruptedException {
        long before = lastEnd;
        lastEnd = ended;
        if (!(result instanceof ProbeResult.Failing)) {
            resetsTold = resetsBeforeProbe;
            diskBytes = OptionalLong.empty();
            return List.of(new ProbeInput.Probed(result, 1));
        }
        List<ProbeInput> inputs = new ArrayList<>();
        inputs.add(new ProbeInput.Paused(pauses.between(before, ended)));
        if (machine != null) {
            addSigns(inputs, ended);
        }
        double pausedPart = pauses.between(begun, ended).toNanos() / (double) Math.max(1, ended - begun);
        inputs.add(new ProbeInput.Probed(result, 1 - pausedPart));
        return inputs;
    }

    private void addSigns(List<ProbeInput> inputs, long now) throws InterruptedException {
        int resets = machine.resets();
        if (resets > resetsTold) {
            resetsTold = resets;
            inputs.add(new ProbeInput.Reset());
        }
        if (diskBytes.isPresent() && now - lookedAt < BETWEEN_LOOKS_NANOS) {
            return;
        }
        OptionalLong bytes = machine.diskBytes();
        if (bytes.isEmpty()) {
            return;
        }
        if (diskBytes.isPresent()) {
            long ours = pauses.between(lookedAt, now).isZero() ? 0 : BYTES_OF_A_FREEZE;
            inputs.add(new ProbeInput.DiskWork(Math.max(0, bytes.getAsLong() - diskBytes.getAsLong() - ours)));
        }
        diskBytes = bytes;
        lookedAt = now;
    }
}
