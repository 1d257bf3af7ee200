package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.operations.restore.SmallCluster;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FixedHardwareTest {
    private static final GuestSpec FILE = file("", "{file: a.raw}, {file: /a.iso, kind: cdrom}");

    private final GuestSpec made = FixedHardware.of(FILE, null, List.of());

    @Test
    void eachNewMachineGetsNumbersOfItsOwn() {
        MachineSpec other = FixedHardware.of(FILE, null, List.of()).machine();

        assertThat(Stream.of(made.machine(), other)
                        .flatMap(it -> Stream.of(
                                it.uuid(), it.serial(), it.disks().getFirst().serial())))
                .doesNotContainNull()
                .doesNotHaveDuplicates();
    }

    @Test
    void itsTypeIsTheNewestThatEveryNodeKnows() {
        List<MachineHost> nodes = Stream.of("10.0", null, "9.2")
                .map(qemu -> new MachineHost(qemu, true, 1, List.of()))
                .toList();

        assertThat(FixedHardware.of(FILE, null, nodes).machine().type()).isEqualTo("pc-q35-9.2");
    }

    @Test
    void theSameFileKeepsThemAndANewDiskGetsItsOwn() {
        List<MachineDisk> disks = FixedHardware.of(file("", "{file: b.raw}, {file: a.raw}"), made, List.of())
                .machine()
                .disks();

        assertThat(FixedHardware.of(FILE, made, List.of())).isEqualTo(made);
        assertThat(disks.getLast()).isEqualTo(made.machine().disks().getFirst());
        assertThat(disks.getFirst().serial())
                .isNotNull()
                .isNotEqualTo(disks.getLast().serial());
    }

    @Test
    void aMachineOfAnEarlierReleaseAndOneThatBringsItsUuidKeepTheirHardware() {
        GuestSpec imported = file("uuid: 3F2A9C1E-7B4D-4E0A-9C55-0D1E2F3A4B5C,", "{file: a.raw}");

        assertThat(FixedHardware.of(FILE, FILE, List.of())).isEqualTo(FILE);
        assertThat(FixedHardware.of(imported, null, List.of())).isEqualTo(imported);
    }

    @Test
    void aCopyIsAnotherMachineWithTheSameDisks() {
        MachineSpec copy = FixedHardware.ofCopy(made.machine());

        assertThat(copy.uuid()).isNotNull().isNotEqualTo(made.machine().uuid());
        assertThat(copy.serial()).isNotNull().isNotEqualTo(made.machine().serial());
        assertThat(copy.disks()).isEqualTo(made.machine().disks());
    }

    private static GuestSpec file(String more, String disks) {
        return SmallCluster.spec("{name: vm, port: 80, probe: {kind: http}, machine: {%s memory: 1GiB, disks: [%s]}}"
                .formatted(more, disks));
    }

    @Test
    void onlyANewMachineGetsVhostAndAnIoThreadAndItsFileKeepsThem() {
        GuestSpec fast = FixedHardware.withFastDevices(FILE, null);
        assertThat(List.of(fast.machine().vhost(), fast.machine().ioThread())).containsOnly(true);
        assertThat(FixedHardware.withFastDevices(FILE, fast)).isEqualTo(fast);
        assertThat(FixedHardware.withFastDevices(FILE, FILE)).isEqualTo(FILE);
        assertThat(FixedHardware.withFastDevices(file("vhost: false,", "{file: a.raw}"), fast)
                        .machine()
                        .vhost())
                .isFalse();
    }
}
