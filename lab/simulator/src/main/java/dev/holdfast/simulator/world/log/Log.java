package dev.holdfast.simulator.world.log;

import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.Machine;
import dev.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The brokers, seen from outside: topics that take and give records while a majority of the nodes is connected, and
 * stand still otherwise.
 */
public final class Log {

    public final Topic heartbeats = new Topic("node.heartbeats", true);
    public final Topic settings = new Topic("cluster.settings", false);
    public final Topic specs = new Topic("guest.specs", false);
    public final Topic operator = new Topic("operator.commands", false);
    public final Topic guestReports = new Topic("guest.reports", false);
    public final Topic fenceReports = new Topic("fence.reports", false);
    public final Topic replicaReports = new Topic("replica.reports", false);
    public final Topic guestCommands = new Topic("guest.commands", false);
    public final Topic replicaCommands = new Topic("replica.commands", false);
    public final Topic fenceCommands = new Topic("fence.commands", false);
    /** What nodes follow of all that was decided: settings that came into force, fences, and what power fencing needs. */
    public final Topic events = new Topic("cluster.events", false);
    /** What the decision maker reads. */
    public final List<Topic> inputs =
            List.of(heartbeats, settings, specs, operator, guestReports, fenceReports, replicaReports);

    private final World world;
    private final List<Sending> waiting = new ArrayList<>();
    private long stalledUntil;
    private boolean wasAvailable = true;

    public Log(World world) {
        this.world = world;
    }

    /** One record on its way. */
    public record Sending(
            Machine machine, Topic topic, String key, Message body, long sentAt, LongConsumer onAck, Life life,
            boolean ackLost) {}

    public boolean available() {
        return stalledUntil <= world.now() && 2 * world.connected() > world.machines.size();
    }

    /** The newest beat or lapse of a node; null if there is none. */
    public KnownBeat newestBeat(String node) {
        KnownBeat newest = null;
        for (Logged record : heartbeats.all()) {
            if (record.input().body() instanceof NodeMessage message && message.node().equals(node)) {
                long seq = message instanceof Heartbeat beat ? beat.seq() : 0;
                KnownBeat found = new KnownBeat(message.incarnation(), seq, record.input().at().offset());
                newest = newest == null || found.isNewerThan(newest) ? found : newest;
            }
        }
        return newest;
    }

    public void stall(long nanos) {
        stalledUntil = Math.max(stalledUntil, world.now() + nanos);
        changed();
        world.scheduler.at(stalledUntil, this::changed);
    }

    /** Nodes, links or the log itself have changed: whatever waited for that goes on. */
    public void changed() {
        boolean now = available();
        if (now && !wasAvailable) {
            List<Sending> held = List.copyOf(waiting);
            waiting.clear();
            // Whose records come first after a stall is left to chance; those of one producer stay in order.
            int first = held.isEmpty() ? 0 : world.chance.below(world.machines.size());
            for (int i = 0; i < world.machines.size(); i++) {
                Machine machine = world.machines.get((first + i) % world.machines.size());
                held.stream().filter(sending -> sending.machine() == machine).forEach(this::arrive);
            }
            world.wakeAll();
        }
        wasAvailable = now;
    }

    /** A record reaches the brokers. */
    public void arrive(Sending sending) {
        if (!available()) {
            waiting.add(sending);
            return;
        }
        long offset = sending.topic().append(sending.key(), sending.body(), world.now());
        if (sending.body() instanceof Heartbeat beat) {
            world.invariants.appended(beat, offset, sending.sentAt(), world.now());
        }
        woken(sending.topic());
        if (!sending.ackLost()) {
            sending.machine().link.acknowledge(sending, offset);
        }
    }

    /** Written by the decision maker or a person, whose way to the log is not simulated. */
    public void write(Topic topic, String key, Message body) {
        topic.append(key, body, world.now());
        woken(topic);
    }

    void woken(Topic topic) {
        for (Reader reader : List.copyOf(topic.readers)) {
            reader.wake();
        }
        world.decider.wake();
    }
}
