package dev.holdfast.simulator.invariant;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import java.time.Duration;
import java.util.Set;

/** What happens to a guard that holds the lease. Times are the world's, in nanoseconds, unless a step says otherwise. */
public sealed interface GuardStep {
    /**
     * A voter's guard has answered that node's ask.
     *
     * @param mayPromise whether it is armed, and has not been told to refuse that node
     */
    record Answered(
            String node,
            Ask ask,
            long sentAt,
            String voter,
            Incarnation voterIncarnation,
            boolean mayPromise,
            boolean yes,
            long at)
            implements GuardStep {}

    /** The services announce a heartbeat with that lease. A shorter one counts at once. */
    record Announced(String node, Incarnation incarnation, Duration lease) implements GuardStep {}

    /** The process of the services has ended, and the guard goes on. */
    record ServicesEnded(String node, Incarnation incarnation, long at) implements GuardStep {}

    /** The guard tells the others that a disk of its guests hangs. */
    record DiskHangs(String node, Incarnation incarnation) implements GuardStep {}

    /** The services stand still for up to so long. */
    record ServicesPaused(String node, Incarnation incarnation, long nanos) implements GuardStep {}

    /** The services end the incarnation, because its machine was suspended or a person stops the node. */
    record GivenUp(String node, Incarnation incarnation) implements GuardStep {}

    /**
     * The guard kills its guests.
     *
     * @param at on the clock of {@link LeaseStep}
     */
    record Expired(String node, Incarnation incarnation, long at, boolean hasDevice, String why) implements GuardStep {}

    /**
     * Which runs on a node answer a client, by epoch. It is told once a second, and when one stops answering.
     *
     * @param hung those that live, and answer nobody
     * @param unprobed those of them that the voters may never have reached
     */
    record Answering(String node, Set<Long> epochs, Set<Long> hung, Set<Long> unprobed, long at) implements GuardStep {}

    /** No further fault begins, except on a machine that is not repaired. */
    record Repaired(long at) implements GuardStep {}

    /** A run has ended, and wrote until its node's witness clock showed that. */
    record LastWrite(Run run, Duration clock) implements GuardStep {}
}
