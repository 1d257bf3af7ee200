package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.GuestReport.StartFailed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.recovery.facts.NodeFacts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeAgeTest {

    private static final Incarnation LIFE = new Incarnation(1, 1);
    private static final GuestSpec SPEC = GuestSpec.builder()
            .set(GuestSpec::name, "shop")
            .set(GuestSpec::command, List.of("x"))
            .set(GuestSpec::address, "127.0.0.1")
            .set(GuestSpec::port, 80)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .set(GuestSpec::stopGrace, Duration.ofSeconds(10))
            .build();

    @Test
    void aGuestDoesNotStartFromAVolumeThatIsOlderThanACopyElsewhere() throws Exception {
        assertThat(refusal(start(6, false), snapshot(5, 3), Map.of("b", snapshot(5, 4)))).get().asString()
                .startsWith(StartFailed.OLDER_VOLUME).contains("epoch 5 no. 4");
        assertThat(refusal(start(6, false), snapshot(5, 4), Map.of("b", snapshot(5, 4), "c", snapshot(5, 1)))).isEmpty();
        assertThat(refusal(start(6, false), snapshot(5, 3), Map.of("a", snapshot(5, 4)))).as("a copy here").isEmpty();
    }

    @Test
    void aVolumeThatIsNewOrWasMadeForThisStartIsNotJudged() throws Exception {
        assertThat(refusal(start(6, true), snapshot(5, 3), Map.of("b", snapshot(5, 4)))).isEmpty();
        assertThat(refusal(start(7, false), snapshot(5, 3), Map.of("b", snapshot(5, 4)))).as("promoted").isEmpty();
    }

    @Test
    void nothingStartsBeforeTheLogWasReadThatFar() throws Exception {
        assertThat(refusal(start(9, false), snapshot(5, 4), Map.of())).get().asString()
                .contains("has not read the state of its replicas yet");
    }

    /** On a log that was read up to the start under epoch 6. */
    private static Optional<String> refusal(StartGuest order, Snapshot newest, Map<String, Snapshot> copies)
            throws Exception {
        GuestState known = new GuestState(
                "shop", SPEC, RequestedState.STARTED, false, new GuestPhase.Idle(), List.of(new Runner("a", LIFE, 6)), List.of(),
                null, copies, List.of(), null, Map.of(), null, null, 0, Attempts.NONE, null, null, false, Replication.NONE);
        NodeFacts node = new NodeFacts(
                "a", LIFE, Path.of("/"), new PromotedVolumes(7, newest), Path.of("/"), "machine", Path.of("/"), start -> null,
                guest -> Optional.of(known), List::of, () -> true);
        return new VolumeAge(node, Duration.ZERO).refusal(order);
    }

    private static StartGuest start(long epoch, boolean newVolume) {
        return new StartGuest("shop", epoch, "a", LIFE, newVolume, SPEC);
    }

    private static Snapshot snapshot(long epoch, long sequence) {
        return new Snapshot(epoch + "-" + sequence, epoch, sequence, Duration.ZERO, "a", LIFE);
    }
}
