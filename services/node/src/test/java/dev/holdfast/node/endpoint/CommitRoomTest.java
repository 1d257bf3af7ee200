package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitRoomTest {

    private static final String PROCESS = "Name:\tjava\nVmPeak:\t 4000000 kB\nVmData:\t  600000 kB\nVmStk:\t     132 kB\n";

    @Test
    void itIsWhatCanStillBePromisedAgainstWhatThisProcessMayWriteTo() throws Exception {
        assertThat(CommitRoom.of("MemTotal:  8000000 kB\nCommitLimit:     4000000 kB\nCommitted_AS:    3500000 kB\n", PROCESS))
                .isEqualTo(new CommitRoom(500_000L << 10, 600_000L << 10));
        assertThat(CommitRoom.of("CommitLimit:     4000000 kB\nCommitted_AS:    4500000 kB\n", PROCESS).free()).isZero();
    }
}
