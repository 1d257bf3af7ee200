package dev.holdfast.host.network;

import dev.holdfast.host.process.KernelSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;

/** The VLANs of a port of a bridge that filters them. The numbers are those of linux/if_bridge.h. */
final class BridgeVlans {
    private static final byte AF_BRIDGE = 7;
    private static final int IFLA_AF_SPEC = 26;
    private static final short VLAN_INFO = 2;
    private static final short VLAN_INFO_BYTES = 8;
    private static final int PVID = 1 << 1;
    private static final int UNTAGGED = 1 << 2;
    private static final int RANGE_BEGIN = 1 << 3;
    private static final int RANGE_END = 1 << 4;
    private static final int LAST_VLAN = 4094;
    private static final int IFINFOMSG_BYTES = 16;

    private BridgeVlans() {}

    /** Takes the port out of the bridge's default VLAN, whichever that is, and makes it an access port of this one. */
    static void confine(Link port, int vlan) throws KernelSocket.Refused {
        ByteBuffer all = buffer(2 * VLAN_INFO_BYTES).put(info(RANGE_BEGIN, 1)).put(info(RANGE_END, LAST_VLAN));
        ask(RouteMessage.DELETE_LINK, port, all.array());
        ask(RouteMessage.SET_LINK, port, info(PVID | UNTAGGED, vlan));
    }

    private static void ask(int type, Link port, byte[] vlans) throws KernelSocket.Refused {
        ByteBuffer body = buffer(IFINFOMSG_BYTES).put(AF_BRIDGE).putInt(Integer.BYTES, port.index());
        Interfaces.ask(new RouteMessage(type, RouteMessage.ACKNOWLEDGE, body.array(), Map.of(IFLA_AF_SPEC, vlans)));
    }

    private static byte[] info(int flags, int vlan) {
        return buffer(VLAN_INFO_BYTES)
                .putShort(VLAN_INFO_BYTES)
                .putShort(VLAN_INFO)
                .putShort((short) flags)
                .putShort((short) vlan)
                .array();
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }
}
