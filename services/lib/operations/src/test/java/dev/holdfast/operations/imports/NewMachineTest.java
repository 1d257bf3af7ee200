package dev.holdfast.operations.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.spec.GuestSpecFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewMachineTest {

    private static final Wishes ON_VLAN =
            new Wishes("erp", null, Map.of(), List.of("br0:110"), Map.of(), null, 0, false);

    @TempDir
    private Path folder;

    private static MachineSpec machine(Draft draft) {
        return SpecText.accepted(GuestSpecFile.parse("guest", GuestText.of(draft, "a test", List.of())))
                .machine();
    }

    @Test
    void windowsGetsWhatItsInstallerDemands() throws IOException {
        Disks.needQemu();
        MachineSpec machine = machine(new NewMachine(ON_VLAN, 8L << 30, 4, 200L << 30, true, false, false)
                .fromIso(Disks.raw(folder.resolve("windows.iso"), new byte[0])));

        assertThat(List.of(machine.tpm(), machine.secureBoot(), machine.agent(), !machine.freeze()))
                .containsOnly(true);
        assertThat(machine.disks())
                .extracting(MachineDisk::bus)
                .containsExactly(MachineDisk.Bus.SATA, MachineDisk.Bus.SATA);
        assertThat(machine.network())
                .extracting(MachineNetwork::model, MachineNetwork::vlan)
                .containsExactly(tuple(MachineNetwork.Model.E1000E, 110));
    }

    @Test
    void aCloudImageGetsItsKeyAndItsAddress() throws IOException {
        Disks.needQemu();
        assumeTrue(SearchPath.here().has("genisoimage"), "infra/ci/prepare installs genisoimage");
        Path key = Files.writeString(
                folder.resolve("key.pub"), "ssh-ed25519 AAAAC3 \"ann\": desk\r\n", StandardCharsets.UTF_16);
        CloudInit settings = new CloudInit("erp", CloudInit.keysIn(key), "10.0.0.7/24", "10.0.0.1", null, false);
        Path image = Disks.converted(
                Disks.raw(folder.resolve("disk.raw"), new byte[0]), folder.resolve("cloud.img"), "qcow2");

        Draft draft =
                new NewMachine(ON_VLAN, 1L << 30, 1, 1L << 20, false, false, false).fromCloudImage(image, settings);
        settings.bring(folder.resolve("seed.iso"), _ -> {});

        assertThat(machine(draft).disks().getFirst().sizeBytes())
                .as("never less than the image")
                .isEqualTo(Disks.SIZE);
        assertThat(onDisc("user-data"))
                .isEqualTo("#cloud-config\n{\"ssh_authorized_keys\":[\"ssh-ed25519 AAAAC3 \\\"ann\\\": desk\"]}");
        assertThat(onDisc("network-config"))
                .contains("10.0.0.7/24", "\"dns_nameservers\":[\"10.0.0.1\"]", MachineProgram.defaultMac("erp", 0));
    }

    @Test
    void aCloudImageWhoseProbeAsksTheAgentInstallsIt() throws IOException {
        Disks.needQemu();
        assumeTrue(SearchPath.here().has("genisoimage"), "infra/ci/prepare installs genisoimage");
        Path image = Disks.converted(
                Disks.raw(folder.resolve("disk.raw"), new byte[0]), folder.resolve("cloud.img"), "qcow2");

        Draft draft = new NewMachine(ON_VLAN, 1L << 30, 1, 1L << 20, false, false, false)
                .fromCloudImage(image, new CloudInit("erp", List.of("ssh-ed25519 AAAAC3"), null, null, null, false));
        draft.parts().getLast().bring(folder.resolve("seed.iso"), _ -> {});

        assertThat(machine(draft).agent()).isTrue();
        assertThat(onDisc("user-data"))
                .contains("\"packages\":[\"qemu-guest-agent\"]", "[\"systemctl\",\"start\",\"qemu-guest-agent\"]");
    }

    private String onDisc(String file) {
        return Tool.run(List.of(
                        "isoinfo", "-R", "-i", folder.resolve("seed.iso").toString(), "-x", "/" + file))
                .output();
    }

    @Test
    void aPrivateKeyIsRefusedWithoutBeingShown() throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "PuTTY-User-Key-File-3: ssh-ed25519\nsecret\n");
        assertThatThrownBy(() -> CloudInit.keysIn(key))
                .hasMessageContaining("public keys")
                .hasMessageNotContaining("secret");
    }
}
