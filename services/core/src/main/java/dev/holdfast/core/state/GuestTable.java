package dev.holdfast.core.state;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.sorted.SortedTree;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The guests of a state by name, with indexes that save a turn from reading them all. The indexes follow from the guests alone:
 * they are not stored, and two tables of equal guests give equal answers.
 */
final class GuestTable extends AbstractMap<String, GuestState> implements SortedTree.Holder<GuestState> {

    private static final GuestTable EMPTY = new GuestTable(
            SortedTree.empty(), SortedTree.empty(), SortedTree.empty(), QuoteCounts.NONE, 0, 0, SortedTree.empty());

    private final SortedTree<GuestState> guests;
    private final SortedTree<Share> shares;
    private final SortedTree<Boolean> unsettled;
    private final QuoteCounts quotes;
    private final int backedUp;
    private final int prioritized;
    /** For each name, the guests whose order or rules have it. */
    private final SortedTree<SortedTree<Boolean>> naming;

    /**
     * What one node has of the guests.
     *
     * @param names of those that may run on it
     * @param oldest no runner on it is of an older incarnation; null if it has no runner
     */
    private record Share(SortedTree<Boolean> names, Incarnation oldest, NodeLoad load) {

        static final Share NONE = new Share(SortedTree.empty(), null, NodeLoad.NONE);

        Share with(GuestState guest, String node) {
            Incarnation first = oldest;
            for (Runner runner : guest.runners()) {
                if (runner.node().equals(node) && (first == null || first.isNewerThan(runner.incarnation()))) {
                    first = runner.incarnation();
                }
            }
            return new Share(guest.mayRunOn(node) ? names.with(guest.name(), true) : names, first, load.plus(guest));
        }

        Share without(GuestState guest) {
            SortedTree<Boolean> left = names.without(guest.name());
            return new Share(left, left.isEmpty() ? null : oldest, load.minus(guest));
        }
    }

    private GuestTable(
            SortedTree<GuestState> guests,
            SortedTree<Share> shares,
            SortedTree<Boolean> unsettled,
            QuoteCounts quotes,
            int backedUp,
            int prioritized,
            SortedTree<SortedTree<Boolean>> naming) {
        this.prioritized = prioritized;
        this.naming = naming;
        this.guests = guests;
        this.shares = shares;
        this.unsettled = unsettled;
        this.quotes = quotes;
        this.backedUp = backedUp;
    }

    /** The same map if it is a table already. */
    static GuestTable of(Map<String, GuestState> guests) {
        if (guests instanceof GuestTable table) {
            return table;
        }
        GuestTable table = EMPTY;
        for (GuestState guest : guests.values()) {
            table = table.with(guest);
        }
        return table;
    }

    GuestTable with(GuestState guest) {
        return changed(guests.with(guest.name(), guest), guest.name(), guest);
    }

    GuestTable without(String name) {
        return changed(guests.without(name), name, null);
    }

    /** @param after null if the guest is gone */
    private GuestTable changed(SortedTree<GuestState> next, String name, GuestState after) {
        GuestState before = guests.get(name);
        SortedTree<Boolean> open = unsettled;
        if (isUnsettled(before) != isUnsettled(after)) {
            open = isUnsettled(after) ? unsettled.with(name, true) : unsettled.without(name);
        }
        return new GuestTable(
                next,
                takeSameRoom(before, after) ? shares : sharesAfter(before, after),
                open,
                quotes.after(before, after),
                backedUp - backupsOf(before) + backupsOf(after),
                prioritized - prioritiesOf(before) + prioritiesOf(after),
                before != null && after != null && before.spec() == after.spec() ? naming : namingAfter(before, after));
    }

    private SortedTree<SortedTree<Boolean>> namingAfter(GuestState before, GuestState after) {
        SortedTree<SortedTree<Boolean>> next = naming;
        for (String named : before == null ? List.<String>of() : before.spec().namedGuests()) {
            SortedTree<Boolean> left = next.get(named).without(before.name());
            next = left.isEmpty() ? next.without(named) : next.with(named, left);
        }
        for (String named : after == null ? List.<String>of() : after.spec().namedGuests()) {
            next = next.with(
                    named,
                    Objects.requireNonNullElse(next.get(named), SortedTree.<Boolean>empty())
                            .with(after.name(), true));
        }
        return next;
    }

    List<String> naming(String guest) {
        SortedTree<Boolean> names = naming.get(guest);
        return names == null ? List.of() : names.keyList();
    }

    private SortedTree<Share> sharesAfter(GuestState before, GuestState after) {
        SortedTree<Share> next = shares;
        for (String node : nodesOf(before)) {
            next = next.with(node, next.get(node).without(before));
        }
        for (String node : nodesOf(after)) {
            next = next.with(
                    node, Objects.requireNonNullElse(next.get(node), Share.NONE).with(after, node));
        }
        return next;
    }

    private static boolean takeSameRoom(GuestState before, GuestState after) {
        return before != null
                && after != null
                && before.runners().equals(after.runners())
                && Objects.equals(before.destination(), after.destination())
                && before.demand().equals(after.demand())
                && before.machineBytes() == after.machineBytes();
    }

    /** Where it takes room, each node once. */
    private static List<String> nodesOf(GuestState guest) {
        if (guest == null) {
            return List.of();
        }
        List<String> nodes = new ArrayList<>(2);
        if (guest.destination() != null) {
            nodes.add(guest.destination());
        }
        for (Runner runner : guest.runners()) {
            if (!nodes.contains(runner.node())) {
                nodes.add(runner.node());
            }
        }
        return nodes;
    }

    private static boolean isUnsettled(GuestState guest) {
        return guest != null && !Settled.isSettled(guest);
    }

    private static int backupsOf(GuestState guest) {
        return guest == null || guest.backups() == null ? 0 : 1;
    }

    private static int prioritiesOf(GuestState guest) {
        return guest == null || guest.spec().priority() == 0 ? 0 : 1;
    }

    boolean hasPriorities() {
        return prioritized > 0;
    }

    private Share share(String node) {
        return Objects.requireNonNullElse(shares.get(node), Share.NONE);
    }

    List<GuestState> on(String node) {
        List<GuestState> found = new ArrayList<>();
        for (String name : share(node).names().keyList()) {
            found.add(guests.get(name));
        }
        return found;
    }

    boolean hasRunnerBefore(String node, Incarnation incarnation) {
        Incarnation oldest = share(node).oldest();
        return oldest != null
                && incarnation.isNewerThan(oldest)
                && on(node).stream()
                        .flatMap(guest -> guest.runners().stream())
                        .anyMatch(
                                runner -> runner.node().equals(node) && incarnation.isNewerThan(runner.incarnation()));
    }

    NodeLoad load(String node) {
        return share(node).load();
    }

    List<String> unsettled() {
        return unsettled.keyList();
    }

    QuoteCounts quotes() {
        return quotes;
    }

    boolean hasBackups() {
        return backedUp > 0;
    }

    @Override
    public SortedTree<GuestState> tree() {
        return guests;
    }

    @Override
    public GuestState get(Object name) {
        return guests.get(name);
    }

    @Override
    public boolean containsKey(Object name) {
        return guests.containsKey(name);
    }

    @Override
    public int size() {
        return guests.size();
    }

    @Override
    public Set<Entry<String, GuestState>> entrySet() {
        return guests.entrySet();
    }

    @Override
    public Collection<GuestState> values() {
        return guests.values();
    }

    @Override
    public boolean equals(Object other) {
        return guests.equals(other instanceof GuestTable table ? table.guests : other);
    }

    @Override
    public int hashCode() {
        return guests.hashCode();
    }
}
