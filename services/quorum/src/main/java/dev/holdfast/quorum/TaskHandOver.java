package dev.holdfast.quorum;

import dev.holdfast.messaging.DecisionGroup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part in handing the decision maker to a chosen standby.
 *
 * <p>Kafka gives a task whose owner left to any member that stood by ({@code StickyTaskAssignor}). So the other standbys leave
 * first, which stops nothing. Then the active one commits and leaves. The chosen standby stays in the group throughout, and the others
 * join again as soon as it is alone there.
 */
public final class TaskHandOver {

    private static final Logger LOG = LoggerFactory.getLogger(TaskHandOver.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    /** No node stays out of the group for longer, whatever becomes of the others. */
    private static final Duration LONGEST = Duration.ofSeconds(15);

    /** The active one begins only within this time, so that the other standbys are still away when it has left. */
    private static final Duration STANDBYS_LEAVE_WITHIN = Duration.ofSeconds(8);

    private final QuorumService service;

    public TaskHandOver(QuorumService service) {
        this.service = service;
    }

    /** The part of a standby that is not to get the task. Returns when it joins again. */
    public void stepAside() throws InterruptedException {
        try (Admin admin = service.admin("hand-over")) {
            leaveUntilAlone(admin);
        }
    }

    /** The part of the active one. It keeps the task if another standby than the chosen one does not leave. */
    public void giveUp() throws InterruptedException {
        try (Admin admin = service.admin("hand-over")) {
            if (awaitMembers(admin, 2, STANDBYS_LEAVE_WITHIN) == 2) {
                leaveUntilAlone(admin);
            } else {
                LOG.info("the decision maker stays here: the chosen standby is not the only other member of the group");
            }
        }
    }

    private void leaveUntilAlone(Admin admin) throws InterruptedException {
        try {
            service.pauseHere(LONGEST, Duration.ZERO);
            awaitMembers(admin, 1, LONGEST);
        } finally {
            service.endPause();
        }
    }

    /** Waits until the group has at most that many members, and says how many it had last; more if Kafka never said. */
    private static int awaitMembers(Admin admin, int most, Duration within) throws InterruptedException {
        long deadline = System.nanoTime() + within.toNanos();
        int members = members(admin);
        while (members > most && deadline - System.nanoTime() > 0) {
            Thread.sleep(BETWEEN_LOOKS);
            members = members(admin);
        }
        return members;
    }

    private static int members(Admin admin) throws InterruptedException {
        try {
            return admin.describeStreamsGroups(List.of(DecisionGroup.APPLICATION))
                    .all()
                    .get()
                    .get(DecisionGroup.APPLICATION)
                    .members()
                    .size();
        } catch (ExecutionException notNow) {
            LOG.debug("the members of the quorum's group are not known: {}", notNow.toString());
            return Integer.MAX_VALUE;
        }
    }
}
