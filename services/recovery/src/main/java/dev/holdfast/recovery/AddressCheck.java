package dev.holdfast.recovery;

import dev.holdfast.core.agent.AddressConflict;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.network.ArpProbe;
import dev.holdfast.host.network.GuestAddress;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Probes a guest's address before its start. */
final class AddressCheck {

    private static final Logger LOG = LoggerFactory.getLogger(AddressCheck.class);

    private AddressCheck() {}

    /** Why the guest must not take its address; empty if it may, has none, or the network cannot be asked. */
    static Optional<String> refusal(GuestSpec guest, NodeFacts node) throws InterruptedException {
        if (guest.network() == null) {
            return Optional.empty();
        }
        GuestAddress address = new GuestAddress(guest.network().interfaceName(), guest.address(), guest.network().prefix());
        try {
            Set<String> answering = ArpProbe.answering(address);
            if (!answering.isEmpty()) {
                LOG.warn("{} answered the ARP probe for {}", answering, address);
            }
            return AddressConflict.of(guest.address(), answering, node.nodes().get());
        } catch (IOException cannot) {
            LOG.warn("Cannot check whether address {} is already in use: {}", address, cannot.getMessage());
            return Optional.empty();
        }
    }
}
