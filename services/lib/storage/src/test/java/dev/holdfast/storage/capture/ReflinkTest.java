package dev.holdfast.storage.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReflinkTest {

    @Test
    void filesAreClonedInAPauseOnlyWhereThatDoesNotWait() {
        assertThat(Stream.of("zfs", "xfs", "nfs4", "btrfs", "ext4", "").filter(Reflink::isQuickOn))
                .containsExactly("xfs", "btrfs");
    }
}
