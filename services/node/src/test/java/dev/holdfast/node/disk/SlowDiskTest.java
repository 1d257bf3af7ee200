package dev.holdfast.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.wire.SlowDisk;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowDiskTest {

    @Test
    void oneThatHangsOrIsTooSlowIsNamedWithItsFolder() {
        List<SlowDisk> slow = SlowDisk.among(
                "b", "/data/b/kafka\t23456\t23456\n/data/b/machine\t0\t12\n/data/b/volumes\t100\t2100\n", Duration.ofMillis(1_500));

        assertThat(slow).extracting(SlowDisk::node).containsOnly("b");
        assertThat(slow).extracting(SlowDisk::text).containsExactly(
                "the disk of /data/b/kafka has not answered for 23 s",
                "the disk of /data/b/volumes takes 2100 ms for a small write");
        assertThat(slow.getFirst().finding().says()).isEqualTo("Node b: the disk of /data/b/kafka has not answered for 23 s");
    }
}
