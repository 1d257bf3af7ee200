package dev.holdfast.operations.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.operations.imports.format.DiskFiles;
import dev.holdfast.operations.imports.format.ImageFormat;
import dev.holdfast.operations.imports.format.ProxmoxFile;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a source says comes along, or is named as left out, or the import is refused with the next step. */
class FaithfulImportTest {

    @TempDir
    private static Path folder;

    private final Map<String, Path> disks = new HashMap<>();
    private ImageFormat format;
    private Draft draft;

    @BeforeAll
    static void makeSources() throws IOException {
        Disks.needQemu();
        for (Path file : FileTree.children(Path.of("src/test/resources/machines"))) {
            Files.copy(file, folder.resolve(file.getFileName()));
        }
        Map.of("disk.qcow2", "qcow2", "mail.img", "qcow2", "volume", "raw", "first.vmdk", "vmdk", "second.vmdk", "vmdk")
                .forEach((name, kind) -> Disks.qemuImg(
                        "create", "-q", "-f", kind, folder.resolve(name).toString(), "8M"));
    }

    private GuestSpec guest(String source, String... bridges) throws IOException {
        Map<String, Path> given = new HashMap<>(disks);
        Pattern.compile("(?m)^(scsi|sata)\\d+|vda")
                .matcher(Files.readString(folder.resolve(source)))
                .results()
                .forEach(label -> given.putIfAbsent(label.group(), folder.resolve("disk.qcow2")));
        Wishes wishes = new Wishes(null, format, given, List.of(bridges), Map.of(), null, 0, source.endsWith(".ovf"));
        draft = new Importer(folder.resolve(source), wishes, _ -> {}).look();
        return SpecText.accepted(GuestSpecFile.parse("guest", GuestText.of(draft, source, List.of())));
    }

    private MachineSpec machine(String source, String... bridges) throws IOException {
        return guest(source, bridges).machine();
    }

    private static String edited(String source, String old, String replacement) throws IOException {
        String text = Files.readString(folder.resolve(source));
        assertThat(text).contains(old);
        Files.writeString(folder.resolve("edited-" + source), text.replace(old, replacement));
        return "edited-" + source;
    }

    private String report() {
        return draft.leftOut() + "\n" + draft.notes();
    }

    @Test
    void networksThatWereApartStayApart() throws IOException {
        assertThatThrownBy(() -> machine("networks.conf", "br0"))
                .hasMessageContaining("--bridge vmbr0=BRIDGE --bridge vmbr1=BRIDGE");
        assertThatThrownBy(() -> machine("networks.ovf", "br0")).hasMessageContaining("Outside, Inside");
        assertThatThrownBy(() -> machine("networks.ovf", "Insde=br0")).hasMessageContaining("Outside, Inside");
        assertThat(machine("networks.conf", "br0", "vmbr1=br1").network())
                .extracting(MachineNetwork::bridge, MachineNetwork::vlan)
                .containsExactly(tuple("br0", null), tuple("br1", null), tuple("br1", 130));
        assertThat(report()).contains("net3", "link is down", "trunks 140;150");
        assertThat(machine("vlans.xml", "br5").network())
                .extracting(MachineNetwork::vlan)
                .containsExactly(110, 120);
        assertThat(machine("networks.ovf", "Outside=br0", "Inside=br0:7").network())
                .extracting(MachineNetwork::vlan)
                .containsExactly(null, 7);
        assertThat(machine("networks.ovf").network()).hasSize(1);
        assertThat(report()).contains("--bridge Outside=BRIDGE", "--bridge Inside=BRIDGE");
    }

    @Test
    void identityAndChipsetComeAlong() throws IOException {
        MachineSpec proxmox = machine("identity.conf");
        assertThat(proxmox.uuid()).isEqualTo("3f6c1d52-8a47-4b9e-a210-5d7e9c04b6f1");
        assertThat(proxmox.serial()).isEqualTo("LIC-0042");
        assertThat(proxmox.type()).startsWith("pc-i440fx-");
        assertThat(proxmox.disks())
                .extracting(MachineDisk::serial, MachineDisk::wwn)
                .containsExactly(tuple("LIC-SYS-01", "0x5001405a7c3e9d10"));
        assertThat(draft.leftOut()).isEmpty();

        MachineSpec libvirt = machine("identity.xml");
        assertThat(libvirt.uuid()).isEqualTo("c82a5e17-64d9-4f03-b7a8-1e9d20f4c635");
        assertThat(libvirt.disks().getFirst().serial()).isEqualTo("ARC-SYS-01");

        MachineSpec box = machine("virtualbox.ovf");
        assertThat(box.uuid()).isEqualTo("7e41b9d3-05c2-4a86-93df-28b6c1f05a47");
        assertThat(box.network().getFirst().mac()).isEqualTo("08:00:27:3d:90:01");
        assertThat(box.tpm()).isTrue();
    }

    @Test
    void windowsKeepsItsHardwareAndGetsAProbe() throws IOException {
        assertThat(guest("windows-no-agent.conf").probe()).isInstanceOf(ProbeSpec.Rdp.class);
        for (String source : List.of("vmware-tpm.ovf", "windows-secure-boot.conf")) {
            assertThat(machine(source))
                    .extracting(MachineSpec::os, MachineSpec::tpm, MachineSpec::secureBoot)
                    .containsExactly(MachineSpec.Os.WINDOWS, true, true);
            assertThat(report()).contains("BitLocker", "the keys in its TPM");
        }
        assertThat(report()).contains("start order", "--disk tpmstate0=FILE", "--disk efidisk0=FILE");
        assertThat(machine(edited("windows-secure-boot.conf", "7.2", "7.2+pve1"))
                        .type())
                .isEqualTo("pc-q35-7.2");
    }

    @Test
    void theProcessorComesAlongUnlessOnlyItsOldClusterKnowsIt() throws IOException {
        assertThat(machine("windows-secure-boot.conf").cpu()).isEqualTo("x86-64-v2-AES");
        assertThat(machine(edited(
                                "windows-secure-boot.conf",
                                "x86-64-v2-AES",
                                "cputype=host,hidden=1,flags=+pcid;+hv-evmcs;-md-clear"))
                        .cpu())
                .isEqualTo("host,+pcid,-md-clear");
        assertThat(report()).contains("hidden=1", "+hv-evmcs");
        assertThat(machine(edited("windows-secure-boot.conf", "x86-64-v2-AES", "custom-old"))
                        .cpu())
                .isEqualTo("auto");
        assertThat(report()).contains("the processor model custom-old");
        String named = "<cpu mode='custom'><model>Broadwell</model><feature policy='disable' name='hle'/></cpu><vcpu";
        assertThat(machine(edited("identity.xml", "<vcpu", named)).cpu()).isEqualTo("Broadwell,-hle");
    }

    @Test
    void disksAndCardsKeepTheirOrder() throws IOException {
        assertThat(machine("disk-order.conf", "br0").network())
                .extracting(card -> card.mac().substring(15))
                .containsExactly("00", "02", "10");
        assertThat(report()).contains("scsi0 becomes system.raw, scsi2 becomes data.raw, scsi10 becomes data2.raw");
        machine("boot-order.ovf");
        assertThat(draft.parts().getFirst().identity()).contains("second.vmdk");
    }

    @Test
    void anOvfGetsItsDefaultSize() throws IOException {
        assertThat(machine("two-sizes.ovf"))
                .extracting(
                        MachineSpec::cpus,
                        MachineSpec::memoryBytes,
                        each -> each.disks().size())
                .containsExactly(2, 2L << 30, 1);
        assertThat(report()).contains("The others are: large", "gets a new MAC address");
        assertThat(machine("megabytes.ovf").memoryBytes()).isEqualTo(2L << 30);
    }

    @Test
    void theFormatAppliesToTheDiskAndNeverToTheDescription() throws IOException {
        format = ImageFormat.RAW;
        disks.put("scsi0", folder.resolve("volume"));
        machine("format.conf");
        assertThat(draft.parts().getFirst().identity()).contains("volume RAW");
        Path renamed = Files.copy(folder.resolve("format.conf"), folder.resolve("format.conf.old"));
        assertThatThrownBy(() -> new Importer(
                                renamed, new Wishes(null, format, Map.of(), null, Map.of(), null, 0, false), _ -> {})
                        .look())
                .hasMessageContaining("not a disk");
        format = ImageFormat.QCOW2;
        disks.put("scsi0", folder.resolve("mail.img"));
        machine("format.conf");
        assertThat(draft.parts().getFirst().identity()).contains("mail.img QCOW2");
    }

    @Test
    void typedFilesMeanWhatTheySay() throws IOException {
        for (String source :
                List.of("capitals.conf", "comment.conf", "no-break-space.conf", edited("plain.conf", "ovmf", "ｏｖｍｆ"))) {
            assertThat(machine(source)).as(source).isEqualTo(machine("plain.conf"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            arm.conf        | aarch64    | aarch64    | architecture is aarch64
            arm.xml         | aarch64    | s390x      | architecture is s390x
            hibernated.conf | suspended  | suspended  | Resume it and shut it down
            plain.conf      | ovmf       | ovmf.      | bios 'ovmf.' must be
            plain.conf      | agent: 1   | agent: ja  | agent 'ja' must be
            plain.conf      | bios: ovmf | bios ovmf  | line 2
            plain.conf      | cores: 4   | memory: 1  | memory is set twice
            vlans.xml       | 110        | 5000       | must be 1 to 4094
            """)
    void whatCannotComeAlongIsRefused(String source, String old, String replacement, String message) {
        assertThatThrownBy(() -> machine(edited(source, old, replacement)))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(message);
    }

    @Test
    void unknownSettingsAreNamedButNoPassword() throws IOException {
        machine(edited(
                "plain.conf", "single", "single\nfuture: 7\ncipassword: secret\n[old]\nvmstate: local:state.raw"));
        assertThat(report()).contains("future", "cipassword", "snapshots").doesNotContain("secret");
        machine(edited("identity.xml", "<devices>", "<future/><devices><watchdog/>"));
        assertThat(report()).contains("<future>", "watchdog");
    }

    @Test
    void theKeysInATpmAndTheUefiVariablesComeAlong() throws IOException {
        Path enrolled = Path.of("/usr/share/OVMF/OVMF_VARS_4M.ms.fd");
        assumeTrue(
                SearchPath.here().has("swtpm_setup") && Files.exists(enrolled),
                "infra/ci/prepare installs swtpm and OVMF");
        disks.put(
                "efidisk0",
                Files.write(folder.resolve("efi.raw"), Arrays.copyOf(Files.readAllBytes(enrolled), 4 << 20)));
        disks.put("tpmstate0", Files.write(folder.resolve("tpm.raw"), new byte[4 << 20]));
        Tool.Result made = Tool.run(
                List.of("swtpm_setup", "--tpm2", "--createek", "--tpmstate", "file://" + disks.get("tpmstate0")));
        assertThat(made.status()).as(made.said()).isZero();

        machine("windows-secure-boot.conf");
        Path volume = Files.createDirectory(folder.resolve("imported"));
        draft.parts().forEach(part -> part.bring(volume.resolve(part.target()), _ -> {}));

        assertThat(volume.resolve("uefi-secure-variables.fd")).hasSameBinaryContentAs(enrolled);
        byte[] key = endorsementKey("backend-uri=file://" + disks.get("tpmstate0"));
        assertThat(endorsementKey("dir=" + volume.resolve("tpm")))
                .hasSizeGreaterThan(256)
                .isEqualTo(key);
    }

    /** Sends TPM2_ReadPublic for the handle 0x81010001 to a real swtpm. */
    private static byte[] endorsementKey(String state) throws IOException {
        Path socket = Files.createTempDirectory(folder, "tpm").resolve("socket");
        Path pid = socket.resolveSibling("pid");
        Process swtpm = new ProcessBuilder(
                        "swtpm",
                        "socket",
                        "--tpm2",
                        "--tpmstate",
                        state,
                        "--server",
                        "type=unixio,path=" + socket,
                        "--pid",
                        "file=" + pid,
                        "--flags",
                        "not-need-init,startup-clear")
                .start();
        Waiting.until(() -> Files.exists(pid), Duration.ofMinutes(1));
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(ByteBuffer.wrap(HexFormat.of().parseHex("80010000000e0000017381010001")));
            ByteBuffer reply = ByteBuffer.allocate(4096);
            int length = channel.read(reply);
            return Arrays.copyOf(reply.array(), length);
        } finally {
            swtpm.destroyForcibly();
        }
    }

    @Test
    void aDiskThatIsWrittenWithoutALockIsRefused() throws IOException {
        try (FileChannel _ = FileChannel.open(folder.resolve("disk.qcow2"), StandardOpenOption.WRITE)) {
            assertThatThrownBy(() -> machine("plain.conf"))
                    .hasMessageContaining("process " + ProcessHandle.current().pid());
        }
        try (FileChannel _ = FileChannel.open(folder.resolve("disk.qcow2"))) {
            assertThat(machine("plain.conf").disks()).hasSize(1);
        }
    }

    @Test
    void aMachineOfAnotherProxmoxNodeIsRefused() throws IOException {
        Files.copy(
                folder.resolve("plain.conf"),
                Files.createDirectories(folder.resolve("nodes/two/qemu-server")).resolve("209.conf"));
        Files.createSymbolicLink(folder.resolve("local"), Path.of("nodes/one"));
        assertThatThrownBy(() -> machine("nodes/two/qemu-server/209.conf")).hasMessageContaining("node two");
    }

    @ParameterizedTest
    @CsvSource({
        "/dev/absent/vm-207-disk-0, lvchange -ay -K absent/vm-207-disk-0",
        "rbd:pool/vm-207-disk-0, qemu-img convert"
    })
    void aVolumeThatIsNoFileYetGetsItsRemedy(String answer, String remedy, @TempDir Path programs) throws IOException {
        assertThat(Files.writeString(programs.resolve("pvesm"), "#!/bin/sh\necho " + answer)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        DiskFiles files = new DiskFiles(Map.of(), null, new SearchPath(List.of(programs)));
        assertThatThrownBy(() -> ProxmoxFile.read(folder.resolve("format.conf"), files))
                .hasMessageContaining(remedy);
    }
}
