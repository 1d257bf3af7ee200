package dev.holdfast.guard.server;

import dev.holdfast.host.process.ProcessIdentity;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The processes of the node's services, which the guard kills when they hang. Their supervisor then starts them again. */
@NullMarked
final class ServiceProcesses {

    private final ProcessIdentity guard;
    private final Log log;
    private @Nullable ProcessIdentity heartbeat;
    private @Nullable Connection recovery;
    private @Nullable ProcessIdentity killed;

    ServiceProcesses(ProcessIdentity guard, Log log) {
        this.guard = guard;
        this.log = log;
    }

    /** That connection has armed or resumed the incarnation. */
    void holdsLease(Connection peer) {
        heartbeat = peer.process();
    }

    void checkedIn(Connection peer) {
        recovery = peer;
    }

    void closed(Connection peer) {
        recovery = peer == recovery ? null : recovery;
    }

    boolean hasRecovery() {
        return recovery != null;
    }

    void killHeartbeat(String why) {
        kill(heartbeat, why);
    }

    void killRecovery() {
        kill(recovery == null ? null : recovery.process(), "they stand still");
    }

    private void kill(@Nullable ProcessIdentity hung, String why) {
        if (hung != null && !hung.equals(guard) && !hung.equals(killed) && hung.isAlive()) {
            log.say("killing the services (" + hung + "), so that they are started again: " + why);
            killed = hung;
            hung.kill();
        }
    }
}
