package dev.holdfast.fencing;

import dev.holdfast.core.event.ClusterEvent.SettingsApplied;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent.FenceCheckOrdered;
import dev.holdfast.core.event.FenceEvent.FencingWithdrawn;
import dev.holdfast.core.event.FenceEvent.PowerOrder;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.fencing.agent.FenceDevices;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Power fencing on a node, for one incarnation after the other. It has no reader of its own, and no method blocks. */
public final class FenceService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FenceService.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final int MOST_READINGS_AT_ONCE = 3;

    private final FenceDevices devices;
    private final Map<String, PowerOrders.Heard> heard = new ConcurrentHashMap<>();

    /** By victim, the order that was read between two incarnations: it may be for the one that is about to begin. */
    private final Map<String, PowerOrder> waiting = new HashMap<>();

    private Present present;

    public FenceService(FenceDevices devices) {
        this.devices = devices;
    }

    /** Works for that incarnation until {@link #end}. */
    public synchronized void begin(FenceHost host) {
        end();
        present = new Present(host);
        present.looker.start();
        waiting.values().forEach(present.orders::see);
        waiting.clear();
    }

    /** The incarnation is over: its agents are killed. */
    public synchronized void end() {
        if (present != null) {
            present.end();
            present = null;
        }
    }

    /** Takes each heartbeat that the node reads. */
    public void heard(Heartbeat beat, long offset) {
        heard.put(beat.node(), new PowerOrders.Heard(beat.incarnation(), offset));
    }

    /** Takes each decision that the node reads. */
    public synchronized void see(Decision decision) {
        if (present != null) {
            present.see(decision.event());
        } else if (decision.event() instanceof PowerOrder order) {
            waiting.put(order.node(), order);
        } else if (decision.event() instanceof FencingWithdrawn withdrawn) {
            waiting.remove(withdrawn.node());
        }
    }

    @Override
    public void close() {
        end();
    }

    /** The work for one incarnation. */
    private final class Present {

        private final ThreadPoolExecutor readers = new ThreadPoolExecutor(
                MOST_READINGS_AT_ONCE,
                MOST_READINGS_AT_ONCE,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("fence-check").factory());
        private final Thread looker = Thread.ofPlatform().daemon().name("fence").unstarted(this::run);
        private final LevelChecks checks;
        private final PowerOrders orders;
        private final Retests retests;

        Present(FenceHost host) {
            readers.allowCoreThreadTimeOut(true);
            checks = new LevelChecks(host, devices, readers, System::nanoTime, InstantSource.system());
            // The writer learns of a dead leader only by writing, which takes up to 1.5 s. The node's report on
            // itself lets that happen while the agents run.
            orders = new PowerOrders(host, devices, heard, LevelSteps.HEAD_START, () -> check(host.node(), null));
            retests = new Retests(host);
        }

        void see(Event event) {
            switch (event) {
                case FenceCheckOrdered ordered -> check(ordered.node(), ordered.commandId());
                case SettingsApplied _ -> LockSupport.unpark(looker);
                default -> orders.see(event);
            }
        }

        private void check(String node, String commandId) {
            checks.ask(node, commandId);
            LockSupport.unpark(looker);
        }

        private void run() {
            String said = "";
            while (!readers.isShutdown()) {
                try {
                    checks.look();
                    retests.look(ZonedDateTime.now());
                } catch (RuntimeException failed) {
                    if (!readers.isShutdown() && !said.equals(failed.toString())) {
                        said = failed.toString();
                        LOG.warn("Cannot check or test the fence levels, retrying: {}", said);
                    }
                }
                LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            }
        }

        void end() {
            orders.end();
            readers.shutdownNow();
            looker.interrupt();
        }
    }
}
