package dev.holdfast.core.model.promise;

import dev.holdfast.core.promise.GuardLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/** One moment of the model. Witnesses are sorted, so that two worlds that differ only in their names are one. */
record World(Holder x, List<Witness> witnesses, Known known) {
    /**
     * What the decision maker knows of x.
     *
     * @param silence the lease and watchdog time that T allows for
     * @param version of the settings in its newest heartbeat
     * @param discharged whether its guests may start elsewhere
     */
    record Known(Duration silence, long version, boolean discharged) {}

    World sorted() {
        List<Witness> sorted = new ArrayList<>(witnesses);
        sorted.sort(Comparator.comparingInt(Witness::kind).thenComparingInt(Witness::hashCode));
        return new World(x, List.copyOf(sorted), known);
    }

    World with(Holder.Guard guard) {
        return new World(new Holder(guard, x.services()), witnesses, known);
    }

    World with(Holder.Services services) {
        return new World(new Holder(x.guard(), services), witnesses, known);
    }

    World with(int place, Witness witness) {
        List<Witness> changed = new ArrayList<>(witnesses);
        changed.set(place, witness);
        return new World(x, changed, known);
    }

    World withEach(UnaryOperator<Witness> change) {
        List<Witness> changed = new ArrayList<>(witnesses);
        changed.replaceAll(change);
        return new World(x, changed, known);
    }

    /** The lease of x with its promises. */
    GuardLease lease() {
        GuardLease lease = x.guard().lease();
        for (int place = 0; place < witnesses.size(); place++) {
            Asked held = witnesses.get(place).datagrams().held();
            lease = held == null ? lease : lease.promised(Reader.WITNESSES.get(place), held.ask());
        }
        return lease;
    }
}
