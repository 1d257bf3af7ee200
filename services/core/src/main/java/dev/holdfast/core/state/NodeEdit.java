package dev.holdfast.core.state;

import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.guard.WatchdogState;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolVerdict;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.roles.RoleState;
import java.time.Duration;
import java.util.Map;

/** A node's state while it is being changed. */
public final class NodeEdit {

    private final String name;
    public Incarnation incarnation;
    public String bootId;
    public Liveness liveness;
    public boolean draining;
    public boolean maintenance;
    public ShutdownPolicy shutdown;
    public PoolVerdict poolVerdict;
    public long lastOffset;
    public long lastSeq;
    public long firstSeq;
    public Duration sentAt;
    public Duration silence;
    String guardKind;
    long settingsVersion;
    Map<String, Long> running;
    public PoolHealth pool;
    public MachineHost host;
    public Map<String, Base> bases;
    public Incarnation refused;
    public Replaced replaced;
    public NodeFencing fencing;
    public RoleState roles;
    public WatchdogState watchdog;
    public NodeReadiness readiness;
    public GuardReport guard;
    public boolean promisesEnded;
    public long refusedAt;
    boolean endedByHand;
    boolean unstable;

    public NodeEdit(NodeState node) {
        name = node.name();
        incarnation = node.incarnation();
        bootId = node.bootId();
        liveness = node.liveness();
        draining = node.draining();
        maintenance = node.maintenance();
        shutdown = node.shutdown();
        poolVerdict = node.poolVerdict();
        lastOffset = node.lastOffset();
        lastSeq = node.lastSeq();
        firstSeq = node.firstSeq();
        sentAt = node.sentAt();
        silence = node.silence();
        guardKind = node.guardKind();
        settingsVersion = node.settingsVersion();
        running = node.running();
        pool = node.pool();
        host = node.host();
        bases = node.bases();
        refused = node.refused();
        replaced = node.replaced();
        fencing = node.fencing();
        roles = node.roles();
        watchdog = node.watchdog();
        readiness = node.readiness();
        guard = node.guard();
        promisesEnded = node.promisesEnded();
        refusedAt = node.refusedAt();
        endedByHand = node.endedByHand();
        unstable = node.unstable();
    }

    /** What every accepted beat says of its node. */
    public void beaten(Heartbeat beat, long offset) {
        lastOffset = offset;
        lastSeq = beat.seq();
        sentAt = beat.sentAt();
        guardKind = beat.guardKind();
        settingsVersion = beat.settingsVersion();
        running = beat.running();
        // A folder's health is sent only when it is news. A process that resumes has not looked yet, whatever its heartbeat's number.
        boolean stillHolds = beat.seq() <= NodeState.BEATS_UNTIL_LOOKED || pool != null && pool.isFolder() || beat.guard() != null;
        pool = beat.pool() == null && stillHolds ? pool : beat.pool();
        host = beat.host() == null ? host : beat.host();
        bases = Map.of();
        guard = beat.guard() == null ? null : beat.guard().withoutContact();
        promisesEnded = false;
        endedByHand = false;
    }

    public NodeState done() {
        return new NodeState(
                name, incarnation, bootId, liveness, draining, maintenance, shutdown, poolVerdict, lastOffset, lastSeq,
                firstSeq, sentAt, silence, guardKind, settingsVersion, running, pool, host, bases,
                refused, replaced, fencing, roles, watchdog, readiness, guard, promisesEnded, refusedAt, endedByHand, unstable);
    }
}
