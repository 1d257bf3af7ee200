package dev.holdfast.operations.guest;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Reach;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.Failure;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives a guest that names no address one of its own, {@code net.100.1} and on, in the cluster's part of the loopback.
 * Where nodes have machines of their own there is no such part: the guest has the address of the node it runs on.
 */
public final class GuestAddresses {

    private static final int LAST = 254;

    private final Reach reach;
    private final Collection<GuestState> guests;

    public GuestAddresses(Reach reach, Collection<GuestState> guests) {
        this.reach = reach;
        this.guests = guests;
    }

    /** The guest at its own address: the one it names, or had before, or the first that no other guest has. */
    public GuestSpec addressed(GuestSpec spec) {
        return switch (reach) {
            case Net net -> spec.address() != null ? spec : spec.with(GuestSpec::address, before(net, spec.name()));
            case Addresses machines -> {
                requireNoMachines(spec, machines);
                yield alone(spec);
            }
        };
    }

    /** A machine that has it already would refuse the guest; the others would take the address from it. */
    private static void requireNoMachines(GuestSpec spec, Addresses machines) {
        if (spec.network() != null && machines.byNode().containsValue(spec.address())) {
            throw Failure.badInput("address " + spec.address() + " belongs to a node. Give the guest its own address");
        }
    }

    /** Guests at the address of their node may meet on one node, so their ports must differ. */
    private GuestSpec alone(GuestSpec spec) {
        guests.stream()
                .filter(other -> !other.name().equals(spec.name()))
                .filter(other -> usesNodesAddress(spec) && usesNodesAddress(other.spec()) && other.spec().port() == spec.port())
                .findFirst()
                .ifPresent(other -> {
                    throw Failure.badInput("port " + spec.port() + " is used by guest " + other.name()
                            + ", and both guests use the address of their node. Choose another port");
                });
        return spec;
    }

    private static boolean usesNodesAddress(GuestSpec spec) {
        return spec.address() == null && !needsNoAddress(spec);
    }

    /** A machine that is only on bridges, and is asked through its agent, takes no port of its node. */
    public static boolean needsNoAddress(GuestSpec spec) {
        return spec.address() == null
                && spec.probe() instanceof ProbeSpec.Agent
                && spec.machine() != null
                && !spec.machine().network().isEmpty()
                && spec.machine().network().stream().allMatch(card -> card.bridge() != null);
    }

    private String before(Net net, String name) {
        return guests.stream()
                .filter(guest -> guest.name().equals(name) && guest.spec().address() != null)
                .map(guest -> guest.spec().address())
                .findFirst()
                .orElseGet(() -> firstFree(net));
    }

    private String firstFree(Net net) {
        Set<String> taken = guests.stream().map(guest -> String.valueOf(guest.spec().address())).collect(Collectors.toSet());
        return IntStream.rangeClosed(1, LAST)
                .mapToObj(last -> net.prefix() + ".100." + last)
                .filter(address -> !taken.contains(address))
                .findFirst()
                .orElseThrow(() -> Failure.failed("no address is free in " + net + ".100.0. Set 'address' in the guest's file"));
    }
}
