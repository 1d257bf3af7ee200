package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.OperatorCommand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A machine is told whenever it may have gone back in time, and only then. It runs on a. */
class GenerationIdTest {
    private static final MachineSpec MACHINE = MachineSpec.builder()
            .set(MachineSpec::memoryBytes, 1L << 30)
            .set(MachineSpec::uuid, "3f2a9c1e-7b4d-4e0a-9c55-0d1e2f3a4b5c")
            .set(
                    MachineSpec::disks,
                    List.of(MachineDisk.builder()
                            .set(MachineDisk::file, "system.raw")
                            .build()))
            .build();

    private final Cluster cluster = Cluster.ofThree();
    private String first;

    @BeforeEach
    void start() {
        declare(Guests.named("db"), MACHINE);
        cluster.replicated("db", "b", "c");
        first = started().generationId();
        assertThat(first).isNotNull();
    }

    @Test
    void itStaysAtRestartsChangesAndASwitchover() {
        ask(new OperatorCommand.RequestStop("db"));
        declare(Guests.named("db"), MACHINE.with(MachineSpec::cpus, 2));
        cluster.restart("a");
        cluster.beatsFor(Duration.ofSeconds(5));
        cluster.orders.carryOutAll();
        ask(new OperatorCommand.Switchover("db", "c"));

        assertThat(started().node()).isEqualTo("c");
        assertThat(cluster.events(StartGuest.class))
                .hasSize(4)
                .extracting(StartGuest::generationId)
                .containsOnly(first);
    }

    @Test
    void itChangesAtAFailoverAndStaysFromThenOn() {
        cluster.crashUntilFenced("a");
        cluster.orders.carryOutAll();
        StartGuest promoted = started();
        ask(new OperatorCommand.RequestStop("db"));
        ask(new OperatorCommand.RequestStart("db"));

        assertThat(promoted.node()).isEqualTo("b");
        assertThat(started().epoch()).isGreaterThan(promoted.epoch());
        assertThat(started().generationId()).isEqualTo(promoted.generationId()).isNotEqualTo(first);
    }

    @Test
    void itChangesWhenABackupTakesThePlaceOfItsVolume() {
        declare(Guests.allowedOn("a"), MACHINE);
        ask(new OperatorCommand.RequestStop("db"));
        ask(new OperatorCommand.ReplaceVolume("db", "a", "1f2e", "label"));
        ask(new OperatorCommand.RequestStart("db"));

        assertThat(started().generationId()).isNotNull().isNotEqualTo(first);
    }

    @Test
    void aMachineWithoutAUuidHasNone() {
        declare(Guests.named("old"), MACHINE.with(MachineSpec::uuid, null));

        assertThat(started().guest()).isEqualTo("old");
        assertThat(started().generationId()).isNull();
    }

    private void declare(GuestSpec guest, MachineSpec machine) {
        cluster.declare(guest.toBuilder()
                .set(GuestSpec::command, List.of())
                .set(GuestSpec::machine, machine)
                .build());
        cluster.orders.carryOutAll();
    }

    private void ask(OperatorCommand.Request request) {
        cluster.ask(request);
        cluster.orders.carryOutAll();
    }

    private StartGuest started() {
        return cluster.last(StartGuest.class);
    }
}
