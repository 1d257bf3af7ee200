package dev.holdfast.qemu.monitor;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;

/** Reads a dirty bitmap from QEMU's NBD server (doc/proto.md of NBD; docs/interop/nbd.txt of QEMU). */
final class NbdBitmap {

    private static final long OPTION_MAGIC = 0x49484156454f5054L;
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int REPLY_MAGIC = 0x668e33ef;
    private static final int GREETING_BYTES = 18;
    private static final int FIXED_WITHOUT_ZEROES = 3;

    private static final int EXPORT_NAME = 1;
    private static final int STRUCTURED_REPLY = 8;
    private static final int SET_META_CONTEXT = 10;
    private static final int ACKNOWLEDGED = 1;

    private static final int DISCONNECT = 2;
    private static final int BLOCK_STATUS = 7;

    /** Flags and type of a reply: the last one, with the status of blocks. */
    private static final int STATUS_AND_DONE = 0x10005;

    private static final int LONGEST_REQUEST = 1 << 30;
    private static final long LARGEST_DISK = 64L << 40;

    private final DataInputStream in;
    private final OutputStream out;

    private NbdBitmap(SocketChannel channel) {
        in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
        out = Channels.newOutputStream(channel);
    }

    /** @param name of the export, and of its bitmap */
    static BitSet read(Path socket, String name) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            NbdBitmap client = new NbdBitmap(channel);
            long size = client.open(name);
            BitSet dirty = new BitSet();
            long offset = 0;
            while (offset < size) {
                offset = client.status(offset, size, dirty);
            }
            client.request(DISCONNECT, 0, 0);
            return dirty;
        }
    }

    /** Returns the size of the disk. */
    private long open(String name) throws IOException {
        byte[] export = name.getBytes(StandardCharsets.UTF_8);
        byte[] context = ("qemu:dirty-bitmap:" + name).getBytes(StandardCharsets.UTF_8);
        in.skipNBytes(GREETING_BYTES);
        out.write(ByteBuffer.allocate(4).putInt(FIXED_WITHOUT_ZEROES).array());
        option(STRUCTURED_REPLY, new byte[0]);
        awaitAcknowledgement();
        option(
                SET_META_CONTEXT,
                ByteBuffer.allocate(12 + export.length + context.length)
                        .putInt(export.length)
                        .put(export)
                        .putInt(1)
                        .putInt(context.length)
                        .put(context)
                        .array());
        awaitAcknowledgement();
        option(EXPORT_NAME, export);
        long size = in.readLong();
        in.skipNBytes(Short.BYTES);
        require(size > 0 && size <= LARGEST_DISK);
        return size;
    }

    private void option(int option, byte[] data) throws IOException {
        out.write(ByteBuffer.allocate(16 + data.length)
                .putLong(OPTION_MAGIC)
                .putInt(option)
                .putInt(data.length)
                .put(data)
                .array());
    }

    private void awaitAcknowledgement() throws IOException {
        int type;
        do {
            in.skipNBytes(Long.BYTES + Integer.BYTES);
            type = in.readInt();
            in.skipNBytes(in.readInt());
            require(type > 0);
        } while (type != ACKNOWLEDGED);
    }

    private void request(int command, long offset, int length) throws IOException {
        out.write(ByteBuffer.allocate(28)
                .putInt(REQUEST_MAGIC)
                .putInt(command)
                .putLong(0)
                .putLong(offset)
                .putInt(length)
                .array());
    }

    /** Returns how far the answer went. */
    private long status(long from, long size, BitSet dirty) throws IOException {
        request(BLOCK_STATUS, from, (int) Math.min(LONGEST_REQUEST, size - from));
        require(in.readInt() == REPLY_MAGIC && in.readInt() == STATUS_AND_DONE);
        in.skipNBytes(Long.BYTES);
        int extents = in.readInt() / Long.BYTES;
        in.skipNBytes(Integer.BYTES);
        long offset = from;
        for (int i = 0; i < extents; i++) {
            long end = Math.min(size, offset + Integer.toUnsignedLong(in.readInt()));
            if ((in.readInt() & 1) != 0) {
                dirty.set((int) (offset / DirtyBitmaps.BLOCK), (int) Math.ceilDiv(end, DirtyBitmaps.BLOCK));
            }
            offset = end;
        }
        require(offset > from);
        return offset;
    }

    private static void require(boolean expected) throws IOException {
        if (!expected) {
            throw new IOException("QEMU's NBD server did not give out its dirty bitmap");
        }
    }
}
