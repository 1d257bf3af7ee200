package dev.holdfast.host.network;

import dev.holdfast.host.process.KernelSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Tells everybody on a network at which hardware address an IPv4 address is from now on (gratuitous ARP, the
 * announcement of RFC 5227): who knows another one corrects it at once instead of when it has not answered for long.
 */
final class Announcement {

    /** Without the checksum, which the hardware adds. */
    private static final int SHORTEST_FRAME_BYTES = 60;

    static final short ETHERTYPE_ARP = 0x0806;
    private static final short ETHERTYPE_IPV4 = 0x0800;
    private static final short HARDWARE_ETHERNET = 1;
    private static final short REQUEST = 1;
    static final byte HARDWARE_BYTES = 6;
    static final byte ADDRESS_BYTES = 4;
    private static final int SOCKET_ADDRESS_BYTES = 20;

    private Announcement() {}

    /** Sends it once; does nothing where there is no ARP. */
    static void send(Link link, byte[] address) throws IOException {
        if (link.ethernet() && link.hardware().length == HARDWARE_BYTES) {
            try (KernelSocket socket = KernelSocket.open(KernelSocket.AF_PACKET, 0)) {
                socket.send(frame(link.hardware(), address), socketAddress(link.index()));
            }
        }
    }

    /** An ARP request to all, by the address about itself. */
    static byte[] frame(byte[] hardware, byte[] address) {
        return request(hardware, address, address);
    }

    /** An ARP request to all: who has that address? */
    static byte[] request(byte[] hardware, byte[] sender, byte[] address) {
        byte[] everybody = everybody();
        return ByteBuffer.allocate(SHORTEST_FRAME_BYTES)
                .put(everybody)
                .put(hardware)
                .putShort(ETHERTYPE_ARP)
                .putShort(HARDWARE_ETHERNET)
                .putShort(ETHERTYPE_IPV4)
                .put(HARDWARE_BYTES)
                .put(ADDRESS_BYTES)
                .putShort(REQUEST)
                .put(hardware)
                .put(sender)
                .put(new byte[HARDWARE_BYTES])
                .put(address)
                .array();
    }

    static byte[] socketAddress(int linkIndex) {
        ByteBuffer out = ByteBuffer.allocate(SOCKET_ADDRESS_BYTES).order(ByteOrder.nativeOrder());
        out.putShort((short) KernelSocket.AF_PACKET);
        out.order(ByteOrder.BIG_ENDIAN).putShort(ETHERTYPE_ARP).order(ByteOrder.nativeOrder());
        out.putInt(linkIndex).putShort((short) 0).put((byte) 0).put(HARDWARE_BYTES).put(everybody());
        return out.array();
    }

    private static byte[] everybody() {
        byte[] everybody = new byte[HARDWARE_BYTES];
        Arrays.fill(everybody, (byte) 0xff);
        return everybody;
    }
}
