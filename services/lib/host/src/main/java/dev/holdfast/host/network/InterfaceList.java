package dev.holdfast.host.network;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads all interfaces of this machine from the kernel. */
public final class InterfaceList {

    private static final int HARDWARE = 1;
    private static final int NAME = 3;
    private static final int MASTER = 10;
    private static final int INFO = 18;
    private static final int INFO_KIND = 1;
    private static final int PROPERTIES = 52;
    private static final int ALTERNATIVE_NAME = 53;
    private static final int FLAG_LOWER_UP = 0x10000;
    /** A guest's specification cannot name a longer one. */
    private static final int LONGEST_NAME = 15;

    private InterfaceList() {}

    /** All but the ports that guests and containers have on bridges. The carrier of each is UP or DOWN. */
    public static List<HostInterface> read() throws IOException {
        List<Device> devices = Interfaces.ask(new RouteMessage(RouteMessage.GET_LINK, RouteMessage.DUMP, new byte[16], Map.of())).stream()
                .filter(message -> message.type() == RouteMessage.LINK)
                .map(InterfaceList::device)
                .sorted(Comparator.comparingInt(Device::index))
                .toList();
        List<Interfaces.Entry> addresses = Interfaces.entries();
        return devices.stream()
                .filter(device -> !device.isVirtual() || devices.stream().noneMatch(device::isPortOf))
                .map(device -> new HostInterface(
                        device.names(), device.hardware(), hasCarrier(device, devices) ? Carrier.UP : Carrier.DOWN,
                        addresses.stream().filter(entry -> entry.link() == device.index() && entry.lasting())
                                .map(Interfaces.Entry::text).toList()))
                .toList();
    }

    /** Whether the list has that interface, and without a carrier. */
    public static boolean lacksCarrier(List<HostInterface> all, String name) {
        return all.stream().anyMatch(each -> each.names().contains(name) && !each.carrier().isPresent());
    }

    /** A bridge keeps its own carrier while any guest is on it, so its uplinks count: its cards, or else its virtual cables. */
    private static boolean hasCarrier(Device device, List<Device> all) {
        if (!device.kind().equals("bridge")) {
            return device.lowerUp();
        }
        List<Device> ports = all.stream().filter(port -> port.isPortOf(device) && !port.kind().equals("tun")).toList();
        List<Device> cards = ports.stream().filter(port -> !port.isVirtual()).toList();
        return ports.isEmpty() || (cards.isEmpty() ? ports : cards).stream().anyMatch(Device::lowerUp);
    }

    private static Device device(RouteMessage link) {
        byte[] master = link.attributes().getOrDefault(MASTER, new byte[Integer.BYTES]);
        return new Device(
                link.bodyBuffer().getInt(4),
                Stream.concat(Stream.ofNullable(link.attributes().get(NAME)), link.nested(PROPERTIES, ALTERNATIVE_NAME).stream())
                        .map(InterfaceList::text).filter(name -> name.length() <= LONGEST_NAME).toList(),
                HexFormat.ofDelimiter(":").formatHex(link.attributes().getOrDefault(HARDWARE, new byte[0])),
                link.nested(INFO, INFO_KIND).stream().map(InterfaceList::text).findFirst().orElse(""),
                ByteBuffer.wrap(master).order(ByteOrder.nativeOrder()).getInt(),
                (link.bodyBuffer().getInt(8) & FLAG_LOWER_UP) != 0);
    }

    private static String text(byte[] terminated) {
        return new String(terminated, StandardCharsets.UTF_8).replace("\0", "");
    }

    /** @param master index of the bridge or bond that it is a port of; 0 for none */
    private record Device(int index, List<String> names, String hardware, String kind, int master, boolean lowerUp) {

        boolean isVirtual() {
            return kind.equals("tun") || kind.equals("veth");
        }

        boolean isPortOf(Device bridge) {
            return master == bridge.index && bridge.kind.equals("bridge");
        }
    }
}
