package dev.holdfast.replication;

import dev.holdfast.qemu.monitor.GuestAgent;
import java.io.IOException;
import java.time.Duration;

/**
 * Thaws a machine that may have been left frozen, and tries until its agent answers. In a thread of its own: the agent of a
 * machine that boots is silent, and no copy may wait for it. Begun and cancelled by one thread.
 */
final class LateThaw {

    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(2);
    private static final long FIRST_PAUSE_MS = 100;
    private static final long LONGEST_PAUSE_MS = 10_000;

    private final GuestAgent agent;
    private final Runnable thawed;
    private Thread trying;

    /** @param thawed is run once the machine is known not to be frozen */
    LateThaw(GuestAgent agent, Runnable thawed) {
        this.agent = agent;
        this.thawed = thawed;
    }

    void begin() {
        cancel();
        trying = Thread.ofVirtual().name("late-thaw").start(this::keepTrying);
    }

    /** Ends the tries without waiting for the agent. */
    void cancel() {
        if (trying != null) {
            trying.interrupt();
            try {
                trying.join();
            } catch (InterruptedException ending) {
                Thread.currentThread().interrupt();
            }
            trying = null;
        }
    }

    private void keepTrying() {
        try {
            for (long pause = FIRST_PAUSE_MS; !thaw(); pause = Math.min(2 * pause, LONGEST_PAUSE_MS)) {
                Thread.sleep(pause);
            }
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean thaw() {
        try {
            agent.thawIfFrozen(ANSWERS_WITHIN);
            thawed.run();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }
}
