package dev.holdfast.simulator.world.power;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.simulator.world.Life;
import dev.holdfast.simulator.world.Reports;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** One incarnation reads the levels of the other nodes, and names its own BMC (F8, F10). */
final class LevelChecks {

    private final Life life;
    private final Reports reports;

    /** By suspect node, then by digest, the outlets that were read as on since the suspicion. */
    private final Map<String, Map<String, Set<String>>> readOn = new HashMap<>();

    LevelChecks(Life life, Reports reports) {
        this.life = life;
        this.reports = reports;
    }

    void suspected(String node, List<FenceLevel> levels) {
        Map<String, Set<String>> since = new HashMap<>();
        readOn.put(node, since);
        for (FenceLevel level : node.equals(life.machine.name) ? List.<FenceLevel>of() : levels) {
            read(level, new LinkedHashMap<>(), answers -> {
                answers.values().removeIf(answer -> answer != Power.ON);
                since.put(level.digest(), answers.keySet());
            });
        }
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
                report(
                        node,
                        level,
                        Power.UNKNOWN,
                        level.outlets().isEmpty() ? life.machine.supply.bmc.guid() : null,
                        commandId);
                continue;
            }
            read(level, new LinkedHashMap<>(), answers -> {
                Set<Power> said = new HashSet<>(answers.values());
                Power power = said.size() == 1 ? said.iterator().next() : Power.UNKNOWN;
                PowerSwitch device = life.world.rack.reachedBy(
                        level, LevelSteps.outlets(level).getFirst());
                report(
                        node,
                        level,
                        power,
                        power != Power.UNKNOWN && device instanceof Bmc bmc ? bmc.guid() : null,
                        commandId);
            });
        }
    }

    private void read(FenceLevel level, Map<String, Power> answers, Consumer<Map<String, Power>> then) {
        List<String> outlets = LevelSteps.outlets(level);
        if (answers.size() == outlets.size()) {
            then.accept(answers);
            return;
        }
        String outlet = outlets.get(answers.size());
        AgentRun.start(life, level, new LevelSteps.Run(LevelSteps.Action.STATUS, outlet, Power.ON), null, answer -> {
            answers.put(outlet, answer);
            read(level, answers, then);
        });
    }

    private void report(String node, FenceLevel level, Power power, String guid, String commandId) {
        String by = life.machine.name;
        LevelReading known = life.world
                .committed()
                .node(node)
                .fencingOrNone()
                .level(level)
                .readings()
                .get(by);
        if (commandId != null || known == null || known.power() != power || !Objects.equals(known.machine(), guid)) {
            Instant at = Instant.EPOCH.plusNanos(life.world.now());
            reports.file(new FenceCheck(
                    node, level.name(), by, level.digest(), power, guid, Duration.ZERO, "", at, commandId));
        }
    }
}
