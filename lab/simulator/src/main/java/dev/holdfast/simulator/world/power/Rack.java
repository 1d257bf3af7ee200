package dev.holdfast.simulator.world.power;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.simulator.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The PDU and the addresses of the BMCs: where the settings of a level physically lead. */
public final class Rack {

    static final String BMC = "bmc";
    static final String PDU = "pdu";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Each waits for the next order that a node begins to carry out. */
    final List<BiConsumer<Machine, FenceNode>> traps = new ArrayList<>();

    private final Map<String, Outlet> outlets = new LinkedHashMap<>();
    private final Map<String, Bmc> bmcs = new LinkedHashMap<>();

    /**
     * Cables the machine, and returns its levels as they are right.
     *
     * @param kinds {@link #BMC} and {@link #PDU}, in the order in which they are tried
     */
    public List<FenceLevel> install(Machine machine, List<String> kinds, int supplies) {
        machine.supply.plugInto(freeOutlets(supplies));
        bmcs.put(machine.name, machine.supply.bmc);
        return kinds.stream()
                .map(kind -> kind.equals(PDU)
                        ? pdu(machine.supply.outlets)
                        : new FenceLevel(
                                BMC, "fence_ipmilan", Map.of("ip", machine.name), Map.of(), List.of(), TIMEOUT))
                .toList();
    }

    static FenceLevel pdu(List<Outlet> named) {
        List<String> names = named.stream().map(outlet -> outlet.name).toList();
        return new FenceLevel(PDU, "fence_apc_snmp", Map.of("ip", PDU), Map.of(), names, TIMEOUT);
    }

    List<Outlet> freeOutlets(int count) {
        List<Outlet> free = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Outlet outlet = new Outlet(String.valueOf(outlets.size() + 1));
            outlets.put(outlet.name, outlet);
            free.add(outlet);
        }
        return free;
    }

    PowerSwitch reachedBy(FenceLevel level, String outlet) {
        return level.outlets().isEmpty() ? bmcs.get(level.options().get("ip")) : outlets.get(outlet);
    }

    /** Whether the level switches all the power of that machine, and nothing else. */
    boolean leadsTo(FenceLevel level, Machine machine) {
        return level.outlets().isEmpty()
                ? reachedBy(level, LevelSteps.NO_OUTLET) == machine.supply.bmc
                : level.outlets().stream().map(outlets::get).toList().equals(machine.supply.outlets);
    }

    /** Each of the two is plugged into the outlets of the other. */
    void swapCables(Machine one, Machine other) {
        List<Outlet> ofOne = List.copyOf(one.supply.outlets);
        one.supply.plugInto(List.copyOf(other.supply.outlets));
        other.supply.plugInto(ofOne);
        one.supply.switched(null);
        other.supply.switched(null);
    }

    /** It is plugged into outlets that no level names. */
    public void moveCables(Machine machine) {
        machine.supply.plugInto(freeOutlets(machine.supply.outlets.size()));
        machine.supply.switched(null);
    }

    void swapBmcs(Machine one, Machine other) {
        bmcs.put(one.name, bmcs.put(other.name, bmcs.get(one.name)));
    }

    List<PowerSwitch> switches() {
        return Stream.<PowerSwitch>concat(outlets.values().stream(), bmcs.values().stream())
                .toList();
    }

    /** Every device works again. What is off stays off. */
    public void repair() {
        traps.clear();
        outlets.values().forEach(outlet -> outlet.confusedUntil = 0);
        bmcs.values().forEach(bmc -> bmc.silentUntil = 0);
        for (PowerSwitch each : switches()) {
            each.lateUntil = 0;
            each.touchedAfter = 0;
        }
    }
}
