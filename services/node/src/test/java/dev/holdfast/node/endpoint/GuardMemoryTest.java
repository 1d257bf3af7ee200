package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GuardMemoryTest {

    private static final String LOCKED = "Name:\tjava\nVmLck:\t   61234 kB\n";
    private static final String FREE = "Name:\tjava\nVmLck:\t       0 kB\n";

    @Test
    void onlyMemoryThatIsNotLockedMayBePagedOut() {
        assertThat(GuardMemory.judged(LOCKED)).isEqualTo("locked");
        assertThat(GuardMemory.judged(FREE)).isEqualTo("pageable");
    }
}
