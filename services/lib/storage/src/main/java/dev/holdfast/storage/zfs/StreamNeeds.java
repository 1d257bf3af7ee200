package dev.holdfast.storage.zfs;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which features a stream needs of the pool that receives it, as its first record says. */
final class StreamNeeds {

    /** The layout is that of dmu_replay_record in OpenZFS' zfs_ioctl.h. */
    private static final long MAGIC = 0x2F5bacbacL;
    private static final int MAGIC_AT = 8;
    private static final int VERSION_AT = 16;
    /** Flags come behind two bits that say whether it is a package of streams. */
    private static final int FIRST_FLAG = 2;
    /** DMU_COMPOUNDSTREAM. */
    private static final int PACKAGE = 2;

    /** What {@code recv_begin_check_feature_flags_impl} in dmu_recv.c asks for, by the number of the flag. */
    private static final Map<Integer, String> FEATURES = new TreeMap<>(Map.of(
            16, "embedded_data", 17, "lz4_compress", 19, "large_blocks", 21, "redacted_datasets", 23, "large_dnode",
            24, "encryption", 25, "zstd_compress", 28, "longname", 29, "large_microzap"));

    private StreamNeeds() {}

    /** @param stream its beginning; none if that is no record, or of another sort */
    static List<String> of(byte[] stream, int length) {
        long flags = version(stream, length) >>> FIRST_FLAG;
        List<String> needed = new ArrayList<>();
        FEATURES.forEach((flag, feature) -> {
            if ((flags >>> flag & 1) == 1) {
                needed.add(feature);
            }
        });
        return needed;
    }

    /** Whether it is a package of streams, as of {@code zfs send -p} or {@code -R}: only those carry properties. */
    static boolean isPackage(byte[] stream, int length) {
        return (version(stream, length) & PACKAGE) != 0;
    }

    /** 0 if it begins with no such record. */
    private static long version(byte[] stream, int length) {
        if (length < VERSION_AT + Long.BYTES) {
            return 0;
        }
        ByteBuffer record = ByteBuffer.wrap(stream).order(ByteOrder.LITTLE_ENDIAN);
        if (record.getLong(MAGIC_AT) != MAGIC) {
            record.order(ByteOrder.BIG_ENDIAN);
        }
        return record.getLong(MAGIC_AT) == MAGIC ? record.getLong(VERSION_AT) : 0;
    }
}
