package dev.holdfast.core.guard;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.ServingRuns;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What happens to a guard. A {@code client} is the number of a connection of the services, and is above zero. */
@NullMarked
public sealed interface GuardInput {

    /** Time has passed. */
    record Tick() implements GuardInput {}

    /** A request has arrived that does not concern the lease. As any input, it must not be served after the deadline. */
    record OtherRequest() implements GuardInput {}

    /** The heartbeat service begins an incarnation. */
    record Begin(long client, Incarnation incarnation) implements GuardInput {}

    /** It is about to send a heartbeat. */
    record Announce(long client, Incarnation incarnation, HeartbeatNotice notice) implements GuardInput {}

    /** It holds its heartbeats back, so that other nodes may take its guests. */
    record PauseAsks(long client, Incarnation incarnation) implements GuardInput {}

    /**
     * The log has acknowledged the incarnation's first heartbeat.
     *
     * @param until the end of the lease. It is no length, so that a guard which stands still gains nothing
     * @param wd the watchdog time
     */
    record Arm(long client, Incarnation incarnation, Duration until, Duration wd) implements GuardInput {}

    /** As {@link Arm}, for each later heartbeat. */
    record Feed(long client, Incarnation incarnation, Duration until, Duration wd) implements GuardInput {}

    /** The watchdog device has taken {@link GuardAction.FeedDevice}. The guests must be killed by that deadline. */
    record DeviceFed(GuardLease.Renewal renewal, Duration deadline) implements GuardInput {}

    /** The recovery service can carry out orders. */
    record CheckIn(Incarnation incarnation) implements GuardInput {}

    /** A new process of the services wants to go on with the incarnation. */
    record Resume(long client) implements GuardInput {}

    /** The node is being stopped in order. */
    record StopNode(Incarnation incarnation) implements GuardInput {}

    /** @param guests how many are not proven dead */
    record Disarm(long client, Incarnation incarnation, int guests) implements GuardInput {}

    /** The services end the incarnation, whatever its lease says. */
    record GiveUp(long client, Incarnation incarnation, String why) implements GuardInput {}

    /** The services have noticed the expiry. */
    record Acknowledge(Incarnation incarnation) implements GuardInput {}

    /** A connection has ended. */
    record Disconnected(long client) implements GuardInput {}

    /** The guard's process is to end. */
    record Exit(String why) implements GuardInput {}

    /** No process of any guest is left, and no start is under way. */
    record GuestsDead() implements GuardInput {}

    /** @param refused the nodes that get no further promise (rule V7) */
    record SetPeers(GuardState.Peers peers, Set<String> refused) implements GuardInput {}

    /**
     * It is time to ask for promises.
     *
     * @param clock the incarnation's witness clock
     * @param diskHangs whether a disk of the guests hangs
     * @param hasRecovery whether the recovery service is connected
     * @param serving the epochs of the runs that live, and whose networks have a carrier
     */
    record AskDue(Duration clock, boolean diskHangs, boolean hasRecovery, List<Long> serving) implements GuardInput {}

    /** The guard of that node says which of its guests serve. */
    record ServingTold(String node, Ask ask, ServingRuns serving) implements GuardInput {}

    /** The guard of that node asks for a promise. */
    record Asked(String node, Ask ask) implements GuardInput {}

    /** The guard of that node has answered the ask with "yes". */
    record Promised(String node, Ask ask) implements GuardInput {}
}
