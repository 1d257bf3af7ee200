package dev.holdfast.storage.manifest;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** SHA-256 of one block, as a key; only zeros for a hole. */
public record BlockHash(long a, long b, long c, long d) {

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    public static final BlockHash HOLE = new BlockHash(0, 0, 0, 0);

    public static BlockHash at(byte[] bytes, int offset) {
        return new BlockHash(
                (long) LONGS.get(bytes, offset),
                (long) LONGS.get(bytes, offset + 8),
                (long) LONGS.get(bytes, offset + 16),
                (long) LONGS.get(bytes, offset + 24));
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(Blocks.HASH).putLong(a).putLong(b).putLong(c).putLong(d).array();
    }
}
