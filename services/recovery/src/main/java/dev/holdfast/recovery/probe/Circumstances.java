package dev.holdfast.recovery.probe;

import dev.holdfast.core.probe.ProbeInput;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.guard.client.PauseLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds out what else happened while a probe failed: Holdfast's own pauses, the state of the node, and a machine's resets and
 * disk work. While the guest answers, it reads no file and does not ask QEMU. All times are of {@link System#nanoTime}.
 */
final class Circumstances {

    private static final long BETWEEN_LOOKS_NANOS = Duration.ofSeconds(1).toNanos();

    /** A file system writes its superblock and its journal's head when it is frozen and thawed. */
    private static final long BYTES_OF_A_FREEZE = 16 << 10;

    private final PauseLog pauses;
    private final NodeExcuse excuse;
    private final MachineSigns machine;
    private long lastEnd = System.nanoTime();
    private int resetsBeforeProbe;
    private int resetsTold;
    private long lookedAt;
    /** What QEMU said at {@link #lookedAt}; empty before the first look of this silence. */
    private OptionalLong diskBytes = OptionalLong.empty();

    /** @param machine null for a program */
    Circumstances(PauseLog pauses, NodeSigns node, MachineSigns machine) {
        this.excuse = new NodeExcuse(node);
        this.pauses = pauses;
        this.machine = machine;
    }

    boolean isOfMachine() {
        return machine != null;
    }

    boolean isWithoutLog() {
        return excuse.isWithoutLog();
    }

    void probeBegins() {
        resetsBeforeProbe = machine == null ? 0 : machine.resets();
    }

    /** The inputs for the judge, in order; the probe itself is the last. */
    List<ProbeInput> of(ProbeResult result, long begun, long ended, Duration timeout) throws InterruptedException {
        long before = lastEnd;
        lastEnd = ended;
        if (!(result instanceof ProbeResult.Failing failure)) {
            excuse.answered();
            resetsTold = resetsBeforeProbe;
            diskBytes = OptionalLong.empty();
            return List.of(new ProbeInput.Probed(result, 1));
        }
        List<ProbeInput> inputs = new ArrayList<>();
        double excused = excuse.ofFailure(begun, ended, timeout, failure.waitedPart());
        long paused = Math.max(pauses.between(before, ended).toNanos(), (long) (excused * (ended - before)));
        inputs.add(new ProbeInput.Paused(Duration.ofNanos(paused)));
        if (machine != null) {
            addSigns(inputs, ended);
        }
        double pausedPart = pauses.between(begun, ended).toNanos() / (double) Math.max(1, ended - begun);
        inputs.add(new ProbeInput.Probed(result, 1 - Math.max(pausedPart, excused)));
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
