package dev.holdfast.console.login;

import dev.holdfast.console.http.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Slows down the guessing of passwords. Each failure doubles the wait for that name from that address, so nobody can
 * lock out a person elsewhere. An attempt counts as failed while it runs: sending many at once gains nothing.
 */
public final class Attempts {

    private static final Duration FIRST_DELAY = Duration.ofMillis(500);
    private static final int MOST_DOUBLINGS = 5;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);
    private static final Duration FORGET_AFTER = Duration.ofMinutes(15);
    private static final int MOST_REMEMBERED = 2000;
    /** Each check opens Kafka clients. */
    private static final int MOST_AT_ONCE = 4;

    /** So that a person from another address waits for only a few checks. */
    private static final int MOST_OF_ONE_ADDRESS = 8;

    private final Map<String, Integer> checksByClient = new HashMap<>();
    private final InstantSource clock;
    private final Pause pause;
    private final LinkedHashMap<String, Failures> failures = new LinkedHashMap<>();
    private final Semaphore checks = new Semaphore(MOST_AT_ONCE, true);

    /** How time is waited. */
    public interface Pause {
        void take(Duration length) throws InterruptedException;
    }

    private record Failures(int count, Instant next) {}

    public Attempts(InstantSource clock, Pause pause) {
        this.clock = clock;
        this.pause = pause;
    }

    /** Runs the check when its turn has come. @throws Refusal if that would take too long */
    Proof run(String client, String name, Supplier<Proof> check) {
        String key = Tokens.hash(client + " " + name);
        try {
            pause.take(reserve(key));
            try {
                if (count(client, 1) > MOST_OF_ONE_ADDRESS
                        || !checks.tryAcquire(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                    throw tooMany();
                }
                return checked(key, check);
            } finally {
                count(client, -1);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new Refusal(503, "The console is stopping.");
        }
    }

    private Proof checked(String key, Supplier<Proof> check) {
        try {
            Proof proof = check.get();
            settle(key, proof);
            return proof;
        } finally {
            checks.release();
        }
    }

    private synchronized int count(String client, int change) {
        int count = checksByClient.merge(client, change, Integer::sum);
        checksByClient.remove(client, 0);
        return count;
    }

    private synchronized Duration reserve(String key) {
        Instant now = clock.instant();
        failures.values().removeIf(old -> old.next().plus(FORGET_AFTER).isBefore(now));
        Failures past = failures.getOrDefault(key, new Failures(0, now));
        Duration wait = past.next().isAfter(now) ? Duration.between(now, past.next()) : Duration.ZERO;
        if (wait.compareTo(LONGEST_WAIT) > 0) {
            throw tooMany();
        }
        Duration delay = FIRST_DELAY.multipliedBy(1L << Math.min(past.count(), MOST_DOUBLINGS));
        failures.putLast(key, new Failures(past.count() + 1, now.plus(wait).plus(delay)));
        if (failures.size() > MOST_REMEMBERED) {
            failures.pollFirstEntry();
        }
        return wait;
    }

    private synchronized void settle(String key, Proof proof) {
        if (proof instanceof Proof.NoAnswer) {
            failures.computeIfPresent(key, (_, past) -> new Failures(Math.max(0, past.count() - 1), past.next()));
        } else if (!(proof instanceof Proof.Refused)) {
            failures.remove(key);
        }
    }

    private static Refusal tooMany() {
        return new Refusal(429, "Too many logins at once. Wait a minute and try again.");
    }
}
