package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import dev.holdfast.storage.zfs.command.ZfsStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy that is refused for ever says what has to be changed. */
class RemedyTest {

    private static final String FEATURES = "source\tfeature@extensible_dataset\tactive\tlocal";

    private String encryption = "off";

    private String remedy(String reason, List<String> pool, String... needed) {
        Zfs zfs = new Zfs() {
            @Override
            public List<String> run(List<String> command) {
                if (String.join(" ", command).equals("zfs get -H -o value encryption tank/volumes/db")) {
                    return List.of(encryption);
                }
                assertThat(command).containsExactly("zpool", "get", "-H", "-p", "all", "tank");
                return pool;
            }

            @Override
            public ZfsStream start(List<String> command) {
                throw new UnsupportedOperationException("nothing is streamed");
            }
        };
        ZfsFailed failed =
                ZfsFailed.exited(List.of("zfs", "receive"), 1, "cannot receive new filesystem stream: " + reason);
        return new Remedy(zfs, "tank/volumes/db").of(failed, List.of(needed));
    }

    @Test
    void aFeatureThatThePoolLacksIsNamedWithTheCommandThatAddsIt() {
        List<String> pool = List.of(
                FEATURES, "source\tfeature@lz4_compress\tactive\tlocal", "source\tfeature@zstd_compress\tdisabled\tlocal");

        assertThat(remedy("pool must be upgraded to receive this stream.", pool, "lz4_compress", "zstd_compress"))
                .isEqualTo("; the pool lacks the feature zstd_compress: 'zpool set feature@zstd_compress=enabled tank' on"
                        + " the receiving node adds it");
        assertThat(remedy("stream has unsupported feature, feature flags = 20000000", List.of(FEATURES), "large_microzap"))
                .isEqualTo("; the ZFS of the receiving node does not know the feature large_microzap: update it");
    }

    @ParameterizedTest
    @CsvSource({
        "incompatible embedded data stream feature with encrypted receive., 'encrypt the datasets of all nodes, or none'",
        "inherited key must be loaded, zfs load-key",
        "cannot perform raw receive on top of existing unencrypted dataset, zfs rename tank/volumes/db/replica tank/db-before",
    })
    void whereEncryptionDiffersThereIsAWayOut(String reason, String remedy) {
        assertThat(remedy(reason, List.of())).contains(remedy);
    }

    @Test
    void whereOpenZfs21BlamesItsModulesEncryptionIsNamedOnlyIfItDiffers() {
        String reason = "kernel modules must be upgraded to receive this stream.";
        List<String> pool = List.of(
                FEATURES, "source\tfeature@embedded_data\tactive\tlocal", "source\tfeature@encryption\tactive\tlocal");
        assertThat(remedy(reason, pool, "embedded_data")).isEmpty();

        encryption = "aes-256-gcm";

        assertThat(remedy(reason, pool, "embedded_data")).contains("encrypt the datasets of all nodes, or none");
        assertThat(remedy(reason, pool, "embedded_data", "encryption")).isEmpty();
    }

    @Test
    void toOtherFailuresNothingIsAdded() {
        assertThat(remedy("out of space", List.of(FEATURES), "zstd_compress")).isEmpty();
        assertThat(remedy("kernel modules must be upgraded to receive this stream.", List.of(FEATURES))).isEmpty();
    }

    @Test
    void whatAStreamNeedsIsInItsFirstRecordWhicheverWayRoundItsBytesAre() {
        for (ByteOrder order : List.of(ByteOrder.LITTLE_ENDIAN, ByteOrder.BIG_ENDIAN)) {
            ByteBuffer record = ByteBuffer.allocate(312).order(order);
            record.putLong(8, 0x2F5bacbacL).putLong(16, (1L << 25 | 1 << 22 | 1 << 17) << 2 | 1);
            assertThat(StreamNeeds.of(record.array(), 312)).containsExactly("lz4_compress", "zstd_compress");
        }
        assertThat(StreamNeeds.of(new byte[312], 312)).isEmpty();
        assertThat(StreamNeeds.of(new byte[312], 0)).isEmpty();
    }
}
