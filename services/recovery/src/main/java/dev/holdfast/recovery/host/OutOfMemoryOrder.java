package dev.holdfast.recovery.host;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.guard.protocol.GuestView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has Linux end the guests with the lowest priority first when memory runs out. A score of 1000 outweighs any size
 * (oom_score_adj in proc(5)), so only the lowest priority gets one.
 */
final class OutOfMemoryOrder {

    private static final Logger LOG = LoggerFactory.getLogger(OutOfMemoryOrder.class);
    private static final String FIRST = "1000";
    private static final String USUAL = "0";

    private OutOfMemoryOrder() {}

    static void apply(List<GuestView> running, Function<String, Optional<GuestState>> known) {
        Map<String, Integer> priorities = new HashMap<>();
        Map<String, List<Long>> processes = new HashMap<>();
        for (GuestView view : running) {
            known.apply(view.guest())
                    .ifPresent(
                            guest -> priorities.put(view.guest(), guest.spec().priority()));
            processes.put(
                    view.guest(),
                    view.processes().stream().map(each -> (long) each.pid()).toList());
        }
        apply(priorities, processes::get);
    }

    /** @param priorities of the guests that run here, by name */
    static void apply(Map<String, Integer> priorities, Function<String, List<Long>> processes) {
        IntSummaryStatistics range =
                priorities.values().stream().mapToInt(Integer::intValue).summaryStatistics();
        Set<String> first = priorities.keySet().stream()
                .filter(guest -> priorities.get(guest) == range.getMin() && range.getMin() < range.getMax())
                .collect(Collectors.toSet());
        for (String guest : priorities.keySet()) {
            processes.apply(guest).forEach(pid -> set(pid, first.contains(guest)));
        }
    }

    /** Any other score is the guest's own choice, and stays unless the guest is to end first. */
    private static void set(long pid, boolean isFirst) {
        Path score = Path.of("/proc", Long.toString(pid), "oom_score_adj");
        try {
            if (isFirst != Files.readString(score).strip().equals(FIRST)) {
                Files.writeString(score, isFirst ? FIRST : USUAL, StandardOpenOption.WRITE);
            }
        } catch (IOException ended) {
            LOG.debug("Process {} keeps its score: {}", pid, ended.toString());
        }
    }
}
