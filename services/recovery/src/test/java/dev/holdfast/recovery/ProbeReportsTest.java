package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.GuestReport.GuestStopped;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.guard.protocol.Exit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node reports of a program's probe, and of its end. */
class ProbeReportsTest extends WorkerFixture {

    private String probe = "exit 0";

    @Test
    void aRefusalAfterAStartIsReportedAsRunningAndThenAsRefused() {
        probe = "echo denied; exit 77";

        givenARunningGuest();

        assertThat(aliveAfterHealth.join().sign()).isEqualTo(LifeSign.REFUSES);
        assertThat(aliveAfterHealth.join().detail()).endsWith("denied");
    }

    @Test
    void exitCodeZeroAfterAnAnswerIsAShutdown() {
        givenARunningGuest();
        answers.join();

        assertThat(end(new Exit(0, 0)).shutDown()).isTrue();
    }

    @Test
    void exitCodeZeroBeforeAnyAnswerIsNoShutdown() {
        probe = "exit 1";
        givenARunningGuest();

        assertThat(end(new Exit(0, 0)).shutDown()).isFalse();
    }

    @Test
    void aKillIsNoShutdown() {
        givenARunningGuest();
        answers.join();

        assertThat(end(new Exit(0, 9)).shutDown()).isFalse();
    }

    private GuestStopped end(Exit exit) {
        worker.onExit(EPOCH, exit);
        awaitWorker();
        return only(GuestStopped.class);
    }

    @Override
    GuestSpec spec(VolumeKind volume) {
        return super.spec(volume)
                .with(
                        GuestSpec::probe,
                        ProbeSpec.Command.builder()
                                .set(ProbeSpec.Command::command, List.of("sh", "-c", probe))
                                .build());
    }
}
