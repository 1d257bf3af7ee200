package dev.holdfast.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.NodeState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Node b probes the guest db of node a, which is a socket of this test. */
@NullMarked
class OutsideProbesTest implements OutsideProbes.Cluster {

    private static final Runner RUN = new Runner("a", new Incarnation(1, 1), 7);

    private final ServerSocket service;
    private final OutsideProbes probes;
    private Liveness liveness = Liveness.LIVE;
    private Duration now = Duration.ZERO;

    OutsideProbesTest() throws IOException {
        service = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        probes = new OutsideProbes("b", this, () -> now);
    }

    @AfterEach
    void close() throws IOException {
        probes.close();
        service.close();
    }

    @Override
    public Collection<GuestState> guests() {
        GuestSpec spec = GuestSpec.builder()
                .set(GuestSpec::name, "db")
                .set(GuestSpec::command, List.of("run"))
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, service.getLocalPort())
                .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
                .build();
        return List.of(GuestState.declared(spec)
                .edited(edit -> edit.phase = new GuestPhase.Running(RUN, true, new LogTimer(0, Map.of()))));
    }

    @Override
    public Map<String, NodeState> nodes() {
        return Map.of("a", NodeState.absent("a").with(liveness));
    }

    @Override
    public Optional<String> addressOf(String node) {
        return Optional.of("127.0.0.1");
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            probes.probeAll(Runnable::run);
        }
    }

    @Test
    void aGuestThatHasAnsweredIsSilentAfterItsStartWithin() throws IOException {
        pass(1);
        liveness = Liveness.SUSPECT;
        service.close();

        pass(59);
        assertThat(probes.silent()).isEmpty();
        pass(4);

        assertThat(probes.silent()).isEqualTo(Map.of("a", List.of(7L)));
    }

    @Test
    void aGuestThatCannotBeReachedFromHereIsNeverSilent() throws IOException {
        pass(1);
        service.close();
        pass(601);

        liveness = Liveness.SUSPECT;
        pass(120);

        assertThat(probes.silent()).isEmpty();
    }

    @Test
    void aHeartbeatOfItsNodeVoidsTheFailures() throws IOException {
        pass(1);
        liveness = Liveness.SUSPECT;
        service.close();
        pass(70);

        liveness = Liveness.LIVE;
        pass(1);

        assertThat(probes.silent()).isEmpty();
    }

    @Test
    void failuresThatBeginLongAfterTheLastHeartbeatMustLastTwoMinutes() throws IOException {
        liveness = Liveness.SUSPECT;
        pass(130);
        service.close();

        pass(118);
        assertThat(probes.silent()).isEmpty();
        pass(6);

        assertThat(probes.silent()).containsKey("a");
    }
}
