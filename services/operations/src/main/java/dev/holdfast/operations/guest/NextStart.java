package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.spec.GuestSpecText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What becomes of each field of the guest's file when it is changed while the guest runs. */
public final class NextStart {

    /** When a change counts. */
    public enum Effect {
        /** The cluster decides by it, or the node follows it on the log. */
        AT_ONCE,
        /** The node knows it from the order that started the guest. */
        NEXT_START,
        REFUSED
    }

    /** By the names in the file. The entries of a list have no number here. */
    public static final Map<String, Effect> FIELDS = table(Map.of(
            Effect.AT_ONCE,
            """
            requestedState maxDataLoss drill machine.disks.size
            probe.kind probe.path probe.leastStatus probe.mostStatus probe.url probe.user probe.password probe.query
            probe.command probe.interval probe.timeout probe.failuresBeforeDown probe.startWithin
            restart.maxRestarts restart.window restart.backOff restart.maxBackOff restart.maxRelocations
            restart.relocationWindow restart.onShutdown restart.retryError
            replication.targets replication.keepDivergent
            nodes.allowed nodes.preferred nodes.failback nodes.leaveUnfitPool
            backup.to backup.every backup.at backup.zone backup.prove
            backup.keep.daily backup.keep.weekly backup.keep.monthly
            """,
            Effect.NEXT_START,
            """
            command environment user group memory cpus volume address interface port stopGrace
            replication.interval replication.maxPause replication.keep replication.keepTargets
            replication.freeze replication.thaw replication.hookTimeout replication.onHookFailure
            machine.memory machine.cpus machine.cpu machine.type machine.firmware machine.agent machine.clock
            machine.freeze machine.accelerator machine.disks.file machine.disks.kind machine.disks.bus
            machine.network.bridge machine.network.forward machine.network.mac machine.network.model
            """,
            Effect.REFUSED,
            "name storedAs"));

    private NextStart() {}

    private static Map<String, Effect> table(Map<Effect, String> fields) {
        Map<String, Effect> table = new HashMap<>();
        fields.forEach((effect, names) -> Stream.of(names.split("\\s+")).forEach(name -> table.put(name, effect)));
        return Map.copyOf(table);
    }

    /** The changes that wait for the next start; none if the guest does not run. */
    public static List<String> of(GuestState known, GuestSpec changed) {
        if (known.runners().isEmpty()) {
            return List.of();
        }
        List<String> later = new ArrayList<>(between(known.spec(), changed));
        // It is not moved for that.
        if (!changed.nodes().allowed().equals(known.spec().nodes().allowed())
                && !changed.nodes().allows(known.runners().getFirst().node())) {
            later.add("nodes.allowed");
        }
        return later;
    }

    static List<String> between(GuestSpec running, GuestSpec changed) {
        Map<String, List<Object>> before = fields(running);
        Map<String, List<Object>> after = fields(changed);
        return Stream.concat(
                        Stream.concat(after.keySet().stream(), before.keySet().stream())
                                .filter(field -> !Objects.equals(before.get(field), after.get(field)))
                                .filter(field -> FIELDS.getOrDefault(field, Effect.NEXT_START) == Effect.NEXT_START)
                                .map(field -> field.startsWith("machine.") ? "machine" : field),
                        Stream.of("probe").filter(_ -> !fits(running, changed)))
                .distinct()
                .toList();
    }

    /** A probe may need something else that has changed with it, as an agent. */
    private static boolean fits(GuestSpec running, GuestSpec changed) {
        try {
            running.with(GuestSpec::probe, changed.probe());
            return true;
        } catch (InvalidGuestSpec ofNextStart) {
            return false;
        }
    }

    /** Per field its value; in a list of sections one for each entry that has it, with the entry's number. */
    static Map<String, List<Object>> fields(GuestSpec spec) {
        Map<String, List<Object>> fields = new LinkedHashMap<>();
        GuestSpecText.fields(spec).forEach((name, value) -> collect(name, 0, value, fields));
        return fields;
    }

    private static void collect(String field, int entry, Object value, Map<String, List<Object>> fields) {
        if (!FIELDS.containsKey(field) && value instanceof Map<?, ?> section) {
            section.forEach((name, inner) -> collect(field + "." + name, entry, inner, fields));
        } else if (!FIELDS.containsKey(field) && value instanceof List<?> list) {
            IntStream.range(0, list.size()).forEach(at -> collect(field, at, list.get(at), fields));
        } else {
            fields.computeIfAbsent(field, _ -> new ArrayList<>()).add(List.of(entry, value));
        }
    }
}
