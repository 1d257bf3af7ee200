package dev.holdfast.core.alert;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What needs a person, who works on it, and what people are told.
 *
 * @param settle log time for which a trouble must be gone before it is over; null while alerts are off
 * @param silence null unless alerts are silenced
 * @param claims oldest first
 * @param troubles oldest first, also those that are only watched; empty while alerts are off
 * @param outbox messages that are not sent yet, oldest first
 * @param lastResult of the last attempt to send; null if there was none
 */
public record Attention(
        Duration settle,
        AlertSilence silence,
        List<Claim> claims,
        List<Trouble> troubles,
        List<AlertDelivery> outbox,
        AlertResult lastResult) {

    public static final Duration DEFAULT_SETTLE = Duration.ofMinutes(10);

    public static final Attention NONE = new Attention(null, null, List.of(), List.of(), List.of(), null);

    public Attention {
        claims = List.copyOf(claims);
        troubles = List.copyOf(troubles);
        outbox = List.copyOf(outbox);
    }

    public boolean alertsOn() {
        return settle != null;
    }

    /** Whether nothing waits for time to pass. */
    public boolean isIdle() {
        return !alertsOn() && claims.isEmpty() && outbox.isEmpty();
    }

    public Optional<Claim> claim(Subject subject) {
        return claims.stream().filter(claim -> claim.subject().equals(subject)).findFirst();
    }

    public Optional<Trouble> trouble(TroubleId id) {
        return troubles.stream().filter(trouble -> trouble.id().equals(id)).findFirst();
    }

    public Optional<AlertDelivery> delivery(String messageId) {
        return outbox.stream()
                .filter(delivery -> delivery.message().id().equals(messageId))
                .findFirst();
    }

    public Attention withSettle(Duration next) {
        return new Attention(next, silence, claims, troubles, outbox, lastResult);
    }

    public Attention withSilence(AlertSilence next) {
        return new Attention(settle, next, claims, troubles, outbox, lastResult);
    }

    public Attention withClaims(List<Claim> next) {
        return new Attention(settle, silence, next, troubles, outbox, lastResult);
    }

    public Attention withTroubles(List<Trouble> next) {
        return new Attention(settle, silence, claims, next, outbox, lastResult);
    }

    public Attention withOutbox(List<AlertDelivery> next) {
        return new Attention(settle, silence, claims, troubles, next, lastResult);
    }

    public Attention withLastResult(AlertResult next) {
        return new Attention(settle, silence, claims, troubles, outbox, next);
    }
}
