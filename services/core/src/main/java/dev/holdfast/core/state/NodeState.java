package dev.holdfast.core.state;

import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.guard.WatchdogState;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.node.PoolVerdict;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.roles.RoleState;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A node as the log shows it. Hard state (incarnation, liveness, draining, what its pool is fit for) changes by
 * events alone; soft state (the last beat and the bases) by every beat read.
 *
 * @param incarnation current incarnation; null while ABSENT
 * @param bootId boot id of the current incarnation; null while ABSENT
 * @param draining takes no guest and gives its guests away, until its next incarnation
 * @param maintenance takes no guest and gives its guests away, until a person ends it
 * @param shutdown what becomes of its guests, as it is about to be stopped, until its next incarnation; null if it is not
 * @param poolVerdict what was last decided about the pool of its volumes, across incarnations; null if it has none,
 *     or none is known yet
 * @param lastOffset offset of the last beat (o_X); -1 while ABSENT
 * @param lastSeq number of that beat; -1 if what stands there may be another one, or while ABSENT
 * @param firstSeq its beats from this number on were all read from this log, up to the last
 * @param sentAt the node's clock at that beat; zero while ABSENT
 * @param silence greatest lease + wd that the incarnation's own beats ever named
 * @param guardKind as the last beat says; null while ABSENT
 * @param running as the last beat says
 * @param pool as the last beat says that named one; null if it has none, or none is known yet
 * @param host what it has for virtual machines, as its beats said last; null if that is not known
 * @param bases per other voter where its testimony about the silence since the last beat begins
 * @param refused incarnation of the last beat in this node's name that was refused; null for none
 * @param replaced which machine it is since its machine was replaced last; null if it never was
 * @param fencing what is known about its power; null if power fencing was never set for it
 * @param roles its leading roles; null if its heartbeats never named them
 * @param watchdog tests of its watchdog device; null if there was none
 * @param readiness its last check of which guests it can start; null if it never reported one
 * @param guard what its guard promises and hears, as its last beat says; null if it gives no promises
 * @param promisesEnded the other guards promise it nothing until it beats again
 * @param refusedAt offset of the first beat of the refused incarnation, if its guard gives promises; otherwise -1
 * @param endedByHand whether it was a person who ended its promises
 * @param unstable takes no guest and gives its guests away, as its process crashes again and again
 */
public record NodeState(
        String name,
        Incarnation incarnation,
        String bootId,
        Liveness liveness,
        boolean draining,
        boolean maintenance,
        ShutdownPolicy shutdown,
        PoolVerdict poolVerdict,
        long lastOffset,
        long lastSeq,
        long firstSeq,
        Duration sentAt,
        Duration silence,
        String guardKind,
        long settingsVersion,
        Map<String, Long> running,
        PoolHealth pool,
        MachineHost host,
        Map<String, Base> bases,
        Incarnation refused,
        Replaced replaced,
        NodeFencing fencing,
        RoleState roles,
        WatchdogState watchdog,
        NodeReadiness readiness,
        GuardReport guard,
        boolean promisesEnded,
        long refusedAt,
        boolean endedByHand,
        boolean unstable) {

    /** So many beats of an incarnation may pass before it has looked at its pool; one that names none then has none. */
    public static final int BEATS_UNTIL_LOOKED = 60;

    public NodeState {
        running = Sorted.map(running);
        bases = Sorted.map(bases);
    }

    /** One whose guard gives no promises. */
    public NodeState(
            String name, Incarnation incarnation, String bootId, Liveness liveness, boolean draining, boolean maintenance,
            ShutdownPolicy shutdown, PoolVerdict poolVerdict, long lastOffset, long lastSeq, long firstSeq, Duration sentAt,
            Duration silence, String guardKind, long settingsVersion, Map<String, Long> running, PoolHealth pool, MachineHost host,
            Map<String, Base> bases, Incarnation refused, Replaced replaced, NodeFencing fencing, RoleState roles,
            WatchdogState watchdog, NodeReadiness readiness) {
        this(name, incarnation, bootId, liveness, draining, maintenance, shutdown, poolVerdict, lastOffset, lastSeq, firstSeq,
                sentAt, silence, guardKind, settingsVersion, running, pool, host, bases, refused, replaced, fencing, roles, watchdog,
                readiness, null, false, -1, false, false);
    }

    /** One of which nothing is known that is for virtual machines. */
    public NodeState(
            String name, Incarnation incarnation, String bootId, Liveness liveness, boolean draining, boolean maintenance,
            ShutdownPolicy shutdown, PoolVerdict poolVerdict, long lastOffset, long lastSeq, long firstSeq, Duration sentAt,
            Duration silence, String guardKind, long settingsVersion, Map<String, Long> running, PoolHealth pool,
            Map<String, Base> bases, Incarnation refused, Replaced replaced) {
        this(name, incarnation, bootId, liveness, draining, maintenance, shutdown, poolVerdict, lastOffset, lastSeq, firstSeq,
                sentAt, silence, guardKind, settingsVersion, running, pool, null, bases, refused, replaced, null, null, null, null);
    }

    public static NodeState absent(String name) {
        return new NodeState(
                name, null, null, Liveness.ABSENT, false, false, null, null, -1, -1, 0, Duration.ZERO, Duration.ZERO,
                null, 0, Map.of(), null, Map.of(), null, null);
    }

    /** Whether guests may be placed on it, as far as the node itself is concerned. */
    public boolean takesGuests() {
        return liveness == Liveness.LIVE && whyNoGuests() == null && hasGuard();
    }

    /** Its network interfaces, as its heartbeats said last; empty if they are not known. */
    public List<HostInterface> interfaces() {
        return host == null ? List.of() : host.interfaces();
    }

    /** What the log knows about its power; {@link NodeFencing#NONE} if power fencing was never set for it. */
    public NodeFencing fencingOrNone() {
        return fencing == null ? NodeFencing.NONE : fencing;
    }

    /** Whether something stands for a hardware timer on it. */
    public boolean hasGuard() {
        return guardKind != null && !guardKind.equals("none");
    }

    /** Why it is to take no guests, though it could; null if it may. */
    public String whyNoGuests() {
        String trouble = poolTrouble();
        return closed() != null || trouble == null ? closed() : "its " + trouble;
    }

    /** What is wrong with its pool that no guest may come to it; null if nothing is, or it has none. */
    public String poolTrouble() {
        return poolVerdict == null || poolVerdict.standing().takesGuests() ? null : poolVerdict.says();
    }

    /** What its pool was last decided to be fit for; null if it has none, or none is known yet. */
    public PoolStanding poolStanding() {
        return poolVerdict == null ? null : poolVerdict.standing();
    }

    /** How it was closed to guests; null if it was not. */
    public String closed() {
        if (fencing != null && fencing.closed() != null) {
            return fencing.closed();
        }
        if (maintenance) {
            return "in maintenance";
        }
        if (shutdown != null) {
            return "being shut down";
        }
        if (draining) {
            return "being drained";
        }
        return unstable ? "unstable" : null;
    }

    /** Whether the guests that run on it are to move to other nodes. */
    public boolean givesGuestsAway() {
        return draining || maintenance || unstable || shutdown == ShutdownPolicy.MIGRATE || shutdown == ShutdownPolicy.FAILOVER
                || fencing != null && fencing.test() != null;
    }

    /** How many of its processes have crashed lately, as its last beat says. */
    public int crashes() {
        return guard == null ? 0 : guard.crashes();
    }

    /** Whether its guests may run on however long it is silent. */
    public boolean isDisarmed() {
        return Disarming.isEndless(silence);
    }

    /** Whether nothing is known of its guests, and no fence will end that. */
    public boolean mayRunUnheard() {
        return isDisarmed() && !isLive();
    }

    public boolean isLive() {
        return liveness == Liveness.LIVE;
    }

    /** Whether that incarnation is the current one and not fenced. */
    public boolean isCurrent(Incarnation other) {
        return other.equals(incarnation) && liveness != Liveness.FENCED;
    }

    /** Whether that incarnation is the current one and may still carry out commands. */
    public boolean isActing(Incarnation other) {
        return other.equals(incarnation) && (liveness == Liveness.LIVE || liveness == Liveness.SUSPECT);
    }

    /** Whether that incarnation is of a machine that was replaced since. */
    public boolean isOfMachineBefore(Incarnation other) {
        return replaced != null && other.boot() < replaced.boot();
    }

    /** Whether what its last beat names may still run: it beats, or is silent and not yet discharged. */
    public boolean mayRunWhatItNames() {
        return liveness == Liveness.LIVE || liveness == Liveness.SUSPECT || liveness == Liveness.LAPSED;
    }

    /**
     * Whether this log holds the own beat whose acknowledgement that beat quotes. If not, it was lost with all that stood
     * behind it, and its offset, given again since, proves nothing.
     */
    boolean wasReadHere(Heartbeat quoting) {
        return quoting.incarnation().equals(incarnation)
                && quoting.ackedSeq() >= firstSeq
                && quoting.ackedSeq() <= lastSeq;
    }

    /** Whether the last beat read is that one. */
    boolean isLast(Heartbeat.Seen seen) {
        return seen.offset() == lastOffset && seen.seq() == lastSeq && seen.incarnation().equals(incarnation);
    }

    /** Whether beats of that incarnation, up to that number, stood on the log and were not read. */
    public boolean missed(Incarnation other, long seq) {
        return isActing(other) && lastSeq >= 0 && seq > lastSeq;
    }

    /** The node as if its beats had named that lease + wd at most. */
    public NodeState withSilence(Duration named) {
        return edit(edit -> edit.silence = named);
    }

    public NodeState with(Liveness next) {
        return edit(edit -> edit.liveness = next);
    }

    public NodeState withDraining() {
        return edit(edit -> edit.draining = true);
    }

    public NodeState withMaintenance(boolean next) {
        return edit(edit -> edit.maintenance = next);
    }

    public NodeState withShutdown(ShutdownPolicy next) {
        return edit(edit -> edit.shutdown = next);
    }

    public NodeState withPool(PoolVerdict next) {
        return edit(edit -> edit.poolVerdict = next);
    }

    /** Another machine is the node: nothing is known of what it has. */
    public NodeState withReplaced(Replaced next) {
        return edit(edit -> {
            edit.replaced = next;
            edit.pool = null;
            edit.host = null;
            edit.poolVerdict = null;
        });
    }

    public NodeState withFencing(NodeFencing next) {
        return edit(edit -> edit.fencing = next);
    }

    public NodeState withRoles(RoleState next) {
        return edit(edit -> edit.roles = next);
    }

    public NodeState withWatchdog(WatchdogState next) {
        return edit(edit -> edit.watchdog = next);
    }

    public NodeState withReadiness(NodeReadiness next) {
        return edit(edit -> edit.readiness = next);
    }

    public NodeState withGuard(GuardReport next) {
        return edit(edit -> edit.guard = next);
    }

    public NodeState withRefusedAt(long offset) {
        return edit(edit -> edit.refusedAt = offset);
    }

    public NodeState withPromisesEnded(boolean ended, boolean byHand) {
        return edit(edit -> {
            edit.promisesEnded = ended;
            edit.endedByHand = byHand;
        });
    }

    public NodeState withUnstable(boolean next) {
        return edit(edit -> edit.unstable = next);
    }

    NodeState withBases(Map<String, Base> next) {
        return edit(edit -> edit.bases = next);
    }

    public NodeState withRefused(Incarnation other) {
        return edit(edit -> edit.refused = other);
    }

    /**
     * The node with every testimony about its silence void, as it may have beaten until that offset.
     *
     * @param named the lease + wd that it may have named there
     */
    NodeState heardFrom(long offset, Duration named) {
        return edit(edit -> {
            edit.lastOffset = incarnation == null ? lastOffset : offset;
            edit.lastSeq = -1;
            edit.silence = longer(silence, named);
            edit.bases = Map.of();
        });
    }

    /** The node after a beat of its current incarnation: every testimony about its silence is void. */
    NodeState onBeat(Heartbeat beat, long offset) {
        return edit(edit -> {
            edit.beaten(beat, offset);
            edit.firstSeq = lastSeq >= 0 && beat.seq() == lastSeq + 1 ? firstSeq : beat.seq();
            // Rule D3: with this beat the node has given up the rest of a longer lease.
            edit.silence = isDisarmed() ? beat.leaseAndWd() : longer(silence, beat.leaseAndWd());
        });
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** The node after the first beat of a newer incarnation. */
    public NodeState reborn(Heartbeat beat, long offset) {
        return edit(edit -> {
            edit.incarnation = beat.incarnation();
            edit.bootId = beat.bootId();
            edit.liveness = Liveness.LIVE;
            edit.draining = false;
            edit.shutdown = null;
            edit.beaten(beat, offset);
            edit.firstSeq = beat.seq();
            edit.silence = beat.leaseAndWd();
        });
    }

    private NodeState edit(Consumer<NodeEdit> change) {
        NodeEdit edit = new NodeEdit(this);
        change.accept(edit);
        return edit.done();
    }

    /** Whether guests go to other nodes first. Not before the role has settled: a new controller is often not the last. */
    public boolean leads() {
        return roles() != null && roles().settled();
    }
}
