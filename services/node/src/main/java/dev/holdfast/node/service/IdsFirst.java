package dev.holdfast.node.service;

import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.SchemaIds;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the services of a node once it knows which schemas are in force, and under which ids: as soon as the log says so,
 * which on the first bring-up it does after the brokers are up. Until then nothing is consumed either, because a record that
 * the decision maker could not read would stay unread in its journal. A node of a release that is older than the schemas in
 * force waits for good: it could neither read the others' beats nor decide.
 */
public final class IdsFirst implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IdsFirst.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    private final SchemaIds ids;
    private final Supplier<Optional<RegisteredSchemas>> log;
    private final Consumer<RegisteredSchemas> inForce;
    private Thread waiting;
    private volatile String said = "the log has not been read yet";

    /**
     * @param log reads which schemas are in force, as it stands on the log; may throw while the log does not answer
     */
    IdsFirst(SchemaIds ids, Supplier<Optional<RegisteredSchemas>> log) {
        this(ids, log, _ -> { });
    }

    /** @param inForce told whenever other schemas are in force than before; must not block */
    IdsFirst(SchemaIds ids, Supplier<Optional<RegisteredSchemas>> log, Consumer<RegisteredSchemas> inForce) {
        this.ids = ids;
        this.log = log;
        this.inForce = inForce;
    }

    /** Returns at once; the services are started by another thread if the ids are not known yet. For one call. */
    synchronized void thenStart(Runnable services) {
        if (ids.areKnown()) {
            services.run();
            return;
        }
        waiting = Thread.ofPlatform().name("schema-ids").start(() -> {
            if (await()) {
                services.run();
            }
        });
    }

    /** Why the services have not been started; empty once they may be. */
    public Optional<String> whyWaiting() {
        return ids.areKnown() ? Optional.empty() : Optional.of("it waits for the schemas in force: " + said);
    }

    /** @return false if closed meanwhile */
    private boolean await() {
        while (!learn()) {
            try {
                Thread.sleep(BETWEEN_LOOKS);
            } catch (InterruptedException closed) {
                return false;
            }
        }
        return !Thread.currentThread().isInterrupted();
    }

    private boolean learn() {
        try {
            Optional<RegisteredSchemas> registered = log.get();
            registered.ifPresentOrElse(ids::learn, () -> say("none are on the log yet; './holdfast up' writes them"));
            registered.filter(known -> ids.areKnown()).ifPresent(this::announce);
        } catch (IllegalArgumentException unusable) {
            say(unusable.getMessage());
        } catch (TimeoutException noAnswer) {
            say("the log does not answer");
        } catch (RuntimeException failed) {
            say(failed.toString());
        }
        return ids.areKnown();
    }

    /** Others were put in force, or the same are told again. What cannot be used changes nothing. */
    void follow(RegisteredSchemas registered) {
        try {
            if (ids.learn(registered)) {
                announce(registered);
            }
        } catch (IllegalArgumentException unusable) {
            LOG.error("{}", unusable.getMessage());
        }
    }

    private void announce(RegisteredSchemas registered) {
        LOG.info("{}", registered.summary());
        inForce.accept(registered);
    }

    /** The same reason is said once, however often it is met. */
    private void say(String reason) {
        if (!reason.equals(said)) {
            LOG.info("the services wait for the schemas in force: {}", reason);
            said = reason;
        }
    }

    /** Waits no longer. Services that are being started are started when this returns. */
    @Override
    public synchronized void close() {
        if (waiting != null) {
            waiting.interrupt();
            try {
                waiting.join();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
