package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Machines in the formats of others are imported as docs/machines.md#import says, and boot. The tag long repeats it with Debian 13. */
@Order(102)
@Tag("long")
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ImportedMachineIT {

    private static final Path TOP = Path.of("..").toAbsolutePath().normalize();

    static {
        // Where the recipe of their disk is.
        System.setProperty("holdfast.home", TOP.toString());
    }

    private static final Duration BOOTED = Duration.ofMinutes(3);

    /** What others say of a machine with that disk. */
    private static final String PROXMOX = """
            bios: ovmf
            boot: order=virtio0;ide2;net0
            cores: 1
            efidisk0: local:100/vm-100-disk-1.qcow2,efitype=4m,size=528K
            ide2: none,media=cdrom
            memory: 256
            name: from-proxmox
            net0: virtio=BC:24:11:4E:10:01,bridge=vmbr0,firewall=1
            ostype: l26
            scsihw: virtio-scsi-single
            virtio0: local:100/vm-100-disk-0.qcow2,iothread=1,size=80M
            """;
    private static final String LIBVIRT = """
            <domain type='kvm'>
              <name>from-libvirt</name>
              <memory unit='KiB'>196608</memory>
              <vcpu placement='static'>1</vcpu>
              <os><type arch='x86_64' machine='pc-q35-7.2'>hvm</type></os>
              <devices>
                <disk type='file' device='disk'>
                  <driver name='qemu' type='qcow2'/>
                  <source file='DISK'/>
                  <target dev='vda' bus='virtio'/>
                </disk>
                <interface type='network'>
                  <mac address='52:54:00:4e:10:02'/>
                  <source network='default'/>
                  <model type='virtio'/>
                </interface>
              </devices>
            </domain>
            """;
    private static final String OVF = """
            <?xml version="1.0"?>
            <Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
                xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData">
              <References><File ovf:id="file1" ovf:href="from-ova-disk1.vmdk"/></References>
              <DiskSection>
                <Info>Virtual disks</Info>
                <Disk ovf:diskId="vmdisk1" ovf:fileRef="file1" ovf:capacity="80" ovf:capacityAllocationUnits="byte * 2^20"
                    ovf:format="http://www.vmware.com/interfaces/specifications/vmdk.html#streamOptimized"/>
              </DiskSection>
              <VirtualSystem ovf:id="from-ova">
                <Info>A virtual machine</Info>
                <VirtualHardwareSection>
                  <Info>Virtual hardware</Info>
                  <Item><rasd:InstanceID>1</rasd:InstanceID><rasd:ResourceType>3</rasd:ResourceType>
                    <rasd:VirtualQuantity>1</rasd:VirtualQuantity></Item>
                  <Item><rasd:InstanceID>2</rasd:InstanceID><rasd:ResourceType>4</rasd:ResourceType>
                    <rasd:AllocationUnits>byte * 2^20</rasd:AllocationUnits><rasd:VirtualQuantity>192</rasd:VirtualQuantity></Item>
                  <Item><rasd:InstanceID>3</rasd:InstanceID><rasd:ResourceType>20</rasd:ResourceType>
                    <rasd:ElementName>SATA controller</rasd:ElementName></Item>
                  <Item><rasd:InstanceID>4</rasd:InstanceID><rasd:Parent>3</rasd:Parent><rasd:ResourceType>17</rasd:ResourceType>
                    <rasd:ElementName>Hard disk 1</rasd:ElementName><rasd:HostResource>ovf:/disk/vmdisk1</rasd:HostResource></Item>
                  <Item><rasd:InstanceID>5</rasd:InstanceID><rasd:ResourceType>10</rasd:ResourceType>
                    <rasd:ResourceSubType>VmxNet3</rasd:ResourceSubType></Item>
                </VirtualHardwareSection>
              </VirtualSystem>
            </Envelope>
            """;

    private String image;
    private Path folder;
    private Path qcow2;
    private TestCluster cluster;

    @BeforeAll
    void start() throws Exception {
        Optional<String> missing = DemoGuest.ofKind("vm").orElseThrow().missing();
        Assumptions.assumeTrue(missing.isEmpty(), () -> missing.orElse("") + "; infra/ci/prepare installs it");
        image = Command.run(ExitCode.OK, TOP, List.of("infra/ci/vm-image")).lines().toList().getLast();
        cluster = TestCluster.withoutGuests("imports");
        folder = Files.createDirectories(cluster.folder().resolve("foreign"));
        qcow2 = convert("qcow2", "from-qcow2.qcow2");
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void machinesFromVmwareAndProxmoxBoot() throws Exception {
        boots("from-ova", archive(convert("vmdk", "from-ova-disk1.vmdk", "-o", "subformat=streamOptimized")));
        boots("from-proxmox", Files.writeString(folder.resolve("100.conf"), PROXMOX), "--disk", "virtio0=" + qcow2);
    }

    @Test
    void bareDisksAndAMachineFromLibvirtBoot() throws Exception {
        boots("from-qcow2", qcow2);
        boots("from-vmdk", convert("vmdk", "from-vmdk.vmdk"));
        boots("from-libvirt", Files.writeString(folder.resolve("shop.xml"), LIBVIRT.replace("DISK", qcow2.toString())));
    }

    private Path convert(String format, String name, String... options) throws Exception {
        Path into = folder.resolve(name);
        List<String> command = new ArrayList<>(List.of("qemu-img", "convert", "-f", "raw", "-O", format));
        command.addAll(List.of(options));
        command.addAll(List.of(image, into.toString()));
        Command.run(ExitCode.OK, folder, command);
        return into;
    }

    private Path archive(Path disk) throws Exception {
        Files.writeString(folder.resolve("from-ova.ovf"), OVF);
        Command.run(ExitCode.OK, folder, List.of("sh", "-c", "sha256sum --tag from-ova.ovf \"$0\" | sed 's/ (/(/; s/) = /)= /' > from-ova.mf"
                + " && tar --format=ustar -cf from-ova.ova from-ova.ovf from-ova.mf \"$0\"", disk.getFileName().toString()));
        return folder.resolve("from-ova.ova");
    }

    /** Brings it, has its file changed as a person would where there is no hardware virtualization, and starts it. */
    private void boots(String guest, Path source, String... options) throws IOException {
        Path file = folder.resolve(guest + ".yaml");
        List<String> command = new ArrayList<>(List.of(
                "guest", "import", source.toString(), "--forward", "8080=80", "--write", file.toString()));
        command.addAll(List.of(options));
        cluster.holdfast(ExitCode.OK, command.toArray(String[]::new));
        Files.writeString(file, Files.readString(file).replace("\nmachine:\n", "\nmachine:\n  accelerator: emulated\n"));
        command.add("--add");
        cluster.holdfast(ExitCode.OK, command.toArray(String[]::new));
        cluster.await(guest + " answers", BOOTED, () -> cluster.state().map(state -> state.guests().get(guest))
                .filter(known -> known.phase() instanceof GuestPhase.Running running && running.answering())
                .isPresent());
        String address = cluster.state().orElseThrow().guests().get(guest).spec().address();
        assertThat(Compose.answer(address + ":8080", "/")).contains("A small virtual machine");
        cluster.holdfast(ExitCode.OK, "guest", "remove", guest);
    }
}
