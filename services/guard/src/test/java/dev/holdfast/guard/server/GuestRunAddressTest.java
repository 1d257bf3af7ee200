package dev.holdfast.guard.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.network.GuestAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A run of a guest and its address, without processes. */
class GuestRunAddressTest {

    private static final Duration NOW = Duration.ZERO;
    private static final StartOrder ORDER = new StartOrder(
            "web", 1, new Incarnation(1, 1), List.of("/bin/x"), Map.of(), Path.of("/d"), Path.of("/l/web.log"),
            new GuestAddress("eth1", "10.77.0.50", 24));

    private final PlayedHold hold = new PlayedHold();
    private final GuestGroups groups = new GuestGroups(Optional.empty(), "m", new Log(System.out));
    private final GuestRun run = new GuestRun(ORDER, hold, groups.of(ORDER), reply -> {}, NOW, news -> {});

    @Test
    void aGuestIsNotGoneWhileItsAddressIsThere() {
        run.launchFailed(Refusal.LAUNCH_FAILED, "no such program", NOW);
        lookOften();
        assertThat(hold.asked).isTrue();
        assertThat(run.isGone()).isFalse();

        hold.released = true;

        assertThat(run.isGone()).isTrue();
    }

    @Test
    void aStartThatHangsBeforeItBeginsIsGivenUpAtOnce() {
        hold.released = true;

        run.endAsked(NOW);
        lookOften();

        assertThat(run.isGone()).isTrue();
        assertThat(run.beginLaunch()).isFalse();
    }

    @Test
    void whileALaunchIsUnderWayItsAddressIsNotReleased() {
        run.beginLaunch();
        run.forks();
        run.endAsked(NOW);
        lookOften();
        assertThat(hold.asked).isFalse();

        run.launchFailed(Refusal.NO_ADDRESS, "no such interface", NOW);
        lookOften();

        assertThat(hold.asked).isTrue();
    }

    private void lookOften() {
        for (int i = 0; i < 5; i++) {
            run.look(new Membership.Scan(Map.of(), List.of(), List.of()), run.mayHaveForked(), NOW);
        }
    }

    private static final class PlayedHold implements AddressHold {

        private boolean asked;
        private boolean released;

        @Override
        public void take() {
            throw new AssertionError("the launcher takes it");
        }

        @Override
        public void release() {
            asked = true;
        }

        @Override
        public boolean isReleased() {
            return released;
        }
    }
}
