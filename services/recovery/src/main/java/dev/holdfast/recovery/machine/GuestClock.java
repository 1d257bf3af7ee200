package dev.holdfast.recovery.machine;

import dev.holdfast.qemu.monitor.GuestAgent;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the agent set a machine's clock after a long pause, in which that clock stood still too. */
final class GuestClock {

    private static final Logger LOG = LoggerFactory.getLogger(GuestClock.class);
    private static final Duration LONG_PAUSE = Duration.ofSeconds(5);

    /** A machine on a full disk runs for a moment every two seconds. */
    private static final Duration RUNS_FOR = Duration.ofSeconds(3);

    private final String guest;
    private final GuestAgent agent;
    private Duration paused = Duration.ZERO;
    private Long stoppedAt;
    private long stops;

    GuestClock(String guest, GuestAgent agent) {
        this.guest = guest;
        this.agent = agent;
    }

    synchronized void stopped() {
        stops++;
        stoppedAt = stoppedAt == null ? System.nanoTime() : stoppedAt;
    }

    synchronized void resumed() {
        paused = stoppedAt == null ? paused : paused.plusNanos(System.nanoTime() - stoppedAt);
        stoppedAt = null;
        if (paused.compareTo(LONG_PAUSE) >= 0) {
            long stop = stops;
            Thread.ofVirtual().name("clock-" + guest).start(() -> set(stop));
        }
    }

    private void set(long stop) {
        try {
            Thread.sleep(RUNS_FOR);
            Duration pause = takePause(stop);
            if (pause.isPositive()) {
                agent.catchUp(pause);
            }
        } catch (IOException noAgent) {
            LOG.info("The clock of {} may be behind after its pause: {}", guest, noAgent.getMessage());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Zero if it has stopped again since. */
    private synchronized Duration takePause(long stop) {
        Duration pause = stop == stops ? paused : Duration.ZERO;
        paused = paused.minus(pause);
        return pause;
    }
}
