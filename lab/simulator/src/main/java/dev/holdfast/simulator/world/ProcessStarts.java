package dev.holdfast.simulator.world;

import dev.holdfast.core.guard.StartTimeout;
import dev.holdfast.core.promise.CrashCount;
import dev.holdfast.simulator.world.engine.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The supervisor of one machine, as far as it concerns processes that crash, or hang in their start. */
@NullMarked
final class ProcessStarts {

    private static final long POLL = 2 * Chance.SECOND;

    private final Machine machine;
    private final World world;
    private final List<Duration> crashed = new ArrayList<>();

    /** Null unless a process hangs in its start. */
    private @Nullable StartTimeout hung;

    ProcessStarts(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
    }

    private Duration now() {
        return Duration.ofNanos(world.now());
    }

    void noteCrash(Life ended) {
        if (ended.hasWorkedFor(CrashCount.COUNTS_AFTER.toNanos())) {
            crashed.add(Duration.ofNanos(ended.begunAt()));
        }
    }

    int crashes() {
        return CrashCount.of(crashed, now());
    }

    boolean hangs() {
        return hung != null;
    }

    /** The services die, and the next process hangs until it is killed. */
    void hangNext() {
        if (hung == null) {
            world.note(() -> machine + ": its next process hangs in its start");
            hung = StartTimeout.idle(now());
            machine.keepServicesAway(0);
            world.in(POLL, this::poll);
        }
    }

    private void poll() {
        if (hung == null) {
            return;
        }
        boolean isAwaited = machine.guard != null && machine.guard.state().isGuarding();
        hung = isAwaited ? hung : StartTimeout.idle(now());
        if (hung.isOver(now())) {
            world.rule("HUNG_START_KILLED");
            endHang();
        } else {
            world.in(POLL, this::poll);
        }
    }

    private void endHang() {
        if (hung != null) {
            hung = null;
            machine.keepServicesAway(0);
        }
    }

    /** After a repair or a boot, no crash counts any more. */
    void repair() {
        crashed.clear();
        endHang();
    }
}
