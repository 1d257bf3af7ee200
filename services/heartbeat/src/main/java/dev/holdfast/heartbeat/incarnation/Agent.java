package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.core.agent.RestartPause;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.guard.client.AgentGuard;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.PromiseStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's heartbeat, one incarnation after the other; recovery and replication follow. After a lapse it begins again, as
 * soon as the guard has verified the death of all guests and the log answers, with a pause that doubles from one to
 * thirty seconds while incarnations keep ending early.
 */
public final class Agent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    /** Measures and spends the time between two incarnations. */
    interface Timer {

        Timer SYSTEM = new Timer() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void sleep(Duration pause) throws InterruptedException {
                Thread.sleep(pause);
            }
        };

        long nanos();

        void sleep(Duration pause) throws InterruptedException;
    }

    private final Surroundings around;
    private final AgentGuard.Connector guards;
    private final Timer timer;
    private volatile boolean stopping;
    private volatile IncarnationShell life;
    private volatile String refused;
    private volatile Thread thread;

    public Agent(Surroundings around) {
        this(around, listener -> GuardClient.connect(around.facts().run(), "heartbeat", listener), Timer.SYSTEM);
    }

    Agent(Surroundings around, AgentGuard.Connector guards, Timer timer) {
        this.around = around;
        this.guards = guards;
        this.timer = timer;
    }

    public void start() {
        thread = Thread.ofPlatform().name("agent").start(this::run);
    }

    /** Why this node must not begin an incarnation; empty if it may. */
    public Optional<String> refusal() {
        return Optional.ofNullable(refused);
    }

    /** The present incarnation in the form {@code boot.k}; empty between two. */
    public Optional<String> incarnation() {
        return Optional.ofNullable(life).map(IncarnationShell::current).map(Object::toString);
    }

    /** Whether guests can be started here now: lease held, guard armed. */
    public boolean takesGuests() {
        IncarnationShell present = life;
        return present != null && present.sender().mayStartGuests();
    }

    /** Sends the next heartbeat now, if an incarnation lives. Does not block. */
    public void beatEarly() {
        IncarnationShell present = life;
        if (present != null) {
            present.sender().beatEarly();
        }
    }

    /** What is left of the lease; zero between two incarnations. Takes no lock. */
    public Duration leaseMargin() {
        IncarnationShell present = life;
        return present == null ? Duration.ZERO : present.sender().leaseMargin();
    }

    /** What is left until the guard kills all guests unless it is fed; zero if it is not armed. Takes no lock. */
    public Duration guardMargin() {
        IncarnationShell present = life;
        return present == null ? Duration.ZERO : present.guardMargin();
    }

    /** What the guard says of its lease; empty unless it is armed. Takes no lock. */
    public Optional<PromiseStatus> promises() {
        return Optional.ofNullable(life).flatMap(IncarnationShell::promises);
    }

    /**
     * Whether its thread ended though nobody stopped it: no incarnation will begin any more in this process. One that
     * must not begin is not broken, it waits for a person.
     */
    public boolean isBroken() {
        Thread started = thread;
        return started != null && started.getState() == Thread.State.TERMINATED && !stopping && refused == null;
    }

    private void run() {
        RestartPause pause = new RestartPause();
        while (!stopping) {
            long begun = timer.nanos();
            boolean backsOff = false;
            try {
                liveOnce();
                backsOff = true;
            } catch (Refused refusal) {
                refused = refusal.getMessage();
                LOG.error("This node cannot join the cluster: {}", refused);
                if (!refusal.isProvisional()) {
                    return;
                }
                backsOff = true;
            } catch (IOException | RuntimeException failed) {
                LOG.info("Not ready to join the cluster, retrying: {}", failed.toString());
            } catch (InterruptedException closed) {
                return;
            }
            Duration lasted = Duration.ofNanos(timer.nanos() - begun);
            if (!sleep(backsOff ? pause.afterEnd(lasted) : pause.afterFailedAttempt(lasted))) {
                return;
            }
        }
    }

    private void liveOnce() throws Refused, IOException, InterruptedException {
        try (DecisionNews news = new DecisionNews(
                around.facts().node(), around.clients().reader("decision-news"), around.decoder())) {
            news.position();
            Optional<ClusterSettings> settings = around.log().settings();
            if (settings.isEmpty()) {
                throw new IOException("there are no cluster settings yet");
            }
            String cluster = settings.get().clusterId();
            if (!cluster.equals(around.facts().clusterId())) {
                throw new Refused("the brokers belong to cluster " + cluster + ", but this node belongs to cluster "
                        + around.facts().clusterId() + ". Check the broker addresses.");
            }
            live(settings.get(), news);
        }
    }

    private void live(ClusterSettings settings, DecisionNews news) throws Refused, IOException, InterruptedException {
        try (IncarnationShell next = new IncarnationShell(around, settings, guards)) {
            next.begin();
            refused = null;
            news.follow(next);
            life = next;
            next.awaitEnd();
        } finally {
            life = null;
        }
    }

    private boolean sleep(Duration pause) {
        try {
            timer.sleep(pause);
            return !stopping;
        } catch (InterruptedException closed) {
            return false;
        }
    }

    /** Ends the present incarnation in an orderly way and begins no other. */
    public void stop(String why) throws InterruptedException {
        stopping = true;
        IncarnationShell present = life;
        if (present != null) {
            present.stop(why);
        }
        close();
    }

    @Override
    public void close() {
        stopping = true;
        if (thread != null) {
            thread.interrupt();
            try {
                thread.join(Duration.ofSeconds(10));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
