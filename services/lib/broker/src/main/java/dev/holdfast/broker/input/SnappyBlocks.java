package dev.holdfast.broker.input;

import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Snappy's reader takes as much memory as a block says it needs, before it looks at the block. The other codecs stream.
 */
final class SnappyBlocks {

    /** 0x82 and "SNAPPY": blocks follow, each after its length. Without it, all is one block. */
    private static final long FRAMED = 0x82534E4150505900L;

    private static final int FRAME_HEADER_BYTES = 16;
    /** The format's best is 64 bytes out of 3. */
    private static final int BEST_RATIO = 22;

    private SnappyBlocks() {}

    /** @throws RuntimeException if a block says that it holds more than it can */
    static void check(ByteBuffer packed) {
        if (!beginsFrame(packed)) {
            checkBlock(packed.slice());
            return;
        }
        while (packed.remaining() >= Integer.BYTES) {
            int length = beginsFrame(packed) ? FRAME_HEADER_BYTES : block(packed);
            packed.position(packed.position() + length);
        }
    }

    private static int block(ByteBuffer packed) {
        int length = packed.getInt();
        checkBlock(packed.slice(packed.position(), length));
        return length;
    }

    private static boolean beginsFrame(ByteBuffer packed) {
        return packed.remaining() >= FRAME_HEADER_BYTES && packed.getLong(packed.position()) == FRAMED;
    }

    private static void checkBlock(ByteBuffer block) {
        long unpacked = Integer.toUnsignedLong(ByteUtils.readUnsignedVarint(block));
        if (unpacked > (long) BEST_RATIO * block.limit()) {
            throw new InvalidRecordException("a snappy block of " + block.limit() + " bytes cannot hold " + unpacked);
        }
    }
}
