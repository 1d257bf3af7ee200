package dev.holdfast.audit.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MirrorProofsTest {
    private static final Incarnation LIFE = new Incarnation(1, 1);
    private static final Mirror PROOF = new Mirror(1, 5, Mirror.Stage.IN_SYNC, "b", null, null, 1);
    private static final Event IN_SYNC = new MirrorEvent.MirrorChanged("db", PROOF);

    @Test
    void onlyTheLastRecordOfTheLastRunProvesAMirrorAndOnlyOnItsNode() {
        assertThat(promotion("b", IN_SYNC)).isEmpty();
        assertThat(promotion("b")).isPresent();
        assertThat(promotion("c", IN_SYNC)).isPresent();
        assertThat(promotion("b", IN_SYNC, new MirrorEvent.MirrorChanged("db", PROOF.lost("no answer"))))
                .isPresent();
        assertThat(promotion("b", IN_SYNC, new GuestEvent.StartConfirmed("db", new Runner("a", LIFE, 2))))
                .isPresent();
        assertThat(promotion("b", IN_SYNC, new ClusterEvent.ClusterFrozen("a gap")))
                .isPresent();
    }

    private static Optional<String> promotion(String node, Event... before) {
        MirrorProofs proofs = new MirrorProofs();
        for (int i = 0; i < before.length; i++) {
            proofs.take(new Decision(i + 1, null, before[i]));
        }
        return proofs.take(new Decision(
                9, null, new GuestEvent.PromoteReplica("db", 3, node, LIFE, null, Duration.ZERO, null, PROOF)));
    }
}
