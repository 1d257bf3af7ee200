package dev.holdfast.operations.imports.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.operations.imports.GuestName;
import dev.holdfast.operations.imports.TextFile;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Descriptions of machines as Proxmox, libvirt and VMware write them, and as people save them. */
class DescriptionsTest {

    private static final String PROXMOX = """
            #The shop of the café
            agent: enabled=1,fstrim_cloned_disks=1
            bios: ovmf
            boot: order=scsi1;ide2;net0
            cores: 2
            efidisk0: local-lvm:vm-100-disk-0,efitype=4m,size=4M
            hostpci0: 0000:01:00.0,pcie=1
            ide2: local-lvm:vm-100-cloudinit,media=cdrom
            memory: 4096
            name: shop
            net0: virtio=BC:24:11:2A:5E:3C,bridge=vmbr7,tag=20
            ostype: l26
            scsi0: local-lvm:vm-100-disk-2,size=8G
            scsi1: local-lvm:vm-100-disk-1,iothread=1,size=32G
            scsihw: virtio-scsi-single
            sockets: 2
            tpmstate0: local-lvm:vm-100-disk-3,size=4M,version=v2.0
            usb0: host=1234:5678

            [before-upgrade]
            memory: 512
            scsi0: local-lvm:vm-100-state
            """;

    private static final String LIBVIRT = """
            <?xml version="1.0" encoding="ISO-8859-1"?>
            <domain type='kvm'>
              <name>büro</name>
              <memory unit='GiB'>3</memory>
              <vcpu placement='static'>2</vcpu>
              <os><type machine='pc-q35-7.2'>hvm</type><loader readonly='yes' type='pflash'>/usr/share/OVMF/x.fd</loader></os>
              <clock offset='localtime'/>
              <devices>
                <disk type='file' device='cdrom'><target dev='sda' bus='sata'/></disk>
                <disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='/disks/b.qcow2'/>
                  <target dev='vdb' bus='virtio'/></disk>
                <disk type='block' device='disk'><driver name='qemu' type='raw'/><source dev='/dev/pool/a'/>
                  <target dev='vda' bus='virtio'/><boot order='1'/></disk>
                <interface type='bridge'><mac address='52:54:00:AA:BB:CC'/><source bridge='br9'/><model type='virtio'/></interface>
                <channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>
                <hostdev mode='subsystem' type='pci'/>
              </devices>
            </domain>
            """;

    private static final String OVF = """
            <Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
                xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData"
                xmlns:vmw="http://www.vmware.com/schema/ovf">
              <References><File ovf:href="shop-1.vmdk" ovf:id="file1" ovf:size="1"/></References>
              <DiskSection><Disk ovf:capacity="16" ovf:diskId="vmdisk1" ovf:fileRef="file1"/></DiskSection>
              <VirtualSystem ovf:id="vm">
                <Name>Shop Server</Name>
                <OperatingSystemSection ovf:id="94" vmw:osType="ubuntu64Guest"/>
                <VirtualHardwareSection>
                  <Item><rasd:ElementName>cpus</rasd:ElementName><rasd:ResourceType>3</rasd:ResourceType>
                    <rasd:VirtualQuantity>4</rasd:VirtualQuantity></Item>
                  <Item><rasd:AllocationUnits>byte * 2^20</rasd:AllocationUnits><rasd:ResourceType>4</rasd:ResourceType>
                    <rasd:VirtualQuantity>2048</rasd:VirtualQuantity></Item>
                  <Item><rasd:ElementName>Hard disk 1</rasd:ElementName>
                    <rasd:HostResource>ovf:/disk/vmdisk1</rasd:HostResource><rasd:ResourceType>17</rasd:ResourceType></Item>
                  <Item><rasd:ElementName>USB controller</rasd:ElementName><rasd:ResourceType>23</rasd:ResourceType></Item>
                  <Item><rasd:ElementName>net</rasd:ElementName><rasd:ResourceType>10</rasd:ResourceType></Item>
                  <vmw:Config ovf:required="false" vmw:key="firmware" vmw:value="efi"/>
                </VirtualHardwareSection>
              </VirtualSystem>
            </Envelope>
            """;

    @TempDir
    private Path folder;

    @Test
    void aMachineOfProxmoxIsReadAsItIsNowAndNotAsItsSnapshotsWere() throws IOException {
        for (String text : new String[] {PROXMOX, PROXMOX.replace("\n", "\r\n"), "\uFEFF" + PROXMOX, PROXMOX.replace(": ", ":\t")}) {
            ForeignMachine shop = proxmox(text.getBytes(StandardCharsets.UTF_8));

            assertThat(shop.name).isEqualTo("shop");
            assertThat(shop.memoryBytes).isEqualTo(4L << 30);
            assertThat(shop.cpus).isEqualTo(4);
            assertThat(shop.firmware).isEqualTo(Firmware.UEFI);
            assertThat(shop.agent).isTrue();
            assertThat(shop.disks).as("the one that boots comes first").extracting(ForeignMachine.Disk::label)
                    .containsExactly("scsi1", "scsi0");
            assertThat(shop.disks).extracting(ForeignMachine.Disk::bus).containsOnly(Bus.SCSI);
            assertThat(shop.cards).containsExactly(new ForeignMachine.Card("net0", "bc:24:11:2a:5e:3c", "vmbr7", "virtio", 20));
            assertThat(String.join("\n", shop.leftOut())).contains("ide2: the cloud-init drive", "hostpci0: a PCI device",
                    "usb0: a USB device");
        }
        proxmox(PROXMOX.getBytes(Charset.forName("windows-1252")));
    }

    @Test
    void aTextThatDeclaresNoKnownEncodingIsReadAsWesternEuropean() {
        for (String declared : new String[] {"unknown", "-8", ".utf8", "_", "UTF-8"}) {
            String text = "<?xml version='1.0' encoding='" + declared + "'?><name>B\u00fcro</name>";

            assertThat(TextFile.decode(text.getBytes(StandardCharsets.ISO_8859_1))).isEqualTo(text);
        }
    }

    private ForeignMachine proxmox(byte[] text) throws IOException {
        Path file = Files.write(folder.resolve("100.conf"), text);
        return ProxmoxFile.read(file, new DiskFiles(Map.of("scsi0", Path.of("/disks/0.raw"), "scsi1", Path.of("/disks/1.qcow2"))))
                .requireWhole("100.conf");
    }

    @Test
    void aVolumeThatNobodyKnowsIsAskedFor() throws IOException {
        Path file = Files.writeString(folder.resolve("100.conf"), PROXMOX);

        assertThatThrownBy(() -> ProxmoxFile.read(file, new DiskFiles(Map.of())).requireWhole("100.conf"))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("scsi0: local-lvm:vm-100-disk-2")
                .hasMessageContaining("--disk scsi1=FILE");
    }

    @Test
    void aNumberThatIsNoneIsNamedWithItsField() throws IOException {
        Path file = Files.writeString(folder.resolve("100.conf"), PROXMOX.replace("cores: 2", "cores: two"));

        assertThatThrownBy(() -> ProxmoxFile.read(file, new DiskFiles(Map.of())))
                .hasMessageContaining("cores 'two' must be a whole number");
    }

    @Test
    void aMachineOfLibvirtIsReadInItsOwnCharacters() throws IOException {
        Path file = Files.write(folder.resolve("buero.xml"), ("\n" + LIBVIRT).getBytes(StandardCharsets.ISO_8859_1));

        ForeignMachine office = LibvirtFile.read(
                file, Xml.parse("buero.xml", TextFile.read(file)), new DiskFiles(Map.of())).requireWhole("buero.xml");

        assertThat(GuestName.of(office.name)).isEqualTo("buro");
        assertThat(office.memoryBytes).isEqualTo(3L << 30);
        assertThat(office.cpus).isEqualTo(2);
        assertThat(office.firmware).isEqualTo(Firmware.UEFI);
        assertThat(office.localTime).isTrue();
        assertThat(office.agent).isTrue();
        assertThat(office.disks).as("in the order of boot").containsExactly(
                new ForeignMachine.Disk("vda", DiskImage.of(Path.of("/dev/pool/a"), ImageFormat.RAW), Bus.VIRTIO),
                new ForeignMachine.Disk("vdb", DiskImage.of(Path.of("/disks/b.qcow2"), ImageFormat.QCOW2), Bus.VIRTIO));
        assertThat(office.cards).containsExactly(new ForeignMachine.Card("interface 1", "52:54:00:aa:bb:cc", "br9", "virtio", null));
        assertThat(office.leftOut()).hasSize(2);
    }

    @Test
    void anExportOfVmwareSaysItsFirmware() {
        DiskImage disk = DiskImage.of(Path.of("/x/shop-1.vmdk"), ImageFormat.VMDK);

        ForeignMachine shop = ovf(OVF, disk);

        assertThat(shop.name).isEqualTo("Shop Server");
        assertThat(shop.cpus).isEqualTo(4);
        assertThat(shop.memoryBytes).isEqualTo(2L << 30);
        assertThat(shop.firmware).isEqualTo(Firmware.UEFI);
        assertThat(shop.windows).isFalse();
        assertThat(shop.disks).containsExactly(new ForeignMachine.Disk("Hard disk 1", disk, null));
        assertThat(shop.leftOut()).containsExactly("USB controller: a USB controller");
        assertThat(ovf(OVF.replaceAll("<vmw:Config.*/>", ""), disk).firmware).as("where it says nothing").isNull();
    }

    private static ForeignMachine ovf(String text, DiskImage disk) {
        return OvfFile.read("shop.ovf", Xml.parse("shop.ovf", text),
                href -> href.equals("shop-1.vmdk") ? Optional.of(disk) : Optional.empty()).requireWhole("shop.ovf");
    }

    @Test
    void xmlReadsNoOtherFiles() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "of another program");
        String text = "<!DOCTYPE d [<!ENTITY e SYSTEM \"%s\">]><domain><name>&e;</name></domain>".formatted(secret.toUri());

        assertThatThrownBy(() -> Xml.parse("evil.xml", text))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("evil.xml, line 1")
                .hasMessageNotContaining("of another program");
    }

    @Test
    void namesFromElsewhereBecomeNamesOfGuests() {
        assertThat(GuestName.of("Müller & Söhne (neu)")).isEqualTo("muller-sohne-neu");
        assertThat(GuestName.of("-" + "x".repeat(60))).hasSize(40);
        assertThat(GuestName.of("店")).isEqualTo("imported");
    }
}
