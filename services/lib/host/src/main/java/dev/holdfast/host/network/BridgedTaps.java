package dev.holdfast.host.network;

import dev.holdfast.host.process.KernelSocket;
import dev.holdfast.host.process.TapDevice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts interfaces of virtual machines on bridges, and removes them. Keeps no state; every call asks the kernel. */
public final class BridgedTaps {

    private static final int HARDWARE = 1;
    /** Of a tap: 65535 less the Ethernet header. */
    private static final int LARGEST_MTU = 65_521;
    /** First byte of a hardware address: a bridge takes the lowest one on it for its own, and must keep that of its card. */
    private static final byte HIGHEST = (byte) 0xfe;
    private static final int FLAG_UP = 0x1;
    private static final int NO_SUCH_DEVICE = 19;

    /**
     * Makes one, on its bridge and up.
     *
     * @throws IOException with what a person has to repair; it is not there then
     */
    public void add(Tap tap) throws IOException {
        Link bridge = Interfaces.link(tap.bridge()).orElseThrow(() -> new IOException(
                "bridge: this host has no '" + tap.bridge() + "': make it, or leave this node out with 'nodes'"));
        remove(tap.name());
        try {
            TapDevice.make(tap.name(), tap.user());
        } catch (KernelSocket.Refused refused) {
            throw new IOException("bridge: cannot create an interface on it: " + (refused.lacksRight()
                    ? "run the node as root, or give it the capability NET_ADMIN and /dev/net/tun"
                    : refused.getMessage() + " (is the module tun loaded?)"), refused);
        }
        try {
            plug(Interfaces.link(tap.name()).orElseThrow(() -> new IOException(tap.name() + " has gone")), bridge, tap.vlan());
        } catch (IOException cannot) {
            remove(tap.name());
            throw new IOException("bridge: " + tap.bridge() + " does not accept a new interface: " + cannot.getMessage(), cannot);
        }
    }

    /** Makes the interface a port of that bridge. If this fails, the interface is down. */
    static void plug(Link port, Link bridge, int vlan) throws IOException {
        // Before it joins: a bridge follows its smallest port, unless its own MTU was set by hand.
        set(port, 0, Map.of(Interfaces.LINK_MTU, bytes(Math.min(bridge.mtu(), LARGEST_MTU))));
        byte[] hardware = port.hardware().clone();
        hardware[0] = HIGHEST;
        set(port, 0, Map.of(HARDWARE, hardware, Interfaces.LINK_MASTER, bytes(bridge.index())));
        // While it is down: no frame crosses into another VLAN.
        if (vlan != Tap.NO_VLAN) {
            BridgeVlans.confine(port, vlan);
        }
        set(port, FLAG_UP, Map.of());
    }

    static void unplug(Link port) throws IOException {
        set(port, 0, Map.of(Interfaces.LINK_MASTER, bytes(0)));
    }

    private static void set(Link port, int up, Map<Integer, byte[]> attributes) throws IOException {
        Interfaces.ask(new RouteMessage(RouteMessage.SET_LINK, RouteMessage.ACKNOWLEDGE, body(port, up), attributes));
    }

    /** A kernel that cannot filter has no such file. */
    public static boolean filtersVlans(String bridge) throws IOException {
        Path filtering = Path.of("/sys/class/net", bridge, "bridge/vlan_filtering");
        return Files.exists(filtering) && Files.readString(filtering).strip().equals("1");
    }

    /** It has gone when this returns, or was not there. */
    public void remove(String name) throws IOException {
        Optional<Link> link = Interfaces.link(name);
        if (link.isPresent()) {
            try {
                Interfaces.ask(new RouteMessage(
                        RouteMessage.DELETE_LINK, RouteMessage.ACKNOWLEDGE, body(link.get(), 0), Map.of()));
            } catch (KernelSocket.Refused refused) {
                if (refused.errno() != NO_SUCH_DEVICE) {
                    throw refused;
                }
            }
        }
    }

    /** The names of all interfaces here that begin so. */
    public List<String> named(String prefix) throws IOException {
        // Unlike /sys/class/net, this is of the network that this very process is in.
        return Files.readAllLines(Path.of("/proc/self/net/dev")).stream()
                .map(line -> line.split(":")[0].strip())
                .filter(name -> name.startsWith(prefix))
                .toList();
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder()).putInt(number).array();
    }

    /** struct ifinfomsg. */
    private static byte[] body(Link link, int up) {
        return ByteBuffer.allocate(16)
                .order(ByteOrder.nativeOrder())
                .putInt(0)
                .putInt(link.index())
                .putInt(up)
                .putInt(FLAG_UP)
                .array();
    }
}
