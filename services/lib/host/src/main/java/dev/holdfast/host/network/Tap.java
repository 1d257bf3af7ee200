package dev.holdfast.host.network;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * An interface that a virtual machine has on a bridge: made before it is started, for the user that it runs as, and removed
 * once it is proven dead.
 *
 * @param name   of the interface, {@link #name}
 * @param bridge existing bridge of the machine that runs it
 * @param user   number of the user that may open it
 * @param vlan   the only VLAN of the bridge that it is in, untagged; or {@link #NO_VLAN}
 */
public record Tap(String name, String bridge, long user, int vlan) {

    /** It is in the bridge's default VLAN, if that has any. */
    public static final int NO_VLAN = 0;

    /** What Linux takes: IFNAMSIZ with its closing zero. */
    private static final Pattern INTERFACE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,14}");

    public Tap {
        requireName("name", name);
        requireName("bridge", bridge);
    }

    private static void requireName(String field, String value) {
        if (!INTERFACE.matcher(value).matches()) {
            throw new IllegalArgumentException(field + ": '" + value + "' is not an interface name: use 1 to 15 letters and digits");
        }
    }

    /** Of one card of a guest: another one for every node on this host. */
    public static String name(String machineId, String guest, int card) {
        return "%s%06x%x".formatted(prefix(machineId), sum(guest) & 0xff_ffff, card);
    }

    /** What all of a node's begin with. */
    public static String prefix(String machineId) {
        return "hf%06x".formatted(sum(machineId) & 0xff_ffff);
    }

    private static long sum(String text) {
        CRC32 sum = new CRC32();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return sum.getValue();
    }
}
