package dev.holdfast.host.network;

import dev.holdfast.host.process.KernelSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds IPv4 addresses to interfaces of this machine for a limited time, announces and removes them. The kernel itself
 * removes an address whose time is up, whoever has died. Keeps no state; every call asks the kernel, and may wait for
 * whoever else changes its network just now.
 */
public final class Interfaces {

    private static final int NETLINK_ROUTE = 0;
    private static final int RECEIVE_BYTES = 64 * 1024;
    private static final byte AF_INET = 2;

    private static final int LINK_ADDRESS = 1;
    private static final int LINK_NAME = 3;
    static final int LINK_MTU = 4;
    static final int LINK_MASTER = 10;
    private static final int ETHERNET = 1;
    private static final int FLAG_UP = 0x1;
    private static final int FLAG_NO_ARP = 0x80;

    private static final int ADDRESS = 1;
    private static final int LOCAL = 2;
    private static final int LIFETIME = 6;
    private static final int FLAGS = 8;
    private static final byte PERMANENT = (byte) 0x80;
    private static final int NO_PREFIX_ROUTE = 0x200;
    /** A guest's address lives for a watchdog time, one from DHCP for much longer. */
    private static final long LASTING_SECONDS = 120;

    private static final int EEXIST = 17;
    private static final int ENODEV = 19;

    /**
     * Adds an address that this machine does not have, for {@code seconds}, and announces it.
     *
     * @throws IOException with what a person has to repair; the address was not added then
     */
    public void add(GuestAddress address, int seconds) throws IOException {
        Link link = usable(address.interfaceName());
        if (InterfaceList.lacksCarrier(InterfaceList.read(), address.interfaceName())) {
            throw new IOException("interface: '" + address.interfaceName() + "' has no carrier: check its cable and the switch");
        }
        refuseIfPresent(address);
        try {
            change(address, link, seconds, RouteMessage.CREATE | RouteMessage.EXCLUSIVE, routeFlags(address));
        } catch (KernelSocket.Refused refused) {
            throw new IOException(notAdded(address, refused), refused);
        }
        try {
            Announcement.send(link, address.bytes());
        } catch (KernelSocket.Refused refused) {
            remove(address);
            throw new IOException(address + " cannot be announced: " + because(refused, "NET_RAW"), refused);
        }
    }

    /**
     * Gives an address that was added before {@code seconds} from now on; adds it anew if it has gone.
     *
     * @return whether it had gone
     */
    public boolean keep(GuestAddress address, int seconds) throws IOException {
        Link link = usable(address.interfaceName());
        boolean gone = find(address, link).isEmpty();
        change(address, link, seconds, RouteMessage.CREATE | RouteMessage.REPLACE, gone ? routeFlags(address) : 0);
        return gone;
    }

    /** Announces an address once more. */
    public void announce(GuestAddress address) throws IOException {
        Announcement.send(usable(address.interfaceName()), address.bytes());
    }

    /** Removes an address; it has gone when this returns, or was not there. */
    public void remove(GuestAddress address) throws IOException {
        Optional<Link> link = link(address.interfaceName());
        if (link.isEmpty()) {
            return;
        }
        try {
            ask(new RouteMessage(
                    RouteMessage.DELETE_ADDRESS, RouteMessage.ACKNOWLEDGE, body(address, link.get()), both(address)));
        } catch (KernelSocket.Refused refused) {
            if (find(address, link.get()).isPresent()) {
                throw refused;
            }
        }
    }

    /** Removes an address if it is there for a limited time only: what somebody configured stays for good. */
    public boolean removeIfLimited(GuestAddress address) throws IOException {
        Optional<Link> link = link(address.interfaceName());
        boolean there = link.isPresent()
                && find(address, link.get()).filter(entry -> !entry.permanent()).isPresent();
        if (there) {
            remove(address);
        }
        return there;
    }

    private void refuseIfPresent(GuestAddress address) throws IOException {
        if (entries().stream().anyMatch(entry -> Arrays.equals(entry.local(), address.bytes()))) {
            throw new IOException("address: this host has " + address.address() + " already, and Holdfast did not add it: "
                    + "remove it ('ip address show to " + address.address() + "' shows where it is), or give the guest another");
        }
    }

    private static String notAdded(GuestAddress address, KernelSocket.Refused refused) {
        return refused.errno() == EEXIST
                ? "address: " + address + " exists already, and Holdfast did not add it: remove it, or give the guest another"
                : address + " cannot be added: " + because(refused, "NET_ADMIN");
    }

    private static String because(KernelSocket.Refused refused, String capability) {
        return refused.lacksRight()
                ? "permission denied, run the node as root or give it the capability " + capability
                : refused.getMessage();
    }

    /** If the machine is in the guest's network already, a second route to it could draw the node's own traffic to another wire. */
    private static int routeFlags(GuestAddress address) throws IOException {
        boolean hasRoute = InterfaceList.read().stream()
                .anyMatch(each -> !each.names().contains(address.interfaceName())
                        && each.isIn(address.address(), address.prefix()) && each.reaches(address.address()));
        return hasRoute ? NO_PREFIX_ROUTE : 0;
    }

    /** @param flags count only if the address is not there yet */
    private void change(GuestAddress address, Link link, int seconds, int how, int flags) throws KernelSocket.Refused {
        Map<Integer, byte[]> attributes = both(address);
        attributes.put(FLAGS, ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder()).putInt(flags).array());
        attributes.put(LIFETIME, ByteBuffer.allocate(4 * Integer.BYTES)
                .order(ByteOrder.nativeOrder()).putInt(seconds).putInt(seconds).array());
        ask(new RouteMessage(
                RouteMessage.NEW_ADDRESS, how | RouteMessage.ACKNOWLEDGE, body(address, link), attributes));
    }

    private static byte[] body(GuestAddress address, Link link) {
        return ByteBuffer.allocate(8)
                .order(ByteOrder.nativeOrder())
                .put(AF_INET)
                .put((byte) address.prefix())
                .putShort((short) 0)
                .putInt(link.index())
                .array();
    }

    private static Map<Integer, byte[]> both(GuestAddress address) {
        Map<Integer, byte[]> attributes = new LinkedHashMap<>();
        attributes.put(LOCAL, address.bytes());
        attributes.put(ADDRESS, address.bytes());
        return attributes;
    }

    private Link usable(String name) throws IOException {
        Link link = link(name).orElseThrow(() -> new IOException("interface: this host has no '" + name
                + "': create it, or use an existing one ('ip link' lists them)"));
        if (!link.up()) {
            throw new IOException("interface: '" + name + "' is down: bring it up with 'ip link set " + name + " up'");
        }
        return link;
    }

    static Optional<Link> link(String name) throws KernelSocket.Refused {
        byte[] text = Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), name.length() + 1);
        var request = new RouteMessage(
                RouteMessage.GET_LINK, RouteMessage.ACKNOWLEDGE, new byte[16], Map.of(LINK_NAME, text));
        try {
            return ask(request).stream()
                    .filter(message -> message.type() == RouteMessage.LINK)
                    .findFirst()
                    .map(Interfaces::link);
        } catch (KernelSocket.Refused refused) {
            if (refused.errno() == ENODEV) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    private static Link link(RouteMessage message) {
        ByteBuffer body = message.bodyBuffer();
        int flags = body.getInt(8);
        return new Link(
                body.getInt(4),
                (flags & FLAG_UP) != 0,
                body.getShort(2) == ETHERNET && (flags & FLAG_NO_ARP) == 0,
                message.attributes().getOrDefault(LINK_ADDRESS, new byte[0]),
                number(message, LINK_MTU),
                number(message, LINK_MASTER));
    }

    private static int number(RouteMessage message, int attribute) {
        byte[] value = message.attributes().get(attribute);
        return value == null ? 0 : ByteBuffer.wrap(value).order(ByteOrder.nativeOrder()).getInt();
    }

    private static Optional<Entry> find(GuestAddress address, Link link) throws KernelSocket.Refused {
        return entries().stream()
                .filter(entry -> entry.link() == link.index() && entry.prefix() == address.prefix())
                .filter(entry -> Arrays.equals(entry.local(), address.bytes()))
                .findFirst();
    }

    static List<Entry> entries() throws KernelSocket.Refused {
        byte[] body = {AF_INET, 0, 0, 0, 0, 0, 0, 0};
        return ask(new RouteMessage(RouteMessage.GET_ADDRESS, RouteMessage.DUMP, body, Map.of())).stream()
                .filter(message -> message.type() == RouteMessage.NEW_ADDRESS)
                .filter(message -> message.attributes().containsKey(LOCAL))
                .map(message -> new Entry(
                        message.bodyBuffer().getInt(4),
                        message.attributes().get(LOCAL),
                        message.body()[1],
                        (message.body()[2] & PERMANENT) != 0,
                        isLasting(message.attributes().get(LIFETIME))))
                .toList();
    }

    private static boolean isLasting(byte[] lifetime) {
        return lifetime == null
                || Integer.toUnsignedLong(ByteBuffer.wrap(lifetime).order(ByteOrder.nativeOrder()).getInt(Integer.BYTES)) > LASTING_SECONDS;
    }

    /** The kernel has answered when the request is sent: what is not there then never comes. */
    static List<RouteMessage> ask(RouteMessage request) throws KernelSocket.Refused {
        List<RouteMessage> answers = new ArrayList<>();
        byte[] kernel = ByteBuffer.allocate(12)
                .order(ByteOrder.nativeOrder()).putShort((short) KernelSocket.AF_NETLINK).array();
        try (KernelSocket socket = KernelSocket.open(KernelSocket.AF_NETLINK, NETLINK_ROUTE)) {
            socket.send(request.encoded(), kernel);
            while (true) {
                for (RouteMessage message : RouteMessage.decode(socket.receive(RECEIVE_BYTES))) {
                    if (message.type() == RouteMessage.ERROR) {
                        int error = message.bodyBuffer().getInt(0);
                        if (error != 0) {
                            throw new KernelSocket.Refused("the kernel's routing", -error);
                        }
                        return answers;
                    }
                    if (message.type() == RouteMessage.DONE) {
                        return answers;
                    }
                    answers.add(message);
                }
            }
        }
    }

    /** An address that this machine has. */
    record Entry(int link, byte[] local, int prefix, boolean permanent, boolean lasting) {

        String text() {
            return (local[0] & 0xff) + "." + (local[1] & 0xff) + "." + (local[2] & 0xff) + "." + (local[3] & 0xff) + "/" + prefix;
        }
    }
}
