package dev.holdfast.guard.relay;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/** How QEMU and a disk relay agree on a disk: the fixed newstyle negotiation of NBD (its doc/proto.md). */
public record RelayHandshake(DataInputStream in, SocketChannel qemu) {

    public static final int SECTOR = 512;

    /** Our number for the one kind of block status that is offered. */
    public static final int ALLOCATION = 1;

    private static final long GREETING_MAGIC = 0x4e42444d41474943L;
    private static final long OPTION_MAGIC = 0x49484156454f5054L;
    private static final long OPTION_REPLY_MAGIC = 0x3e889045565a9L;
    private static final short FIXED_WITHOUT_ZEROES = 3;
    private static final int LONGEST_OPTION = 8192;

    private static final int EXPORT_NAME = 1;
    private static final int STRUCTURED_REPLY = 8;
    private static final int SET_META_CONTEXT = 10;

    private static final int ACKNOWLEDGED = 1;
    private static final int META_CONTEXT = 4;
    private static final int UNSUPPORTED = 0x80000001;

    /** It has flags, and takes flushes and zeroes. Without FUA, QEMU flushes instead. Its driver quorum passes no discard on. */
    private static final short ABILITIES = 1 | 4 | 64;

    /**
     * Returns the name of the disk that QEMU asks for.
     *
     * @param sizes the bytes of a disk by its name; empty if there is no such disk
     */
    public String choose(Function<String, Optional<Long>> sizes) throws IOException {
        qemu.write(ByteBuffer.allocate(18)
                .putLong(GREETING_MAGIC)
                .putLong(OPTION_MAGIC)
                .putShort(FIXED_WITHOUT_ZEROES)
                .flip());
        in.readInt();
        while (in.readLong() == OPTION_MAGIC) {
            int option = in.readInt();
            String name =
                    new String(in.readNBytes(Math.clamp(in.readInt(), 0, LONGEST_OPTION)), StandardCharsets.UTF_8);
            Optional<Long> bytes = sizes.apply(name);
            if (option != EXPORT_NAME) {
                answer(option);
            } else if (bytes.isEmpty()) {
                break;
            } else {
                qemu.write(ByteBuffer.allocate(10)
                        .putLong(Math.ceilDiv(bytes.get(), SECTOR) * SECTOR)
                        .putShort(ABILITIES)
                        .flip());
                return name;
            }
        }
        throw new IOException("it asks for no disk of this run");
    }

    private void answer(int option) throws IOException {
        if (option == SET_META_CONTEXT) {
            byte[] name = "base:allocation".getBytes(StandardCharsets.US_ASCII);
            reply(
                    option,
                    META_CONTEXT,
                    ByteBuffer.allocate(4 + name.length)
                            .putInt(ALLOCATION)
                            .put(name)
                            .array());
        }
        reply(
                option,
                option == SET_META_CONTEXT || option == STRUCTURED_REPLY ? ACKNOWLEDGED : UNSUPPORTED,
                new byte[0]);
    }

    private void reply(int option, int type, byte[] data) throws IOException {
        qemu.write(ByteBuffer.allocate(20 + data.length)
                .putLong(OPTION_REPLY_MAGIC)
                .putInt(option)
                .putInt(type)
                .putInt(data.length)
                .put(data)
                .flip());
    }
}
