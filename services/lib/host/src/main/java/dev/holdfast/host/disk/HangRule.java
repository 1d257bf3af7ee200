package dev.holdfast.host.disk;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * When a node holds its heartbeats back because a disk of its volumes hangs. Its guests end only if that lasts for the rest of the
 * lease. A disk that is only slow, be it for a copy, a scrub or a limit of the cloud, completes something; and storage that hangs
 * under all nodes at once is no reason to end all guests.
 */
public final class HangRule {

    private final Duration limit;
    private long completed = -1;
    /** Some devices keep no count: whether they complete anything is not known. */
    private boolean isCounted;
    /** When it was last seen idle, or to have completed something. */
    private Duration wellAt = Duration.ZERO;
    private Duration stalled = Duration.ZERO;
    private boolean hangs;

    /** @param limit for how long a disk that is waited for may complete nothing */
    public HangRule(Duration limit) {
        this.limit = limit;
    }

    /**
     * Takes note of what is to be seen now.
     *
     * @param awaited whether a request waits for the disk
     * @param newCompleted what the device has completed since it is there
     * @param othersAnswer asked only if all else says that this disk hangs: whether other nodes could take the guests
     * @param now on a clock that only goes forward
     */
    public boolean hangs(boolean awaited, long newCompleted, BooleanSupplier othersAnswer, Duration now) {
        boolean moved = newCompleted != completed;
        isCounted |= moved && completed >= 0;
        completed = newCompleted;
        if (moved || !awaited || !isCounted) {
            wellAt = now;
        }
        stalled = now.minus(wellAt);
        hangs = stalled.compareTo(limit) > 0 && (hangs || othersAnswer.getAsBoolean());
        return hangs;
    }

    /** For how long it had completed nothing of what waited, at the last look. */
    Duration stalled() {
        return stalled;
    }
}
