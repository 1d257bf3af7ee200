package dev.holdfast.simulator.world;

import dev.holdfast.core.node.Majority;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What the clients of one machine's guests get from them. */
@NullMarked
final class Clients {

    /** A voter that has worked for so long has probed the guests of a silent node. */
    private static final long PROBED_AFTER = 8 * Chance.SECOND;

    /** The node's own probe gives a guest up after three failures. */
    private static final long NOTICED_AFTER = 3 * Chance.SECOND;

    private final Machine machine;
    private final World world;

    /** By epoch, when a run began to hang. */
    private final Map<Long, Long> hungSince = new HashMap<>();

    /** The runs that hang, and of which the voters cannot know that they ever answered. */
    private final Set<Long> unprobed = new HashSet<>();

    private long noCarrierUntil;
    private long answersSince;

    Clients(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
    }

    void loseCarrier(long nanos) {
        world.note(() -> machine + ": its guests have no carrier");
        noCarrierUntil = Math.max(noCarrierUntil, world.now() + nanos);
        tellJudges();
    }

    boolean hasCarrier() {
        return noCarrierUntil <= world.now();
    }

    void hang(String guest) {
        Long epoch = living().get(guest);
        if (epoch != null && hungSince.putIfAbsent(epoch, world.now()) == null) {
            world.note(() -> machine + ": " + guest + " hangs");
            long probing = world.machines.stream()
                    .filter(other -> other != machine && other.life != null && other.life.hasWorkedFor(PROBED_AFTER))
                    .filter(other -> world.settings().voters().contains(other.name))
                    .count();
            if (probing < Majority.WITNESSES || world.now() - answersSince < PROBED_AFTER) {
                unprobed.add(epoch);
            }
            tellJudges();
        }
    }

    boolean hangs(long epoch) {
        return hungSince.containsKey(epoch);
    }

    void repair() {
        noCarrierUntil = 0;
        hungSince.clear();
        answersSince = world.now();
    }

    private Map<String, Long> living() {
        return machine.guard == null ? Map.of() : machine.guard.guests().living();
    }

    /** Whether that run answers a client. */
    boolean answers(String guest, long epoch) {
        return hasCarrier()
                && !hangs(epoch)
                && machine.diskHangs() == 0
                && machine.suspendedUntil <= world.now()
                && machine.guard != null
                && machine.guard.guests().runs(guest, epoch);
    }

    /** Once a second: the node's own probes find the guests that hang. */
    void check() {
        Life life = machine.life;
        living().forEach((guest, epoch) -> {
            if (life != null
                    && life.isAtWork()
                    && world.now() - hungSince.getOrDefault(epoch, world.now()) > NOTICED_AFTER) {
                life.run(() -> life.orders.work(guest).health(false));
            }
        });
        answersSince = hasCarrier() ? answersSince : world.now();
        tellJudges();
    }

    /** To be called whenever a run may have stopped answering. */
    void tellJudges() {
        Set<Long> answering = new HashSet<>();
        living().forEach((guest, epoch) -> {
            if (answers(guest, epoch)) {
                answering.add(epoch);
            }
        });
        world.invariants.guard(new GuardStep.Answering(
                machine.name, answering, Set.copyOf(hungSince.keySet()), Set.copyOf(unprobed), world.now()));
    }
}
