package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A network card of a virtual machine: on a bridge, or behind forwarded ports.
 *
 * @param bridge  bridge of that name on every node that may run it; {@code null} if ports are forwarded
 * @param forward port at the guest's address, as text, to the port inside; empty if it is on a bridge
 * @param mac     its hardware address, the same on every node; {@code null}: one that follows from the guest's name
 * @param model   how the machine sees it
 * @param vlan    on its bridge; {@code null}: the bridge's default
 * @param slot    0 to 7, by which the system inside names it; {@code null}: its place in the list
 */
public record MachineNetwork(String bridge, Map<String, Integer> forward, String mac, Model model, Integer vlan, Integer slot)
        implements Buildable<MachineNetwork> {

    /** Windows has no driver for virtio until it is installed in it. */
    public enum Model { VIRTIO, E1000E, E1000 }

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,14}");
    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
    /** Of one machine: the lowest bit of the first byte means a group. */
    private static final Pattern MAC = Pattern.compile("[0-9a-f][02468ace](:[0-9a-f]{2}){5}");

    public MachineNetwork {
        forward = forward == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(forward));
        mac = IdentityRules.lowerCase(mac);
        Checks checks = new Checks()
                .that(bridge != null ^ !forward.isEmpty(), "bridge", bridge,
                        "must be given, for example br0, or else forward, for example {8080: 80}, and not both")
                .that(bridge == null || NAME.matcher(bridge).matches(), "bridge", bridge,
                        "must name a bridge, 1 to 15 letters, digits, '.', '_' or '-', for example br0")
                .that(forward.size() <= 64, "forward", forward.size() + " ports", "must have at most 64 ports")
                .that(mac == null || MAC.matcher(mac).matches(), "mac", mac,
                        "must be the hardware address of one card, for example 52:54:00:3a:91:07")
                .given("model", model)
                .that(slot == null || slot >= 0 && slot < MachineRules.MOST_CARDS, "slot", "" + slot, "must be 0 to 7")
                .that(vlan == null || vlan >= 1 && vlan <= 4094, "vlan", "" + vlan, "must be 1 to 4094")
                .that(vlan == null || bridge != null, "vlan", "" + vlan, "needs a bridge, for example 'bridge: br0'");
        forward.forEach((outside, inside) -> checks
                .that(PORT.matcher(outside).matches() && Integer.parseInt(outside) <= 65_535, "forward", outside,
                        "must be a port, 1 to 65535")
                .between("forward." + outside, inside, 1, 65_535));
        checks.refuseIfAny();
    }

    public static RecordBuilder<MachineNetwork> builder() {
        return RecordBuilder.of(MachineNetwork.class).set(MachineNetwork::model, Model.VIRTIO);
    }
}
