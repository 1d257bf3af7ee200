package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.operations.restore.SmallCluster;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class UserAssignmentTest {
    private static final GuestSpec FILE = vm("probe: {kind: http}");

    private final GuestSpec made = among().declared(FILE, null);
    private final GuestSpec other = made.with(GuestSpec::name, "other");

    @Test
    void aNewMachineGetsANumberThatNoOtherGuestHas() {
        assertThat(MachineUser.assigned(made)).isPresent();
        assertThat(MachineUser.assigned(among(other).declared(FILE, null)))
                .isPresent()
                .isNotEqualTo(MachineUser.assigned(other));
    }

    @Test
    void itsFileKeepsTheNumberAndAMachineWithoutOneGetsNone() {
        assertThat(among(made).declared(FILE, made)).isEqualTo(made);
        assertThat(among(FILE).declared(FILE, FILE)).isEqualTo(FILE);
    }

    @Test
    void aProgramAndAnAccountThatAPersonChoseStayAsTheyAre() {
        GuestSpec program = SmallCluster.spec("{name: app, port: 80, probe: {kind: tcp}, command: [app]}");
        GuestSpec chosen = vm("probe: {kind: http}, user: qemu");

        assertThat(among().declared(program, null)).isEqualTo(program);
        assertThat(among().declared(chosen, made)).isEqualTo(chosen);
        assertThat(among().copied(chosen)).isEqualTo(chosen);
        assertThat(among().declared(FILE, chosen)).isEqualTo(FILE);
    }

    @Test
    void aCopyGetsANumberOfItsOwn() {
        assertThat(MachineUser.assigned(among(made).copied(made))).isPresent().isNotEqualTo(MachineUser.assigned(made));
        assertThat(MachineUser.assigned(among(FILE).copied(FILE))).isPresent();
    }

    @Test
    void aRestoredMachineKeepsItsNumberUnlessAnotherGuestHasIt() {
        assertThat(among(made).restored(made)).isEqualTo(made);
        assertThat(among().restored(FILE)).isEqualTo(FILE);
        assertThat(MachineUser.assigned(among(other).restored(made)))
                .isPresent()
                .isNotEqualTo(MachineUser.assigned(made));
    }

    @Test
    void aMachineWithACommandAsItsProbeGetsNoneWhileOldNodesMayRun() {
        GuestSpec probed = vm("probe: {kind: command, command: [check]}");
        UserAssignment mixed = new UserAssignment(List.of(), true, new Random(1));

        assertThat(mixed.declared(probed, null)).isEqualTo(probed);
        assertThat(MachineUser.assigned(mixed.declared(FILE, null))).isPresent();
        assertThat(MachineUser.assigned(among().declared(probed, null))).isPresent();
    }

    /** Each draws the same numbers. */
    private static UserAssignment among(GuestSpec... guests) {
        return new UserAssignment(List.of(guests), false, new Random(1));
    }

    private static GuestSpec vm(String fields) {
        return SmallCluster.spec(
                "{name: vm, port: 80, %s, machine: {memory: 1GiB, disks: [{file: a.raw}]}}".formatted(fields));
    }
}
