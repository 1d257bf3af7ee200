package dev.holdfast.core.guard;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardLease;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All that a guard decides by. {@link GuardLifecycle} makes the next state.
 *
 * @param newest the newest incarnation that was ever armed on this host; null if there is none
 * @param session null between two incarnations
 * @param peers null until the services have named them
 * @param servicesDueBy when the services must have acknowledged an expiry; null if they owe nothing
 */
@NullMarked
public record GuardState(
        boolean hasDevice,
        GuardPhase phase,
        @Nullable Incarnation newest,
        @Nullable GuardSession session,
        @Nullable Peers peers,
        GivenPromises given,
        @Nullable Duration servicesDueBy) {

    /** The other nodes of the cluster, and those of them that vote. */
    public record Peers(Set<String> nodes, List<String> voters) {}

    /** Why a request is refused. */
    public record Denial(Refusal reason, String detail) {}

    /**
     * The state of a guard that has just started.
     *
     * @param heard the last ask of each node that the guard before it has saved
     */
    public static GuardState atStart(
            boolean hasDevice, @Nullable Incarnation newest, Map<String, Ask> heard, Duration witnessNow) {
        GivenPromises given = GivenPromises.NONE;
        for (Map.Entry<String, Ask> ask : heard.entrySet()) {
            given = given.heard(ask.getKey(), ask.getValue(), witnessNow.minus(GivenPromises.HEARD_WITHIN));
        }
        return new GuardState(hasDevice, new GuardPhase.Killing(null, false), newest, null, null, given, null);
    }

    public boolean isGuarding() {
        return phase instanceof GuardPhase.Guarding;
    }

    /** The session of a guard that {@link #isGuarding is guarding}. */
    public GuardSession guarded() {
        return Objects.requireNonNull(session);
    }

    public int promisesNeeded() {
        return peers == null
                ? 1
                : Math.max(1, GuardLease.promisesNeeded(peers.voters().size()));
    }

    /** Whether promises alone would keep the lease now. */
    public boolean isCovered(Duration now) {
        GuardLease lease = session == null ? null : session.lease();
        return lease != null && lease.promisedEnd(promisesNeeded()).compareTo(now) > 0;
    }

    /** Whether the log has stopped acknowledging, and promises keep the lease. */
    public boolean isOnPromises(Duration now) {
        return isGuarding() && guarded().announcedLease().isOnPromises(promisesNeeded(), now);
    }

    /** When {@link GuardInput.Tick} is due; empty if no timer runs. */
    public Optional<Duration> nextTimer() {
        return phase instanceof GuardPhase.Guarding guarding
                ? Optional.of(guarding.deadline())
                : Optional.ofNullable(servicesDueBy);
    }

    /** Empty if the guard is armed for that incarnation, and its lease is not over (rule R9). */
    public Optional<Denial> denialUnlessArmed(Incarnation incarnation, Duration now) {
        return Optional.ofNullable(
                switch (phase) {
                    case GuardPhase.Guarding guarding
                    when now.compareTo(guarding.deadline()) >= 0 ->
                        new Denial(Refusal.EXPIRED, "incarnation " + newest + " was not fed in time");
                    case GuardPhase.Guarding _
                    when !incarnation.equals(newest) ->
                        new Denial(
                                Refusal.OTHER_INCARNATION,
                                "the armed incarnation is " + newest + ", not " + incarnation);
                    case GuardPhase.Guarding _ -> null;
                    case GuardPhase.Killing killing -> notArmed(killing.expiry());
                    case GuardPhase.Expired expired -> notArmed(expired.expiry());
                    case GuardPhase.Unarmed _, GuardPhase.Exited _ -> notArmed(null);
                });
    }

    /** Empty if that connection has armed or resumed that incarnation, and its lease is not over. */
    public Optional<Denial> denialUnlessArmedBy(long client, Incarnation incarnation, Duration now) {
        return denialUnlessArmed(incarnation, now)
                .or(() -> guarded().client() == client ? Optional.empty() : Optional.of(otherConnection()));
    }

    /** Empty if that incarnation may start a guest. */
    public Optional<Denial> denialOfStart(Incarnation incarnation, Duration now) {
        return denialUnlessArmed(incarnation, now)
                .or(() -> guarded().isStopping()
                        ? Optional.of(new Denial(Refusal.NOT_ARMED, "the node is being stopped"))
                        : Optional.empty());
    }

    static Denial otherConnection() {
        return new Denial(Refusal.NOT_THE_ARMING_CONNECTION, "another connection armed the guard");
    }

    private static Denial notArmed(GuardPhase.@Nullable Expiry expiry) {
        return expiry == null
                ? new Denial(Refusal.NOT_ARMED, "nothing is armed")
                : new Denial(
                        Refusal.EXPIRED,
                        "incarnation " + expiry.incarnation() + " expired (" + expiry.cause() + "): "
                                + expiry.detail());
    }

    public GuardState in(GuardPhase next) {
        return new GuardState(hasDevice, next, newest, session, peers, given, servicesDueBy);
    }

    GuardState with(@Nullable GuardSession next) {
        return new GuardState(hasDevice, phase, newest, next, peers, given, servicesDueBy);
    }

    GuardState withPeers(Peers next) {
        return new GuardState(hasDevice, phase, newest, session, next, given, servicesDueBy);
    }

    GuardState withGiven(GivenPromises next) {
        return new GuardState(hasDevice, phase, newest, session, peers, next, servicesDueBy);
    }

    GuardState withServicesDueBy(@Nullable Duration next) {
        return new GuardState(hasDevice, phase, newest, session, peers, given, next);
    }

    GuardState armedUntil(Duration deadline) {
        return new GuardState(
                hasDevice, new GuardPhase.Armed(deadline), guarded().incarnation(), session, peers, given, null);
    }
}
