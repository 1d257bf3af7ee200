package dev.holdfast.operations.restore;

import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Reach;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.FixedHardware;
import dev.holdfast.operations.guest.GuestAddresses;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The specification of a copy that can run beside its original: stopped, with its own address or ports and MACs, and no backups. */
final class CopySpec {

    private static final int LAST_PORT = 65_535;
    private static final int FIRST_PORT = 1024;
    private static final int FIRST_OF_NODES = 19_089;
    private static final int LAST_OF_NODES = 19_099;

    private final GuestSpec original;
    private final Reach reach;
    private final Collection<GuestState> guests;
    private final Set<Integer> taken = new HashSet<>();
    private final Map<Integer, Integer> moved = new TreeMap<>();

    CopySpec(GuestSpec original, Reach reach, Collection<GuestState> guests) {
        this.original = original;
        this.reach = reach;
        this.guests = guests;
        Stream.concat(Stream.of(original), guests.stream().map(GuestState::spec))
                .flatMap(CopySpec::ports)
                .forEach(taken::add);
    }

    /**
     * Makes it.
     *
     * @param address null to get one, or to use other ports at the address of its node
     * @throws Failure if it would collide
     */
    AdaptedSpec named(String name, String address) {
        requireOwn(address);
        boolean sharesAddress = address == null && !(reach instanceof Net) && !GuestAddresses.needsNoAddress(original);
        GuestSpec copy;
        try {
            copy = original.toBuilder()
                    .set(GuestSpec::name, name)
                    .set(GuestSpec::address, address)
                    .set(GuestSpec::port, sharesAddress ? freePortFor(original.port()) : original.port())
                    .set(GuestSpec::requestedState, RequestedState.STOPPED)
                    .set(GuestSpec::network, address == null ? null : original.network())
                    .set(GuestSpec::machine, machine(sharesAddress))
                    .set(GuestSpec::backup, null)
                    .set(
                            GuestSpec::replication,
                            original.replication().with(ReplicationPolicy::mode, ReplicationPolicy.Mode.SNAPSHOTS))
                    // These bind other guests too, and a copy must not move them.
                    .set(
                            GuestSpec::nodes,
                            original.nodes()
                                    .with(NodeRules::together, List.of())
                                    .with(NodeRules::apart, List.of())
                                    .with(NodeRules::preferTogether, List.of())
                                    .with(NodeRules::preferApart, List.of()))
                    .set(GuestSpec::storedAs, null)
                    .build();
        } catch (InvalidGuestSpec invalid) {
            throw Failure.badInput(invalid.getMessage());
        }
        return new AdaptedSpec(
                new GuestAddresses(reach, guests).addressed(copy.address() == null ? free(copy) : copy), notes());
    }

    /** The original may have been removed, and be added again. */
    private GuestSpec free(GuestSpec copy) {
        List<GuestState> all = new ArrayList<>(guests);
        all.addAll(Fold.apply(ClusterState.EMPTY, new GuestEvent.GuestDeclared(original.name(), original))
                .guests()
                .values());
        return new GuestAddresses(reach, all).addressed(copy);
    }

    private void requireOwn(String address) {
        if (address == null && isBridged() && !GuestAddresses.needsNoAddress(original)) {
            throw Failure.badInput(
                    original.name() + " is on a bridge and has its address inside. Give the copy another one with "
                            + "--address IP. It gets a new MAC, for which your DHCP server can hand out that address");
        }
        if (address != null
                && (address.equals(original.address())
                        || guests.stream().anyMatch(g -> address.equals(g.spec().address())))) {
            throw Failure.badInput("--address " + address + " belongs to another guest. Give the copy its own");
        }
    }

    private MachineSpec machine(boolean movesPorts) {
        MachineSpec machine = original.machine();
        if (machine == null) {
            return null;
        }
        List<MachineNetwork> cards = new ArrayList<>();
        for (MachineNetwork card : machine.network()) {
            Map<String, Integer> forward = new HashMap<>();
            card.forward()
                    .forEach((port, inside) ->
                            forward.put(movesPorts ? "" + freePortFor(Integer.parseInt(port)) : port, inside));
            cards.add(card.toBuilder()
                    .set(MachineNetwork::forward, forward)
                    .set(MachineNetwork::mac, null)
                    .build());
        }
        return FixedHardware.ofCopy(machine).with(MachineSpec::network, cards);
    }

    /** Far from the original's port, which has its neighbours: 5432 becomes 15432. */
    private int freePortFor(int port) {
        return moved.computeIfAbsent(port, old -> {
            int free = old + 10_000;
            while (free > LAST_PORT || free >= FIRST_OF_NODES && free <= LAST_OF_NODES || !taken.add(free)) {
                free = free >= LAST_PORT ? FIRST_PORT : free + 1;
            }
            return free;
        });
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        moved.forEach((from, to) ->
                notes.add("The copy uses the address of its node, and port %d in place of %d.".formatted(to, from)));
        if (original.replication().isSynchronous()) {
            notes.add(
                    "The copy has no mirror. Once it is allowed on other nodes, replication.mode=synchronous gives it one.");
        }
        if (isBridged()) {
            notes.add(
                    "The copy is on the same bridge, with a new MAC. If an address is fixed inside the machine, the copy will take the "
                            + "address of " + original.name()
                            + ". Then stop that guest first, and change the address with 'guest console'.");
        }
        List<String> fixed = Stream.concat(
                        Stream.ofNullable(original.address()),
                        moved.keySet().stream().map(String::valueOf))
                .filter(this::isWrittenOut)
                .toList();
        if (!fixed.isEmpty()) {
            notes.add("Its command, environment, probe or hook names " + String.join(" and ", fixed)
                    + " of the original. Change that to "
                    + "${address} or ${port} with 'guest set' before you start the copy.");
        }
        return notes;
    }

    private boolean isWrittenOut(String value) {
        String probe = original.probe() instanceof ProbeSpec.Sql sql
                ? sql.url()
                : original.probe().toString();
        String text = original.command() + " " + original.environment().values() + " " + probe + " "
                + original.replication().hook();
        return Pattern.compile("(?<![\\d.])" + Pattern.quote(value) + "(?!\\d)")
                .matcher(text)
                .find();
    }

    private boolean isBridged() {
        return original.machine() != null
                && original.machine().network().stream().anyMatch(card -> card.bridge() != null);
    }

    private static Stream<Integer> ports(GuestSpec spec) {
        return Stream.concat(
                Stream.of(spec.port()),
                Stream.ofNullable(spec.machine())
                        .flatMap(machine -> machine.network().stream())
                        .flatMap(card -> card.forward().keySet().stream())
                        .map(Integer::valueOf));
    }
}
