package dev.holdfast.simulator.world.power;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.simulator.world.Machine;
import java.util.ArrayList;
import java.util.List;

/** How one machine gets its power: through one or two outlets, and past a BMC that lives on them too. */
public final class Supply {

    final Machine machine;

    /** The outlets that its cables are in. Empty without power fencing: then nobody switches them. */
    final List<Outlet> outlets = new ArrayList<>();

    public final Bmc bmc = new Bmc(this);

    /** Whether it would run if no fence device had switched it off. */
    public boolean plugged;

    public Supply(Machine machine) {
        this.machine = machine;
    }

    boolean hasCurrent() {
        return outlets.isEmpty() || outlets.stream().anyMatch(Outlet::isOn);
    }

    public boolean isSwitchedOn() {
        return hasCurrent() && bmc.isOn();
    }

    /** Its BMC and its outlets. */
    List<PowerSwitch> switches() {
        List<PowerSwitch> all = new ArrayList<>(outlets);
        all.add(bmc);
        return all;
    }

    void plugInto(List<Outlet> others) {
        outlets.forEach(outlet -> outlet.feeds = outlet.feeds == this ? null : outlet.feeds);
        outlets.clear();
        outlets.addAll(others);
        outlets.forEach(outlet -> outlet.feeds = this);
    }

    /**
     * One of its switches has moved.
     *
     * @param order by which order; null if by none
     */
    void switched(FenceNode order) {
        if (!hasCurrent()) {
            bmc.forget();
        }
        if (!isSwitchedOn()) {
            machine.losePower(order);
        } else if (plugged) {
            machine.powerOn();
        }
    }
}
