package dev.holdfast.operations.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.imports.format.ImageFormat;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines of every kind, from their files to the data folder and the guest's file. Made by qemu-img from a small disk. */
class ImporterTest {

    private static final Wishes NONE = new Wishes(null, null, Map.of(), null, Map.of(), null, 0, false);
    private static final ProgressListener SILENT = _ -> { };

    @TempDir
    private Path folder;

    private Path disk;

    @BeforeEach
    void makeDisk() throws IOException {
        Disks.needQemu();
        disk = Disks.raw(folder.resolve("disk.raw"), Disks.gpt(false, Disks.EFI_SYSTEM));
    }

    @Test
    void aDiskOfEveryFormatComesOutAsItWas() throws IOException {
        List<Path> images = List.of(
                disk,
                Disks.converted(disk, folder.resolve("a.qcow2"), "qcow2"),
                Disks.converted(disk, folder.resolve("stream, one.vmdk"), "vmdk", "subformat=streamOptimized"),
                Disks.converted(disk, folder.resolve("split.vmdk"), "vmdk", "subformat=twoGbMaxExtentFlat"),
                Disks.converted(disk, folder.resolve("a.vhdx"), "vhdx"),
                Disks.converted(disk, folder.resolve("a.vhd"), "vpc", "force_size=on"),
                Disks.converted(disk, folder.resolve("fixed.vhd"), "vpc", "force_size=on,subformat=fixed"),
                Disks.converted(disk, folder.resolve("a.VDI"), "vdi"));
        for (Path image : images) {
            byte[] before = Files.readAllBytes(image);
            Importer importer = new Importer(image, NONE, SILENT);
            Draft draft = importer.look();

            assertThat(importer.bring(draft, node(image), false)).isTrue();

            Path brought = StagedPlace.of(node(image), draft.guest()).resolve("system.raw");
            assertThat(Files.mismatch(disk, brought)).as(image.toString()).isEqualTo(-1);
            assertThat(Files.readAllBytes(image)).as("the source").isEqualTo(before);
            assertThat(accepted(draft).machine().firmware()).as(image.toString()).isEqualTo(Firmware.UEFI);
            assertThat(importer.bring(draft, node(image), false)).as("again").isFalse();
        }
    }

    private TargetNode node(Path image) {
        return new TargetNode("a", folder.resolve("node of " + image.getFileName()), Optional.empty());
    }

    private static GuestSpec accepted(Draft draft) {
        GuestSpecReading reading = GuestSpecFile.parse("guest", GuestText.of(draft, "a test", List.of("a")));
        assertThat(reading).isInstanceOf(GuestSpecReading.Accepted.class);
        return ((GuestSpecReading.Accepted) reading).spec();
    }

    @Test
    void anArchiveIsCheckedByItsHashesAndReadWithoutUnpackingIt() throws Exception {
        Disks.converted(disk, folder.resolve("shop-1.vmdk"), "vmdk", "subformat=streamOptimized");
        Files.writeString(folder.resolve("shop.ovf"), """
                <Envelope><References><File href="shop-1.vmdk" id="f"/></References>
                <DiskSection><Disk diskId="d" fileRef="f"/></DiskSection>
                <VirtualSystem id="Shop"><OperatingSystemSection osType="windows2019srv_64Guest"/><VirtualHardwareSection>
                <Item><ResourceType>17</ResourceType><HostResource>ovf:/disk/d</HostResource></Item>
                <Item><ResourceType>10</ResourceType></Item>
                </VirtualHardwareSection></VirtualSystem></Envelope>
                """);
        Files.writeString(folder.resolve("shop.mf"), "SHA256(shop.ovf)= " + hash("shop.ovf") + "\r\nSHA256(shop-1.vmdk)= "
                + hash("shop-1.vmdk") + "\r\n");
        Path whole = tar("shop.ova");
        Importer importer = new Importer(whole, new Wishes(null, null, Map.of(), null, Map.of(), null, 0, true), SILENT);
        Draft draft = importer.look();

        importer.bring(draft, node(whole), false);

        assertThat(Files.mismatch(disk, StagedPlace.of(node(whole), "shop").resolve("system.raw"))).isEqualTo(-1);
        GuestSpec shop = accepted(draft);
        assertThat(shop.name()).isEqualTo("shop");
        assertThat(shop.machine().disks().getFirst().bus()).as("Windows has no other drivers").isEqualTo(Bus.SATA);
        assertThat(shop.machine().freeze()).isFalse();

        Files.writeString(folder.resolve("shop.mf"), "SHA256(shop-1.vmdk)= " + "0".repeat(64));
        Path changed = tar("changed.ova");
        Importer refusing = new Importer(changed, new Wishes("other", null, Map.of(), null, Map.of(), null, 0, true), SILENT);
        assertThatThrownBy(() -> refusing.bring(refusing.look(), node(changed), false))
                .isInstanceOf(Failure.class).hasMessageContaining("shop-1.vmdk does not match its hash");
    }

    @Test
    void aMachineOfProxmoxIsFrozenUnlessItRunsWindowsOrSaysNo() throws Exception {
        assertThat(isFrozen("ostype: l26\nagent: 1")).isTrue();
        assertThat(isFrozen("ostype: win11\nagent: 1")).isFalse();
        assertThat(isFrozen("ostype: l26\nagent: 1,freeze-fs=0")).isFalse();
        assertThat(isFrozen("ostype: l26\nagent: enabled=1,freeze-fs-on-backup=0")).isFalse();
    }

    private boolean isFrozen(String lines) throws Exception {
        Path file = Files.writeString(folder.resolve("shop.conf"), lines + "\nscsi0: local:disk,format=raw\n");
        Wishes wishes = new Wishes(null, null, Map.of("scsi0", disk), null, Map.of(), null, 0, false);
        return accepted(new Importer(file, wishes, SILENT).look()).machine().freeze();
    }

    private String hash(String file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(folder.resolve(file))));
    }

    private Path tar(String name) {
        Tool.Result ended = Tool.run(List.of("tar", "--format=ustar", "-C", folder.toString(), "-cf", folder.resolve(name).toString(),
                "shop.ovf", "shop.mf", "shop-1.vmdk"));
        assertThat(ended.status()).as(ended.said()).isZero();
        return folder.resolve(name);
    }

    @Test
    void anImageThatIsNotAllOfADiskIsRefusedWithWhatToDo() throws IOException {
        Path base = Disks.converted(disk, folder.resolve("base.qcow2"), "qcow2");
        Path overlay = folder.resolve("overlay.qcow2");
        Disks.qemuImg("create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", base.toString(), overlay.toString());

        assertRefused(overlay, NONE, "a backing image", "qemu-img convert");
        assertRefused(Files.copy(base, folder.resolve("cloud.img")), NONE, "its content is qcow2", "--format qcow2");
        assertRefused(Files.write(folder.resolve("cut.vhdx"), new byte[100]), NONE, "damaged or incomplete");
        assertRefused(Files.copy(base, folder.resolve("disk")), NONE, "--format");
        assertRefused(Files.copy(base, folder.resolve("old.avhdx")), NONE, "checkpoint");
        assertRefused(Files.copy(base, folder.resolve("disk.qcow2.gz")), NONE, "Unpack it first");
        new Importer(folder.resolve("cloud.img"), new Wishes(null, ImageFormat.QCOW2, Map.of(), null, Map.of(), null, 0, false), SILENT)
                .look();
    }

    @Test
    void aDescriptionCannotHaveOtherFilesOfThisHostRead() throws IOException {
        String text = "# Disk DescriptorFile\nversion=1\nparentCID=ffffffff\ncreateType=\"monolithicFlat\"\nRW 8 FLAT \"%s\" 0\n";

        Path secret = Files.writeString(Files.createDirectory(folder.resolve("elsewhere")).resolve("secret"), "of another program");

        assertRefused(Files.writeString(folder.resolve("evil.vmdk"), text.formatted(secret)), NONE, "same folder");
        assertRefused(Files.writeString(folder.resolve("up.vmdk"), text.formatted("elsewhere/secret")), NONE, "same folder");
        assertRefused(Files.writeString(folder.resolve("away.vmdk"), text.formatted("away-flat.vmdk")), NONE, "is missing");
        Files.createSymbolicLink(folder.resolve("link-flat.vmdk"), secret);
        assertRefused(Files.writeString(folder.resolve("link.vmdk"), text.formatted("link-flat.vmdk")), NONE, "is missing");
    }

    private static void assertRefused(Path image, Wishes wishes, String... words) {
        assertThatThrownBy(() -> new Importer(image, wishes, SILENT).look())
                .isInstanceOf(Failure.class).hasMessageContainingAll(words);
    }

    @Test
    void aDiskThatARunningMachineWritesToIsRefused() throws Exception {
        Path image = Disks.converted(disk, folder.resolve("a.qcow2"), "qcow2");
        // It opens the image as a machine would, with the same lock, and waits for commands.
        Process machine = new ProcessBuilder("qemu-io", "-f", "qcow2", image.toString()).start();
        try {
            machine.getInputStream().read(new byte["qemu-io> ".length()]);

            assertThatThrownBy(() -> new Importer(image, NONE, SILENT).look())
                    .isInstanceOf(Failure.class).hasMessageContaining("a running machine writes to it");
        } finally {
            machine.destroyForcibly().waitFor();
        }
    }

    @Test
    void aMachineOnABridgeIsAskedHowToFindOutThatItAnswers() {
        Wishes onBridge = new Wishes(null, null, Map.of(), List.of("br0"), Map.of(), null, 0, false);
        assertRefused(disk, onBridge, "--agent", "--address");

        Draft draft = new Importer(disk, new Wishes("shop", null, Map.of(), List.of("br0"), Map.of(), "10.0.0.7", 0, false), SILENT).look();

        GuestSpec shop = accepted(draft);
        assertThat(shop.address()).isEqualTo("10.0.0.7");
        assertThat(shop.port()).isEqualTo(22);
        assertThat(shop.machine().network().getFirst().bridge()).isEqualTo("br0");
        assertThat(new String(GuestText.of(draft, "x", List.of()).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8))
                .contains("allowed: []");
    }
}
