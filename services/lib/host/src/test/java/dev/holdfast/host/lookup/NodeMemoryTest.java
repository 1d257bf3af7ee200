package dev.holdfast.host.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeMemoryTest {

    private static final long GIB = 1L << 30;
    private static final String MEMINFO =
            "MemTotal:       67108864 kB\nMemFree:  1024 kB\nMemAvailable:    1048576 kB\n";

    @Test
    void theCacheOfZfsIsFreeDownToItsLeastSize() {
        assertThat(NodeMemory.of(MEMINFO, "").available()).isEqualTo(GIB);
        assertThat(NodeMemory.of(MEMINFO, arcstats(50 * GIB)).available()).isEqualTo(49 * GIB);
        assertThat(NodeMemory.of(MEMINFO, arcstats(GIB)).available()).isEqualTo(GIB);
    }

    @Test
    void theCacheOfItsHostGivesAContainerNoMoreThanItHas() {
        assertThat(NodeMemory.of(MEMINFO, arcstats(500 * GIB)).available()).isEqualTo(64 * GIB);
    }

    @Test
    void aProcessHoldsMemoryUntilItIsGone() {
        assertThat(NodeMemory.heldBy(ProcessHandle.current().pid())).isGreaterThan(1L << 20);
        assertThat(NodeMemory.heldBy(0)).isZero();
    }

    private static String arcstats(long size) {
        return """
                9 1 0x01 147 39984 3402413497 61210411838
                name                            type data
                c                               4    7
                c_min                           4    2147483648
                c_max                           4    67645734912
                hdr_size                        4    9
                size                            4    %d
                compressed_size                 4    11
                """.formatted(size);
    }
}
