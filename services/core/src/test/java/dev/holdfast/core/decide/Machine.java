package dev.holdfast.core.decide;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.roles.NodeRoles;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** One node as a test plays it: its own clock, what it has read, what was acknowledged to it, what it runs. */
public final class Machine {

    final String name;
    public final Map<String, Heartbeat.Seen> seen = new TreeMap<>();
    final Map<String, Long> running = new TreeMap<>();
    public Incarnation incarnation = new Incarnation(1, 1);
    public String bootId;
    String topicId = Cluster.TOPIC_ID;
    public String guardKind = "process";
    public Duration lease;
    public Duration wd;
    public long settingsVersion = 1;
    public PoolHealth pool;
    public MachineHost host;
    public NodeRoles roles;
    public GuardReport guard;
    public long seq;
    public long ackedSeq;
    public long acked = -1;
    public boolean up = true;
    Duration lastSentAt;
    private Duration clockAhead;

    Machine(String name, Duration clockAhead, Duration lease, Duration wd) {
        this.name = name;
        this.clockAhead = clockAhead;
        this.lease = lease;
        this.wd = wd;
        this.bootId = name + "-boot-1";
    }

    /** What this machine's clock shows when the world's shows that. */
    public Duration clock(Duration world) {
        return world.plus(clockAhead);
    }

    /** A new boot: another clock, another boot id, nothing running. */
    public void reboot(Duration world) {
        incarnation = new Incarnation(incarnation.boot() + 1, 1);
        bootId = name + "-boot-" + incarnation.boot();
        clockAhead = Duration.ofSeconds(1).minus(world);
        startAfresh();
    }

    /** The services' next life within the same boot, after the guard has verified the death of all guests. */
    void restart() {
        incarnation = new Incarnation(incarnation.boot(), incarnation.k() + 1);
        startAfresh();
    }

    /** The node takes on settings, in its next beat. */
    public void takesOn(ClusterSettings settings) {
        settingsVersion = settings.version();
        lease = settings.timing().lease();
        wd = settings.timing().wd();
    }

    private void startAfresh() {
        seen.clear();
        running.clear();
        seq = 0;
        ackedSeq = 0;
        acked = -1;
        up = true;
    }

    Heartbeat nextBeat(Duration world) {
        seq++;
        lastSentAt = clock(world);
        return new Heartbeat(
                name, topicId, incarnation, bootId, seq, seen, ackedSeq, acked, lastSentAt, lease, wd, guardKind,
                settingsVersion, running, pool, host, roles, guard);
    }
}
