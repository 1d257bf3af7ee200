package dev.holdfast.recovery;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.host.lookup.NodeMemory;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What machines can have on this node in all: what is available, and what those that run here hold. For one thread. */
final class MemoryForMachines {

    private static final long LEAST_STEP = 64L << 20;
    private static final long MOST_STEP = 1L << 30;
    private static final int STEPS = 64;

    private final Supplier<NodeMemory> memory;
    private final Supplier<Map<Long, Long>> guard;
    private final LongUnaryOperator heldBy;
    private Map<Long, Long> pids = Map.of();
    private long step = LEAST_STEP;

    /** @param guard the process of each run, by its epoch; it reads the whole process table for that */
    MemoryForMachines(Supplier<NodeMemory> memory, Supplier<Map<Long, Long>> guard, LongUnaryOperator heldBy) {
        this.memory = memory;
        this.guard = guard;
        this.heldBy = heldBy;
    }

    static MemoryForMachines of(GuardClient guard) {
        return new MemoryForMachines(NodeMemory::now, () -> pids(guard), NodeMemory::heldBy);
    }

    private static Map<Long, Long> pids(GuardClient guard) {
        List<GuestView> runs = guard.list() instanceof Answer.Given<List<GuestView>> given ? given.value() : List.of();
        return runs.stream()
                .filter(run -> run.main() != null)
                .collect(Collectors.toMap(
                        GuestView::epoch, run -> (long) run.main().pid(), (one, _) -> one));
    }

    long bytes(String node, List<GuestState> machines) {
        List<Long> epochs = machines.stream()
                .flatMap(machine -> machine.runners().stream())
                .filter(runner -> runner.node().equals(node))
                .map(runner -> runner.epoch())
                .toList();
        if (!pids.keySet().containsAll(epochs)) {
            pids = guard.get();
        }
        long held = epochs.stream()
                .filter(pids::containsKey)
                .mapToLong(epoch -> heldBy.applyAsLong(pids.get(epoch)))
                .sum();
        NodeMemory now = memory.get();
        step = Math.clamp(Long.highestOneBit(now.total()) / STEPS, LEAST_STEP, MOST_STEP);
        return Math.min(now.total(), now.available() + held);
    }

    /** Never more than there is. */
    long rounded(long bytes) {
        return bytes / step * step;
    }

    /** Whether the reported figure is too high by now, or much too low. A value at the edge of a step is no news. */
    boolean hasLeft(long reported, long bytes) {
        return bytes < reported || bytes >= reported + 2 * step;
    }
}
