package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.protocol.Exit;
import org.junit.jupiter.api.Test;

class EndingTest {

    @Test
    void aMachineThatEndsByASignalWithoutAnEventWasKilled() {
        assertThat(new Ending().text(new Exit(0, 9))).isEqualTo("it was killed (signal 9)");
        assertThat(new Ending().text(new Exit(1, 0))).startsWith("QEMU exited and gave no reason");
    }
}
