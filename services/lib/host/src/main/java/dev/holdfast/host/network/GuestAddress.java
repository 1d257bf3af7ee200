package dev.holdfast.host.network;

import java.net.Inet4Address;
import java.net.InetAddress;

/**
 * An address that a machine has on one of its interfaces while it runs a guest.
 *
 * @param interfaceName name of the interface
 * @param address IPv4 address in dotted form
 * @param prefix length of its network in bits, 1 to 32
 */
public record GuestAddress(String interfaceName, String address, int prefix) {

    public GuestAddress {
        if (interfaceName.isBlank()) {
            throw new IllegalArgumentException("interface: is empty, name a network interface, for example eth1");
        }
        if (parsed(address) == null) {
            throw new IllegalArgumentException("address: '" + address + "' is not an IPv4 address, for example 10.77.0.50");
        }
        if (prefix < 1 || prefix > Integer.SIZE) {
            throw new IllegalArgumentException("prefix: " + prefix + " is not a prefix length from 1 to 32");
        }
    }

    /** Its four bytes. */
    public byte[] bytes() {
        return parsed(address).getAddress();
    }

    /** No name is ever looked up: a literal needs nobody. */
    private static Inet4Address parsed(String text) {
        try {
            return InetAddress.ofLiteral(text) instanceof Inet4Address address ? address : null;
        } catch (IllegalArgumentException noLiteral) {
            return null;
        }
    }

    @Override
    public String toString() {
        return address + "/" + prefix + " on " + interfaceName;
    }
}
