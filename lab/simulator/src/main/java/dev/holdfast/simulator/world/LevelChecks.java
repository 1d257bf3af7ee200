package dev.holdfast.simulator.world;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.FenceCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One incarnation reads the levels of the other nodes, and names its own BMC (F8, F10). */
final class LevelChecks {

    private final Life life;
    private final Reports reports;

    /** By node and digest, what was last reported. */
    private final Map<String, String> said = new HashMap<>();

    /** By suspect node, then by digest, the outlets that were read as on since the suspicion. */
    private final Map<String, Map<String, Set<String>>> readOn = new HashMap<>();

    LevelChecks(Life life, Reports reports) {
        this.life = life;
        this.reports = reports;
    }

    void suspected(String node, List<FenceLevel> levels) {
        readOn.put(node, new HashMap<>());
        check(node, levels, null);
    }

    void forget(String node) {
        readOn.remove(node);
    }

    Set<String> readOn(String node, FenceLevel level) {
        return readOn.getOrDefault(node, Map.of()).getOrDefault(level.digest(), Set.of());
    }

    /** @param commandId of the command that asked for it; null if none did, and then only news is reported */
    void check(String node, List<FenceLevel> levels, String commandId) {
        for (FenceLevel level : levels) {
            if (node.equals(life.machine.name)) {
                report(node, level, Power.UNKNOWN, level.outlets().isEmpty() ? life.machine.supply.bmc.guid() : null, commandId);
            } else {
                Set<String> on = readOn.getOrDefault(node, new HashMap<>()).computeIfAbsent(level.digest(), digest -> new HashSet<>());
                read(node, level, on, new ArrayList<>(), commandId);
            }
        }
    }

    private void read(String node, FenceLevel level, Set<String> on, List<Power> answers, String commandId) {
        List<String> outlets = LevelSteps.outlets(level);
        if (answers.size() == outlets.size()) {
            Power power = answers.contains(Power.UNKNOWN) ? Power.UNKNOWN : answers.contains(Power.ON) ? Power.ON : Power.OFF;
            PowerSwitch device = life.world.rack.reachedBy(level, outlets.getFirst());
            report(node, level, power, power != Power.UNKNOWN && device instanceof Bmc bmc ? bmc.guid() : null, commandId);
            return;
        }
        String outlet = outlets.get(answers.size());
        AgentRun.start(life, level, new LevelSteps.Run(LevelSteps.Action.STATUS, outlet, Power.ON), null, answer -> {
            if (answer == Power.ON) {
                on.add(outlet);
            }
            answers.add(answer);
            read(node, level, on, answers, commandId);
        });
    }

    private void report(String node, FenceLevel level, Power power, String guid, String commandId) {
        String news = power + " " + guid;
        if (!news.equals(said.put(node + level.digest(), news)) || commandId != null) {
            Instant at = Instant.EPOCH.plusNanos(life.world.now());
            reports.file(new FenceCheck(node, level.name(), life.machine.name, level.digest(), power, guid, Duration.ZERO, "", at, commandId));
        }
    }
}
