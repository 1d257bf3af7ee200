package dev.holdfast.heartbeat;

import dev.holdfast.core.agent.Beating;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.guard.client.AgentGuard;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.host.clock.LeaseClock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Announces the heartbeats of one incarnation to a guard that holds the lease. Used by the thread that sends them. */
public final class Announcer implements Beating.PromisingGuard {
    private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);

    private record Known(PromiseStatus status, Duration at) {}

    private final AgentGuard guard;
    private final Incarnation incarnation;
    private final LeaseClock clock;
    private final UnaryOperator<GuardReport> additions;
    private volatile Known known;
    private String refusal;

    /** @param additions adds what the services know to the guard's report; must not block */
    public Announcer(
            AgentGuard guard, Incarnation incarnation, LeaseClock clock, UnaryOperator<GuardReport> additions) {
        this.additions = additions;
        this.guard = guard;
        this.incarnation = incarnation;
        this.clock = clock;
    }

    @Override
    public Optional<GuardReport> beforeHeartbeat(HeartbeatNotice notice) {
        Duration askedAt = clock.now();
        switch (guard.beforeHeartbeat(incarnation, notice)) {
            case Answer.Given<PromiseStatus>(PromiseStatus status) -> {
                known = new Known(status, askedAt);
                refusal = null;
                return Optional.of(additions.apply(status.report()));
            }
            case Answer.Refused<PromiseStatus> refused -> {
                if (!refused.detail().equals(refusal)) {
                    LOG.warn("This node sends no heartbeat: {}", refused.detail());
                }
                refusal = refused.detail();
                return Optional.empty();
            }
        }
    }

    /** The node holds its heartbeats back so that others may take its guests. Promises would prevent that. */
    void pause() {
        guard.pauseAsks(incarnation);
    }

    /** What the guard said before the last heartbeat; empty once the lease of that time is over. Takes no lock. */
    public Optional<PromiseStatus> status() {
        Known last = known;
        if (last == null) {
            return Optional.empty();
        }
        PromiseStatus status = last.status();
        Duration age = clock.now().minus(last.at());
        return Optional.of(new PromiseStatus(
                        status.report(),
                        status.left().minus(age),
                        status.unacknowledged().plus(age),
                        status.onPromises()))
                .filter(now -> now.left().isPositive());
    }
}
