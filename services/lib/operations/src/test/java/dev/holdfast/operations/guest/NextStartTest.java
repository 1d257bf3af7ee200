package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.schemas.FieldProperties.TakesEffect;
import dev.holdfast.spec.GuestKey;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.view.Failure;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every field of a guest has an answer to a change while it runs. */
class NextStartTest {

    private static final GuestSpec MACHINE = SpecText.accepted(GuestSpecFile.parse("vm", """
            name: vm
            machine: {memory: 1GiB, disks: [{file: a.raw, size: 1GiB}, {file: b.raw}], network: [{bridge: br0}]}
            port: 22
            probe: {kind: tcp}
            """));

    /** The table cannot be made while a field has no answer in its schema. */
    @Test
    void everyKeyHasOneAnswer() {
        assertThat(GuestKey.all())
                .hasSizeGreaterThan(70)
                .allSatisfy(key -> assertThat(NextStart.FIELDS)
                        .containsEntry(key.path(), key.properties().takesEffect()));
    }

    @Test
    void whatItCallsRefusedIsRefused() {
        NextStart.FIELDS.forEach((field, effect) -> {
            if (effect == TakesEffect.NEVER) {
                assertThatThrownBy(() -> new SpecEdit(MACHINE).set(field + "=other"))
                        .isInstanceOf(Failure.class);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({
        "machine.disks.0.size=2GiB, ''",
        "machine.disks.1.size=2GiB, ''",
        "machine.disks.1.bus=sata, machine.disks",
        "machine.network.0.model=e1000, machine.network",
        "machine.agent=true probe.kind=agent, machine.agent probe",
        "nodes.allowed=[a], ''",
        "nodes.allowed=[b], nodes.allowed",
        "restart.retryError=none, ''",
        "environment.A=c stopGrace=1s, environment stopGrace"
    })
    void whatWaitsForTheNextStartOfAGuestOnNodeAIsNamed(String assignments, String later) {
        ClusterState declared = Fold.apply(ClusterState.EMPTY, new GuestEvent.GuestDeclared("vm", MACHINE));
        GuestState running = Fold.apply(
                        declared, new GuestEvent.StartGuest("vm", 1, "a", new Incarnation(1, 1), true, MACHINE))
                .guests()
                .get("vm");
        SpecEdit edit = new SpecEdit(MACHINE);
        Stream.of(assignments.split(" ")).forEach(edit::set);

        assertThat(String.join(" ", NextStart.keys(running, edit.done()))).isEqualTo(later);
    }

    @Test
    void forProgramsAllKeysOfAMachineAreOne() {
        assertThat(NextStart.withOneMachine(List.of("machine.cpus", "probe", "machine.memory")))
                .containsExactly("machine", "probe");
    }

    @ParameterizedTest
    @CsvSource({
        "replication.onHookFailure=take, no effect without a hook",
        "replication.hookTimeout=5s, no effect without a hook",
        "machine.disks.2.size=1GiB, counted from 0",
        "name=other, guest rename vm NEW"
    })
    void whatWouldHaveNoEffectIsRefused(String assignment, String why) {
        assertThatThrownBy(() -> new SpecEdit(MACHINE).set(assignment).done()).hasMessageContaining(why);
    }

    @Test
    void aKindOfVolumeThatTheClusterLacksIsRefused() {
        GuestSpec onZfs = new SpecEdit(MACHINE).set("volume=zfs").done();

        SpecChange.requireStorage(MACHINE, onZfs, VolumeKind.ZFS);
        assertThatThrownBy(() -> SpecChange.requireStorage(MACHINE, onZfs, VolumeKind.DIRECTORY))
                .hasMessageContaining("would not start again");
    }
}
