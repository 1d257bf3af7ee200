package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.guest.SpecMerge;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A change is applied to what its writer saw. */
@NullMarked
class ConcurrentChangesTest {

    private final Cluster cluster = Cluster.withDbOnA();
    private final GuestSpec seen = cluster.db().specInForce();

    @Test
    void changesOfDifferentKeysAllCountAlsoInOneSectionOrMap() {
        change(seen.with(GuestSpec::restart, seen.restart().with(RestartPolicy::maxRestarts, 9)));
        change(seen.with(GuestSpec::restart, seen.restart().with(RestartPolicy::maxRelocations, 7)));
        change(seen.with(GuestSpec::environment, Map.of("TZ", "UTC")));
        change(seen.with(GuestSpec::environment, Map.of("LANG", "C")));

        assertThat(cluster.db().spec().restart().maxRestarts()).isEqualTo(9);
        assertThat(cluster.db().spec().restart().maxRelocations()).isEqualTo(7);
        assertThat(cluster.db().spec().environment()).containsOnlyKeys("TZ", "LANG");
    }

    @Test
    void anotherValueForTheSameKeyIsRefusedByItsNameAndTheSameValueIsNot() {
        change(seen.with(GuestSpec::priority, 1));

        CommandAnswered second = change(seen.with(GuestSpec::priority, 2).with(GuestSpec::stopGrace, Duration.ZERO));

        assertThat(second.accepted()).isFalse();
        assertThat(second.answer()).contains("changed priority of db meanwhile");
        assertThat(cluster.db().spec()).isEqualTo(seen.with(GuestSpec::priority, 1));
        assertThat(change(seen.with(GuestSpec::priority, 1)).accepted()).isTrue();
    }

    @Test
    void aChangeTakesNeitherAStopNorARemovalBack() {
        cluster.ask(new OperatorCommand.RequestStop("db"));
        assertThat(change(seen.with(GuestSpec::priority, 1)).accepted()).isTrue();
        assertThat(cluster.db().requested()).isEqualTo(RequestedState.STOPPED);

        cluster.ask(new OperatorCommand.RemoveGuest("db", false));
        assertThat(change(seen.with(GuestSpec::port, 1)).answer()).contains("removed or renamed meanwhile");
        assertThat(cluster.db().removing()).isTrue();
    }

    @Test
    void theSecondOfTwoWhoAddOneNameIsRefusedAndARecordWithoutTheNewFieldsReplacesAll() {
        change(seen.with(GuestSpec::priority, 1));

        assertThat(write(seen, null, true).answer()).contains("has added a guest db meanwhile");
        assertThat(write(seen, null, false).accepted()).isTrue();
        assertThat(cluster.db().spec()).isEqualTo(seen);
    }

    @Test
    void twoDisksGrowAtOnceButADiskDoesNotGrowInThePlaceOfAnother() {
        GuestSpec two = machine(disk("a.raw", 1), disk("b.raw", 1));
        GuestSpec firstGrown = machine(disk("a.raw", 2), disk("b.raw", 1));

        assertThat(SpecMerge.of(two, firstGrown, machine(disk("a.raw", 1), disk("b.raw", 3)))
                        .spec())
                .isEqualTo(machine(disk("a.raw", 2), disk("b.raw", 3)));
        assertThat(SpecMerge.of(two, firstGrown, machine(disk("b.raw", 1), disk("a.raw", 1)))
                        .conflicts())
                .containsExactly("machine.disks");
    }

    @Test
    void whoeverStopsOrRemovesAGuestIsToldWhichOthersRequireIt() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.NEWEST, "test"));
        cluster.declare(requiring("app", 1, "db"));
        cluster.declare(requiring("web", 2, "app"));

        assertThat(cluster.ask("test", new OperatorCommand.RequestStop("db"), null)
                        .answer())
                .endsWith("stay down without it: app, web");
        assertThat(cluster.ask("test", new OperatorCommand.RemoveGuest("app", false), null)
                        .answer())
                .endsWith("without it: web");
    }

    private GuestSpec requiring(String name, int port, String other) {
        return seen.with(GuestSpec::name, name).with(GuestSpec::port, port).with(GuestSpec::requires, List.of(other));
    }

    private GuestSpec machine(MachineDisk... disks) {
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 1L << 30)
                .set(MachineSpec::disks, List.of(disks))
                .build();
        return seen.toBuilder()
                .set(GuestSpec::command, List.of())
                .set(GuestSpec::machine, machine)
                .build();
    }

    private static MachineDisk disk(String file, long gibibytes) {
        return MachineDisk.builder()
                .set(MachineDisk::file, file)
                .set(MachineDisk::sizeBytes, gibibytes << 30)
                .build();
    }

    private CommandAnswered change(GuestSpec wanted) {
        return write(wanted, seen, false);
    }

    private CommandAnswered write(GuestSpec spec, @Nullable GuestSpec before, boolean onlyNew) {
        String id = UUID.randomUUID().toString();
        cluster.read(
                "guest.specs",
                "db",
                new GuestSpecChange(id, "test", "", Instant.EPOCH, spec, null, false, List.of(), before, onlyNew));
        return cluster.last(CommandAnswered.class);
    }
}
