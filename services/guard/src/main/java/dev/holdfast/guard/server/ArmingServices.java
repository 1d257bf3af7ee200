package dev.holdfast.guard.server;

import dev.holdfast.host.process.ProcessIdentity;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The processes of the services. One that does not come back within 5 s after an expiry hangs, and so does one that is silent for
 * long. Its supervisor can start it again only once it is dead.
 */
final class ArmingServices {

    private static final Duration RETURN_WITHIN = Duration.ofSeconds(5);
    private static final Duration KILL_AGAIN = Duration.ofMillis(200);

    private final ProcessIdentity guard;
    private final Log log;
    private ProcessIdentity process;
    private ProcessIdentity killed;
    private Connection recovery;
    private Duration nextLook;

    ArmingServices(ProcessIdentity guard, Log log) {
        this.guard = guard;
        this.log = log;
    }

    void armed(ProcessIdentity newProcess) {
        process = newProcess;
        nextLook = null;
    }

    void checkedIn(Connection peer) {
        recovery = peer;
    }

    void closed(Connection peer) {
        recovery = peer == recovery ? null : recovery;
    }

    /**
     * The guests run on meanwhile.
     *
     * @param restartsRecovery is asked only if there is one to kill, because a yes is rationed
     */
    void killIfHung(boolean heartbeatHangs, BooleanSupplier restartsRecovery) {
        if (heartbeatHangs) {
            kill(process);
        } else if (recovery != null && restartsRecovery.getAsBoolean()) {
            kill(recovery.process());
        }
    }

    private void kill(ProcessIdentity hung) {
        if (hung != null && !hung.equals(guard) && !hung.equals(killed)) {
            log.say("killing the services (" + hung + "), which stand still, so that they are started again");
            killed = hung;
            hung.kill();
        }
    }

    void expired(Duration now) {
        nextLook = now.plus(RETURN_WITHIN);
    }

    void returned() {
        nextLook = null;
    }

    /** When to call {@link #look}; null if nothing is due. */
    Duration nextLook() {
        return nextLook;
    }

    /** Kills it if its time is up. */
    void look(Duration now) {
        if (nextLook == null || now.compareTo(nextLook) < 0) {
            return;
        }
        boolean alive = process.isAlive() && !process.equals(guard);
        nextLook = alive ? now.plus(KILL_AGAIN) : null;
        if (alive) {
            log.say("killing the services (" + process + "): no response for " + RETURN_WITHIN);
            process.kill();
        }
    }
}
