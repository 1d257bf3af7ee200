package dev.holdfast.host.network;

import dev.holdfast.host.process.KernelSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * One message to or from the kernel's routing (RTNETLINK): a header, a body of fixed length, attributes.
 *
 * @param type what it is
 * @param flags of the header
 * @param body without attributes
 * @param attributes by their number; none is given twice in what is used here
 */
record RouteMessage(int type, int flags, byte[] body, Map<Integer, byte[]> attributes) {

    static final int ERROR = 2;
    static final int DONE = 3;
    static final int LINK = 16;
    static final int DELETE_LINK = 17;
    static final int GET_LINK = 18;
    static final int SET_LINK = 19;
    static final int NEW_ADDRESS = 20;
    static final int DELETE_ADDRESS = 21;
    static final int GET_ADDRESS = 22;

    static final int REQUEST = 0x1;
    static final int ACKNOWLEDGE = 0x4;
    static final int DUMP = 0x300;
    static final int REPLACE = 0x100;
    static final int EXCLUSIVE = 0x200;
    static final int CREATE = 0x400;

    private static final int EMSGSIZE = 90;
    private static final int HEADER_BYTES = 16;
    private static final int ATTRIBUTE_HEADER_BYTES = 4;
    private static final int TYPE_MASK = 0x3fff;
    private static final int MOST_BYTES = 4096;

    byte[] encoded() {
        ByteBuffer out = ByteBuffer.allocate(MOST_BYTES).order(ByteOrder.nativeOrder());
        out.putInt(0).putShort((short) type).putShort((short) (flags | REQUEST)).putInt(1).putInt(0).put(body);
        attributes.forEach((number, value) -> {
            out.putShort((short) (ATTRIBUTE_HEADER_BYTES + value.length)).putShort((short) (int) number).put(value);
            out.position(aligned(out.position()));
        });
        out.putInt(0, out.position());
        byte[] bytes = new byte[out.position()];
        out.flip().get(bytes);
        return bytes;
    }

    /** Every message in what was received at once. */
    static List<RouteMessage> decode(byte[] received) throws KernelSocket.Refused {
        List<RouteMessage> messages = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(received).order(ByteOrder.nativeOrder());
        int start = 0;
        while (received.length - start >= HEADER_BYTES) {
            int length = in.getInt(start);
            int type = in.getShort(start + 4) & 0xffff;
            if (length < HEADER_BYTES || length > received.length - start) {
                throw new KernelSocket.Refused("a message of the kernel's routing is cut off", EMSGSIZE);
            }
            int bodyBytes = Math.min(bodyBytes(type), length - HEADER_BYTES);
            byte[] body = new byte[bodyBytes];
            in.get(start + HEADER_BYTES, body);
            int attributes = start + HEADER_BYTES + aligned(bodyBytes);
            messages.add(new RouteMessage(
                    type,
                    in.getShort(start + 6) & 0xffff,
                    body,
                    type == NEW_ADDRESS || type == LINK ? attributes(in, attributes, start + length) : Map.of()));
            start += aligned(length);
        }
        return messages;
    }

    private static Map<Integer, byte[]> attributes(ByteBuffer in, int from, int end) {
        Map<Integer, byte[]> attributes = new HashMap<>();
        each(in, from, end, attributes::put);
        return attributes;
    }

    private static void each(ByteBuffer in, int from, int end, BiConsumer<Integer, byte[]> attribute) {
        int at = from;
        while (end - at >= ATTRIBUTE_HEADER_BYTES) {
            int length = in.getShort(at) & 0xffff;
            if (length < ATTRIBUTE_HEADER_BYTES || length > end - at) {
                break;
            }
            byte[] value = new byte[length - ATTRIBUTE_HEADER_BYTES];
            in.get(at + ATTRIBUTE_HEADER_BYTES, value);
            attribute.accept(in.getShort(at + 2) & TYPE_MASK, value);
            at += aligned(length);
        }
    }

    /** The values of that number within a nested attribute; none if the attribute is missing. */
    List<byte[]> nested(int attribute, int number) {
        byte[] bytes = attributes.getOrDefault(attribute, new byte[0]);
        List<byte[]> values = new ArrayList<>();
        each(ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()), 0, bytes.length, (found, value) -> {
            if (found == number) {
                values.add(value);
            }
        });
        return values;
    }

    private static int bodyBytes(int type) {
        return switch (type) {
            case LINK -> 16;
            case NEW_ADDRESS -> 8;
            default -> 4;
        };
    }

    private static int aligned(int length) {
        return (length + 3) & ~3;
    }

    ByteBuffer bodyBuffer() {
        return ByteBuffer.wrap(body).order(ByteOrder.nativeOrder());
    }
}
