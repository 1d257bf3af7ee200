package dev.holdfast.spec;

import dev.holdfast.core.guest.GuestNetwork;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlSection;

/**
 * Reads {@code address} and {@code interface}: an address alone is one that the guest finds; one with the length of its
 * network, and an interface, moves with the guest.
 *
 * @param address null if there is none
 * @param network null unless the address moves
 */
record AddressFields(String address, GuestNetwork network) {

    private static final String EXAMPLE = ", for example address: 10.77.0.50/24 and interface: eth1";

    static AddressFields read(YamlSection guest, Problems problems) {
        String text = guest.text("address", null);
        String name = guest.text("interface", null);
        if (text != null && text.indexOf(':') != text.lastIndexOf(':')) {
            guest.refuse("address", text, "is IPv6, and guests have IPv4 only" + EXAMPLE);
            return new AddressFields(null, null);
        }
        int slash = text == null ? -1 : text.indexOf('/');
        if (slash < 0) {
            if (name != null) {
                guest.refuse("interface", name, "needs an address with a prefix length" + EXAMPLE);
            }
            return new AddressFields(text, null);
        }
        String address = text.substring(0, slash);
        if (name == null) {
            guest.refuse("address", text, "needs the interface that it is added to" + EXAMPLE + "; without one, leave out '"
                    + text.substring(slash) + "'");
            return new AddressFields(address, null);
        }
        int prefix = length(text.substring(slash + 1));
        return new AddressFields(
                address, problems.collect("", () -> new GuestNetwork(name, prefix)).orElse(null));
    }

    /** No length is negative: what is no number is refused as one that is out of range. */
    private static int length(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException notANumber) {
            return -1;
        }
    }
}
