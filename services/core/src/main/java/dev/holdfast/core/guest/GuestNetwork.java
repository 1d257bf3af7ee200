package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.util.regex.Pattern;

/**
 * Where the machine that runs a guest has the guest's address while it runs.
 *
 * @param interfaceName network interface of that name on every node that may run it, 1 to 15 characters
 * @param prefix        length of the address's network in bits, 1 to 32
 */
public record GuestNetwork(String interfaceName, int prefix) implements Buildable<GuestNetwork> {

    /** What the kernel takes for a name, without ':' of old aliases and what nobody uses. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,14}");

    public GuestNetwork {
        new Checks()
                .that(interfaceName != null && NAME.matcher(interfaceName).matches(), "interface", interfaceName,
                        "must name a network interface, 1 to 15 letters, digits, '.', '_' or '-', for example eth1")
                .that(prefix >= 1 && prefix <= 32, "address", "/" + prefix,
                        "must end in the length of its network, /1 to /32, for example 10.77.0.50/24")
                .refuseIfAny();
    }

    public static RecordBuilder<GuestNetwork> builder() {
        return RecordBuilder.of(GuestNetwork.class);
    }
}
