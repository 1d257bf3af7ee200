package dev.holdfast.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps.Action;
import dev.holdfast.core.fence.Power;
import dev.holdfast.fencing.agent.AgentAnswer;
import dev.holdfast.fencing.agent.FenceDevices;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A BMC and a PDU in memory. An outlet is named by its level and its number: bmc, pdu4. */
final class FakeDevices implements FenceDevices {

    static final FenceLevel BMC =
            new FenceLevel("bmc", "fence_ipmilan", Map.of(), Map.of(), List.of(), Duration.ofMinutes(2));
    static final FenceLevel PDU =
            new FenceLevel("pdu", "fence_apc_snmp", Map.of(), Map.of(), List.of("4", "12"), Duration.ofMinutes(2));

    /** Such as "OFF pdu4", and "killed bmc" for a run that hung. */
    final List<String> runs = new CopyOnWriteArrayList<>();

    final Set<String> off = ConcurrentHashMap.newKeySet();
    final Set<String> failing = ConcurrentHashMap.newKeySet();
    final Set<String> hanging = ConcurrentHashMap.newKeySet();

    @Override
    public AgentAnswer ask(FenceLevel level, Action action, String outlet) throws InterruptedException {
        String name = level.name() + outlet;
        boolean hangs = hanging.contains(name);
        runs.add(action + " " + name);
        if (hangs) {
            try {
                Thread.sleep(level.timeout());
            } finally {
                runs.add("killed " + name);
            }
        }
        if (failing.contains(name)) {
            return AgentAnswer.failed("no answer");
        }
        if (action == Action.OFF) {
            off.add(name);
        } else if (action == Action.ON) {
            off.remove(name);
        }
        return AgentAnswer.of(off.contains(name) ? Power.OFF : Power.ON);
    }

    @Override
    public Optional<String> machine(FenceLevel level) {
        return Optional.empty();
    }

    @Override
    public Optional<String> ownMachine(FenceLevel level) {
        return Optional.of("own");
    }

    void await(String run) throws InterruptedException {
        while (!runs.contains(run)) {
            Thread.sleep(2);
        }
    }
}
