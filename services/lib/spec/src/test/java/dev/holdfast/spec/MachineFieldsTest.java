package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ResourceLimits;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.spec.yaml.Problem;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MachineFieldsTest {

    private static final String MACHINE = """
            name: shop
            port: 8080
            probe: {kind: http}
            machine:
              memory: 4GiB
            """;

    @Test
    void aMachineNeedsNoMoreThanMemoryAndADisk() {
        GuestSpec spec = accepted(MACHINE + "  disks: [{file: system.raw}]\n");

        assertThat(spec.machine()).isEqualTo(MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 4L << 30)
                .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, "system.raw").build()))
                .build());
        assertThat(spec.command()).isEmpty();
        assertThat(spec.stopGrace()).isEqualTo(GuestSpec.MACHINE_STOP_GRACE);
    }

    @Test
    void aMachineThatIsNotToBeFrozenKeepsThatInItsText() {
        GuestSpec spec = accepted(MACHINE + "  disks: [{file: system.raw}]\n  freeze: false\n");

        assertThat(spec.machine().freeze()).isFalse();
        assertThat(GuestSpecText.yaml(spec)).contains("freeze: false");
    }

    @Test
    void aMemoryLimitThatWouldHaveQemuKilledIsRefused() {
        assertThat(refused(MACHINE + "  disks: [{file: system.raw}]\nmemory: 4GiB\n"))
                .contains("at least 256MiB more than the memory of its machine");
        accepted(MACHINE + "  disks: [{file: system.raw}]\nmemory: 5GiB\n");
    }

    @Test
    void everyFieldOfAMachineIsRead() {
        GuestSpec spec = accepted(MACHINE + """
                  cpus: 2
                  cpu: Westmere
                  type: pc-q35-7.2
                  firmware: uefi
                  disks:
                    - {file: system.raw, bus: sata, size: 20 GiB}
                    - {file: /srv/iso/install.iso, kind: cdrom}
                  network:
                    - {bridge: br0, mac: "52:54:00:3a:91:07", model: e1000e}
                    - forward: {8080: 80}
                  agent: true
                  clock: localtime
                  accelerator: emulated
                """);

        assertThat(spec.machine()).isEqualTo(MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 4L << 30)
                .set(MachineSpec::cpus, 2)
                .set(MachineSpec::cpu, "Westmere")
                .set(MachineSpec::type, "pc-q35-7.2")
                .set(MachineSpec::firmware, MachineSpec.Firmware.UEFI)
                .set(MachineSpec::disks, List.of(MachineDisk.builder()
                        .set(MachineDisk::file, "system.raw")
                        .set(MachineDisk::bus, MachineDisk.Bus.SATA)
                        .set(MachineDisk::sizeBytes, 20L << 30)
                        .build(),
                        MachineDisk.builder()
                        .set(MachineDisk::file, "/srv/iso/install.iso")
                        .set(MachineDisk::bus, MachineDisk.Bus.SATA)
                        .set(MachineDisk::kind, MachineDisk.Kind.CDROM)
                        .build()))
                .set(MachineSpec::network, List.of(MachineNetwork.builder()
                        .set(MachineNetwork::bridge, "br0")
                        .set(MachineNetwork::mac, "52:54:00:3a:91:07")
                        .set(MachineNetwork::model, MachineNetwork.Model.E1000E)
                        .build(),
                        MachineNetwork.builder().set(MachineNetwork::forward, Map.of("8080", 80)).build()))
                .set(MachineSpec::agent, true)
                .set(MachineSpec::clock, MachineSpec.HardwareClock.LOCALTIME)
                .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                .build());
    }

    @Test
    void whatAMachineCannotHaveIsNamedWithItsLineAndTheRemedy() {
        assertThat(refused(MACHINE + """
                  type: q35
                  disks: [{file: ../system.raw}, {file: a.raw, size: 20}]
                  network: [{mac: "53:54:00:00:00:01"}]
                """))
                .contains("file:6: machine.type 'q35' must be a type with its version")
                .contains("machine.disks[0].file '../system.raw' must be a file in the guest's data folder")
                .contains("machine.disks[1].size '20B' must be 1MiB to 64TiB")
                .contains("machine.network[0].bridge must be given, for example br0, or else forward")
                .contains("machine.network[0].mac '53:54:00:00:00:01' must be the hardware address of one card");
        assertThat(refused(MACHINE + "  disks: [{file: a.raw}]\ncommand: [sleep]\n"))
                .contains("command '[sleep]' must be left out for a virtual machine");
        assertThat(refused(MACHINE.replace("http", "tcp") + "  disks: [{file: a.raw}]\n  network: [{forward: {80: 80}}]\n"))
                .contains("probe.kind 'tcp' must be http, sql, command or agent where ports are forwarded");
        assertThat(refused(MACHINE.replace("http", "agent") + "  disks: [{file: a.raw}]\n"))
                .contains("probe.kind 'agent' needs 'agent: true' in machine");
    }

    @Test
    void aCommandMayHaveAnAccountLimitsAndAProbeOfItsOwn() {
        String postgres = """
                name: db
                command: [postgres]
                port: 5432
                probe: {kind: command, command: [pg_isready, "--host=${address}"]}
                """;
        GuestSpec spec = accepted(postgres + "user: postgres\ngroup: ssl-cert\nmemory: 512m\ncpus: 1.5\n");

        assertThat(spec.runAs()).isEqualTo(RunAs.builder()
                .set(RunAs::user, "postgres")
                .set(RunAs::group, "ssl-cert")
                .build());
        assertThat(spec.limits()).isEqualTo(ResourceLimits.builder()
                .set(ResourceLimits::memoryBytes, 512L << 20)
                .set(ResourceLimits::milliCpus, 1_500)
                .build());
        assertThat(spec.probe()).isInstanceOf(ProbeSpec.Command.class);
        assertThat(refused(postgres + "group: ssl-cert\nmemory: lots\ncpus: many\n"))
                .contains("group 'ssl-cert' needs a user")
                .contains("memory 'lots' must be a whole number and a unit")
                .contains("cpus 'many' must be a number of processors");
        assertThat(refused(postgres + "user: \"post gres\"\n")).contains("user 'post gres' must be the name or number of an account");
    }

    private static GuestSpec accepted(String text) {
        GuestSpecReading reading = GuestSpecFile.parse("file", text);
        assertThat(reading).as(() -> reading.toString()).isInstanceOf(GuestSpecReading.Accepted.class);
        return ((GuestSpecReading.Accepted) reading).spec();
    }

    private static String refused(String text) {
        return ((GuestSpecReading.Refused) GuestSpecFile.parse("file", text))
                .problems().stream().map(Problem::toString).collect(Collectors.joining("\n"));
    }
}
