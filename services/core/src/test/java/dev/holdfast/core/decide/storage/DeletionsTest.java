package dev.holdfast.core.decide.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.replica.SeenRule;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.DeleteGuestData;
import dev.holdfast.core.message.OperatorCommand.RenameGuest;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.Seen;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The data of the guest db, which runs on a, is to be deleted. */
class DeletionsTest {

    private final Cluster cluster = Cluster.withDbOnA();

    @Test
    void nothingIsDeletedWhileTheGuestMayRunAndThenEveryNodeIsToldOnce() {
        cluster.beatsFor(Duration.ofSeconds(1));
        cluster.ask(new DeleteGuestData("db"));
        cluster.beatsFor(Duration.ofSeconds(1));
        assertThat(orders()).isEmpty();

        cluster.orders.carryOutNext();
        cluster.beatsFor(Duration.ofSeconds(1));
        cluster.ask(new DeleteGuestData("db"));
        settle();

        assertThat(orders()).extracting(GuestEvent.DeleteVolume::node).containsExactly("a", "b", "c");
        assertThat(cluster.state().storage().deletions()).isEmpty();
    }

    @Test
    void aNodeThatIsOffIsToldWhenItReturnsAndALaterGuestOfThatNameHasAnotherVolume() {
        cluster.crashUntilFenced("c");
        cluster.ask(new DeleteGuestData("db"));
        settle();
        cluster.declare(Guests.db());
        settle();

        cluster.reboot("c");
        settle();

        assertThat(orders().getLast().node()).isEqualTo("c");
        assertThat(orders()).allMatch(order -> order.storageName().equals("db"));
        assertThat(cluster.db().spec().storageName()).isNotEqualTo("db");
        assertThat(cluster.state().storage().deletions()).isEmpty();
    }

    @Test
    void onlyTheAnswerToTheNewestOrderFreesTheName() {
        cluster.ask(new OperatorCommand.RemoveGuest("db", false));
        settle();
        cluster.ask(new DeleteGuestData("db"));
        GuestEvent.DeleteVolume first = orders().getLast();

        cluster.report(new ReplicaReport.DeletionReport("db", "c", first.incarnation(), first.epoch(), true, "busy"));
        cluster.restart("c");
        cluster.report(new ReplicaReport.DeletionReport("db", "c", first.incarnation(), first.epoch(), true, null));
        assertThat(cluster.state().storage().deleting("db")).contains("c");

        settle();
        cluster.declare(Guests.db());
        assertThat(cluster.db().spec().storedAs()).isNull();
        assertThat(cluster.last(GuestEvent.StartGuest.class).epoch())
                .isGreaterThan(orders().getLast().epoch());
    }

    @Test
    void aGuestThatIsDeclaredAgainBeforeItIsForgottenKeepsItsData() {
        cluster.ask(new DeleteGuestData("db"));
        cluster.declare(Guests.db());
        settle();
        cluster.ask(new OperatorCommand.RemoveGuest("db", false));
        settle();

        assertThat(orders()).isEmpty();
    }

    @Test
    void aGuestThatWasAddedAfterThePersonLookedIsNotMeant() {
        Seen seen = SeenRule.of(cluster.state(), new DeleteGuestData("web"), _ -> Optional.empty());
        cluster.declare(Guests.named("web"));

        assertThat(cluster.ask("test", new DeleteGuestData("web"), seen).accepted())
                .isFalse();
    }

    @Test
    void theDataOfARenamedGuestGoesByItsNewNameAlone() {
        cluster.ask(new RenameGuest("db", "shop", true));
        settle();

        assertThat(cluster.ask("test", new DeleteGuestData("db"), null).answer())
                .contains("was renamed to shop");
        cluster.ask(new OperatorCommand.RemoveGuest("shop", false));
        settle();
        cluster.ask(new DeleteGuestData("shop"));

        assertThat(orders()).hasSize(3).allMatch(order -> order.storageName().equals("db"));
    }

    @Test
    void aGuestThatWasLeftRunningIsStopped() {
        cluster.ask(new OperatorCommand.RemoveGuest("db", true));

        cluster.ask(new DeleteGuestData("db"));
        settle();

        assertThat(cluster.db()).isNull();
        assertThat(orders()).hasSize(3);
    }

    @Test
    void aNodeThatLeavesTheClusterIsNotWaitedFor() {
        Cluster four = Cluster.withDbOnAAndNonVoter();
        four.crashUntilFenced("d");
        four.ask(new DeleteGuestData("db"));

        four.members();

        assertThat(four.state().storage().deleting("db")).containsExactly("a", "b", "c");
    }

    private List<GuestEvent.DeleteVolume> orders() {
        return cluster.events(GuestEvent.DeleteVolume.class);
    }

    private void settle() {
        for (int round = 0; round < 3; round++) {
            cluster.orders.carryOutAll();
            cluster.beatsFor(Duration.ofSeconds(1));
        }
    }
}
