package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.RenameGuest;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guest db runs on a, and is renamed to shop. */
class RenamesTest {

    private static final Duration A_BEAT = Duration.ofSeconds(1);

    private final Cluster cluster = Cluster.withDbOnA();

    @Test
    void itIsStoppedRenamedAndStartedWhereItWasWithTheVolumeThatItHad() {
        GuestState before = cluster.db();
        cluster.mark();

        rename("db", "shop");

        GuestEvent.StartGuest start = cluster.last(GuestEvent.StartGuest.class);
        assertThat(cluster.state().guests()).containsOnlyKeys("shop");
        assertThat(start.spec())
                .isEqualTo(before.spec().toBuilder()
                        .set(GuestSpec::name, "shop")
                        .set(GuestSpec::storedAs, "db")
                        .build());
        assertThat(start.node()).isEqualTo("a");
        assertThat(start.newVolume()).isFalse();
        assertThat(start.epoch()).isGreaterThan(before.lastWriter().epoch());
        assertThat(cluster.guest("shop").replicas()).isEqualTo(before.replicas());
        assertThat(cluster.events(GuestEvent.GuestRecovered.class)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, false", "3, false", "0, true", "1, true", "2, true", "3, true"})
    void itsNodeMayEndAfterAnyStepAndOneCopyRunsWithItsData(int steps, boolean comesBack) {
        cluster.beatsFor(A_BEAT);
        cluster.mark();
        cluster.ask(new RenameGuest("db", "shop", true));
        List<Runnable> all =
                List.of(cluster.orders::carryOutNext, () -> cluster.beatsFor(A_BEAT), cluster.orders::carryOutNext);
        all.subList(0, steps).forEach(Runnable::run);

        if (comesBack) {
            cluster.reboot("a");
        } else {
            cluster.crashUntilFenced("a");
        }
        settle();

        assertThat(cluster.state().guests()).containsOnlyKeys("shop");
        assertThat(cluster.guest("shop").phase()).isInstanceOf(GuestPhase.Running.class);
        assertThat(cluster.guest("shop").runners()).hasSize(1);
        assertThat(cluster.events(GuestEvent.StartGuest.class))
                .allMatch(start ->
                        !start.newVolume() && start.spec().storageName().equals("db"));
        assertThat(cluster.events(GuestEvent.PromoteReplica.class))
                .hasSize(comesBack ? 0 : 1)
                .allMatch(promote -> promote.storageName().equals("db"));
        assertThat(cluster.state().frozen()).isNull();
    }

    @Test
    void whileItMayRunUnderItsOldNameItDoesNotGetTheNewOne() {
        cluster.beatsFor(A_BEAT);
        cluster.crashUntilSuspect("a");

        cluster.ask(new RenameGuest("db", "shop", true));
        cluster.beatsFor(A_BEAT);
        cluster.declare(Guests.named("shop"));

        assertThat(cluster.state().guests()).containsOnlyKeys("db");
        assertThat(answer().answer()).contains("being renamed to shop");
    }

    @Test
    void aNodeThatWasOffIsToldOfTheVolumeThatItHas() {
        cluster.crashUntilFenced("a");
        settle();
        rename("db", "shop");

        cluster.reboot("a");
        settle();
        cluster.replicated("shop", "a");
        cluster.ask(new OperatorCommand.DropDivergent("shop", "a", "aside-1"));
        cluster.ask(new OperatorCommand.Switchover("shop", "a"));
        settle();

        assertThat(List.of(
                        cluster.last(GuestEvent.SetAside.class),
                        cluster.last(GuestEvent.DropAside.class),
                        cluster.last(GuestEvent.ReplicateFinal.class),
                        cluster.last(GuestEvent.PromoteReplica.class)))
                .allMatch(order ->
                        order.guest().equals("shop") && order.storageName().equals("db"));
    }

    @Test
    void aNewGuestWithTheOldNameGetsNothingOfIt() {
        EarlierData its = cluster.db().data().orElseThrow();
        long before = cluster.state().decisions();
        rename("db", "shop");

        cluster.read(
                "guest.specs", "db", new GuestSpecChange("again", "test", "test", Instant.EPOCH, Guests.db(), its));
        GuestEvent.StartGuest start = cluster.last(GuestEvent.StartGuest.class);
        cluster.report(
                new ReplicaReport.SetAsideDone("db", "c", cluster.machine("c").incarnation, 1, "1-newer", 5, null));

        assertThat(start.newVolume()).isTrue();
        assertThat(start.spec().storageName()).matches("db\\.\\d+");
        assertThat(cluster.last(GuestEvent.VolumeSetAside.class).guest()).isEqualTo("shop");
        Aliases names = cluster.state().storage().names();
        assertThat(names).isEqualTo(Aliases.of(cluster.decisions()));
        assertThat(names.isSame("db", before, "shop")).isTrue();
        assertThat(names.isSame("db", before, "db")).isFalse();
        assertThat(names.isSame("db", cluster.state().decisions(), "shop")).isFalse();
    }

    @Test
    void itsStorageNameOutlivesAChangeAndARemovalAndIsGivenToNoOtherGuest() {
        rename("db", "shop");

        cluster.declare(Guests.named("shop"));
        assertThat(cluster.guest("shop").spec().storageName()).isEqualTo("db");
        cluster.declare(Guests.db().toBuilder()
                .set(GuestSpec::name, "shop")
                .set(GuestSpec::storedAs, "other")
                .build());
        assertThat(answer().answer()).contains("storedAs cannot be changed");

        cluster.ask(new OperatorCommand.RemoveGuest("shop", false));
        settle();
        cluster.declare(Guests.db().toBuilder()
                .set(GuestSpec::name, "clone")
                .set(GuestSpec::storedAs, "db")
                .build());
        assertThat(answer().answer()).contains("belongs to guest shop");
        cluster.declare(Guests.db());
        cluster.declare(Guests.named("shop"));
        assertThat(cluster.db().spec().storageName()).isNotEqualTo("db");
        assertThat(cluster.guest("shop").spec().storageName()).isEqualTo("db");
    }

    @Test
    void twoGuestsCanExchangeTheirNamesAndBack() {
        cluster.declare(Guests.named("web"));
        settle();

        for (String storageNameOfDb : List.of("web", "db")) {
            rename("db", "spare");
            rename("web", "db");
            rename("spare", "web");

            assertThat(cluster.db().spec().storageName()).isEqualTo(storageNameOfDb);
            assertThat(StorageNames.storedAs(cluster.state(), storageNameOfDb)).isEqualTo(cluster.db());
        }
    }

    @ParameterizedTest
    @CsvSource({"shop, false, add --yes", "db, true, already exists", "Shop_1, true, 1 to 40 characters"})
    void whatIsNotMeantOrCannotBeIsRefused(String to, boolean restart, String why) {
        cluster.mark();

        cluster.ask(new RenameGuest("db", to, restart));

        assertThat(cluster.events()).hasSize(1);
        assertThat(answer().answer()).contains(why);
    }

    @Test
    void aStoppedGuestStaysStopped() {
        cluster.ask(new OperatorCommand.RequestStop("db"));
        settle();

        cluster.ask(new RenameGuest("db", "shop", false));

        assertThat(cluster.guest("shop").requested()).isEqualTo(RequestedState.STOPPED);
        assertThat(cluster.guest("shop").runners()).isEmpty();
    }

    @Test
    void aRemovalEndsARenameThatWaits() {
        cluster.ask(new RenameGuest("db", "shop", true));
        cluster.ask(new OperatorCommand.RemoveGuest("db", false));
        settle();

        assertThat(cluster.state().guests()).isEmpty();
        assertThat(cluster.state().storage().renames()).isEmpty();
    }

    private void rename(String guest, String to) {
        cluster.ask(new RenameGuest(guest, to, true));
        assertThat(answer().accepted()).as(answer().answer()).isTrue();
        settle();
    }

    private void settle() {
        for (int round = 0; round < 3; round++) {
            cluster.orders.carryOutAll();
            cluster.beatsFor(A_BEAT);
        }
    }

    private CommandAnswered answer() {
        return cluster.last(CommandAnswered.class);
    }
}
