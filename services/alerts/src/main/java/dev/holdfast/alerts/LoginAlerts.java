package dev.holdfast.alerts;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.Subject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the receivers of alerts that somebody may have a person's password. A voter sends these by itself, because it checks logins
 * without the log. A silence does not hold them back: that is meant for planned work.
 */
@NullMarked
public final class LoginAlerts implements AutoCloseable {
    static final int WRONG_PASSWORDS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(LoginAlerts.class);
    private static final int ATTEMPTS = 6;
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMinutes(5);

    /** What was seen. The texts take the person's name. */
    public enum Sign {
        FACTOR_LOCKED(
                "The second factor of %1$s is locked",
                "Somebody gave the right password of %1$s, and then too many wrong codes. If that was not %1$s, the password is stolen."),
        RECOVERY_CODE(
                "A recovery code of %1$s was used",
                "Somebody logged in with the password and a recovery code of %1$s. If that was not %1$s, both are stolen, and the "
                        + "factor must be replaced too."),
        WRONG_PASSWORD(
                "Many wrong passwords for %1$s",
                "Within an hour, " + WRONG_PASSWORDS
                        + " requests came with a wrong password for %1$s. If you have just changed that "
                        + "password, somebody still uses the old one. logs/node.log names the addresses.");

        private final String headline;
        private final String text;

        Sign(String headline, String text) {
            this.headline = headline;
            this.text = text;
        }
    }

    private final String cluster;
    private final String node;
    private final Path memory;
    private final Outbox outbox;
    private final InstantSource clock;
    private final Map<String, Integer> wrongPasswords = new HashMap<>();
    private final Set<String> raised = new HashSet<>();
    private Instant hour = Instant.EPOCH;
    private volatile boolean isClosed;

    public LoginAlerts(String cluster, String node, NodeFolder folder) {
        this(cluster, node, folder.root().resolve(AlertMemory.NAME), Outbox.of(folder), InstantSource.system());
    }

    LoginAlerts(String cluster, String node, Path memory, Outbox outbox, InstantSource clock) {
        this.cluster = cluster;
        this.node = node;
        this.memory = memory;
        this.outbox = outbox;
        this.clock = clock;
    }

    /** @param person one of the access list, so that the counts are limited */
    public synchronized void wrongPassword(String person) {
        forgetEarlierHours();
        if (wrongPasswords.merge(person, 1, Integer::sum) == WRONG_PASSWORDS) {
            raise(Sign.WRONG_PASSWORD, person);
        }
    }

    /** Sends at most one alert an hour for each sign and person, and does not wait for it. */
    public synchronized CompletableFuture<?> raise(Sign sign, String person) {
        forgetEarlierHours();
        String id = String.join(
                "-", "login", sign.name().toLowerCase(Locale.ROOT), person, node, Long.toString(hour.getEpochSecond()));
        if (!raised.add(id) || !AlertMemory.read(memory).alerts().on()) {
            return CompletableFuture.completedFuture(null);
        }
        String text = sign.text.formatted(person)
                + "\nTo change the password, run as root on a voter: holdfast security password " + person;
        return send(
                new Alert(
                        id,
                        cluster,
                        node,
                        AlertMessage.Kind.TROUBLE,
                        sign.headline.formatted(person),
                        List.of(Alert.subject(Subject.CLUSTER)),
                        text),
                1);
    }

    private void forgetEarlierHours() {
        Instant now = clock.instant();
        if (Duration.between(hour, now).abs().toHours() >= 1) {
            hour = now;
            wrongPasswords.clear();
            raised.clear();
        }
    }

    private CompletableFuture<?> send(Alert alert, int attempt) {
        return outbox.send(alert).thenAccept(outcome -> {
            LOG.info("alert={} {}", alert.id(), outcome.detail());
            if (outcome.reach() == Outcome.Reach.NONE && attempt < ATTEMPTS && !isClosed) {
                CompletableFuture.delayedExecutor(BETWEEN_ATTEMPTS.toSeconds(), TimeUnit.SECONDS)
                        .execute(() -> send(alert, attempt + 1));
            }
        });
    }

    @Override
    public void close() {
        isClosed = true;
        outbox.close();
    }
}
