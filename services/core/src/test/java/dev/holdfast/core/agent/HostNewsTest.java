package dev.holdfast.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.MachineHost;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HostNewsTest {

    private static final MachineHost PLAIN = new MachineHost(null, false, 1, List.of());
    private static final MachineHost WITH_QEMU = new MachineHost("7.2", true, 1, List.of());

    private MachineHost here = PLAIN;
    private final HostNews news = new HostNews(() -> here);

    @Test
    void aChangeIsSaidInAFewBeatsAndThenNowAndAgain() {
        assertThat(said(1, 300)).startsWith(1, 2, 3, 4, 5);
        here = WITH_QEMU;
        assertThat(said(301, 1_600)).containsExactly(301, 302, 303, 304, 305, 1501, 1502, 1503, 1504, 1505);
    }

    @Test
    void whoeverMissesTheFirstBeatsLearnsItWithinFourMore() {
        said(1, 30);

        assertThat(said(31, 1_000)).startsWith(32, 36, 40).endsWith(236, 240);
    }

    @Test
    void nothingIsSaidWhileNothingIsKnown() {
        here = null;
        assertThat(said(1, 10)).isEmpty();
    }

    private List<Integer> said(long from, long to) {
        return LongStream.rangeClosed(from, to)
                .filter(seq -> here == null ? news.in(seq) != null : here.equals(news.in(seq)))
                .mapToObj(seq -> (int) seq)
                .toList();
    }
}
