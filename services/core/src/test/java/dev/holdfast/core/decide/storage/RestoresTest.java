package dev.holdfast.core.decide.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.ReplaceVolume;
import dev.holdfast.core.volume.VolumeReplacement;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The volume of the guest db, which runs on a, is to be replaced by a backup. */
class RestoresTest {

    private static final ReplaceVolume ON_A = new ReplaceVolume("db", "a", "1f2e", "first");

    private final Cluster cluster = Cluster.withDbOnA();

    @Test
    void itIsRefusedWhileTheGuestMayRunOrMayStartFromAReplica() {
        assertThat(refused(ON_A)).isEqualTo("db is not stopped");
        cluster.ask(new OperatorCommand.RequestStop("db"));
        assertThat(refused(ON_A)).isEqualTo("db is not stopped");
        cluster.orders.carryOutAll();

        assertThat(refused(ON_A)).contains("set nodes.allowed to a");
        assertThat(refused(new ReplaceVolume("db", "b", "1f2e", "first"))).contains("is not on b");
        assertThat(refused(new ReplaceVolume("db", "a", "1f2e", ""))).contains("1 to 64");
        assertThat(cluster.db().replacement()).isNull();
    }

    @Test
    void eachStartCarriesTheNewestOrderUntilOneIsConfirmed() {
        cluster.declare(Guests.allowedOn("a"));
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutAll();
        cluster.ask(ON_A);
        cluster.ask("ann", new ReplaceVolume("db", "a", "3c4d", "second"), null);
        VolumeReplacement order =
                new VolumeReplacement("3c4d", "second", cluster.state().epochs());
        assertThat(cluster.last(StorageEvent.ReplacementOrdered.class).summary())
                .isEqualTo("db: ann has its volume on a replaced by backup 3c4d");

        cluster.ask(new OperatorCommand.RequestStart("db"));
        GuestEvent.StartGuest cut = lastStart();
        cluster.restart("a");
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(lastStart().epoch()).isGreaterThan(cut.epoch());
        assertThat(lastStart().replacement()).isEqualTo(cut.replacement()).isEqualTo(order);

        cluster.orders.carryOutAll();
        cluster.restart("a");
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(lastStart().replacement()).isNull();
    }

    private GuestEvent.StartGuest lastStart() {
        return cluster.last(GuestEvent.StartGuest.class);
    }

    private String refused(ReplaceVolume request) {
        cluster.ask(request);
        ClusterEvent.CommandAnswered answer = cluster.last(ClusterEvent.CommandAnswered.class);
        assertThat(answer.accepted()).isFalse();
        return answer.answer();
    }
}
