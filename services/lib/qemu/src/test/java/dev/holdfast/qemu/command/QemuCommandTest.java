package dev.holdfast.qemu.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineDisk.Kind;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.MachineNetwork.Model;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.MachineSpec.Accelerator;
import dev.holdfast.core.guest.MachineSpec.Firmware;
import dev.holdfast.core.guest.MachineSpec.HardwareClock;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QemuCommandTest {

    private static final MachineDisk SYSTEM = MachineDisk.builder().set(MachineDisk::file, "system.raw").build();

    @Test
    void theSameSpecificationIsTheSameMachineOnEveryNode() {
        MachineSpec spec = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 4L << 30)
                .set(MachineSpec::cpus, 2)
                .set(MachineSpec::cpu, "Westmere")
                .set(MachineSpec::type, "pc-q35-7.2")
                .set(MachineSpec::disks, List.of(SYSTEM))
                .set(MachineSpec::network, List.of(MachineNetwork.builder()
                        .set(MachineNetwork::bridge, "br0")
                        .build()))
                .set(MachineSpec::agent, true)
                .build();

        assertThat(String.join(" ", command(spec, "/srv/shop", null))).isEqualTo("/usr/bin/qemu-system-x86_64 "
                + "-name guest=shop,process=vm-shop,debug-threads=on -no-user-config -nodefaults "
                + "-sandbox on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny "
                + "-machine pc-q35-7.2,accel=kvm -cpu Westmere -smp 2,sockets=1,cores=2,threads=1 -m 4096M -rtc base=utc "
                + "-drive if=none,id=disk0,format=raw,file=/srv/shop/system.raw,cache=writeback,aio=threads,discard=unmap "
                + "-device virtio-blk-pci,drive=disk0,bootindex=1 "
                + "-netdev tap,id=net0,ifname=tap0,script=no,downscript=no "
                + "-device virtio-net-pci,netdev=net0,mac=" + QemuCommand.mac("shop", 0) + ",addr=0x12,romfile= "
                + "-device pvpanic-pci -device virtio-serial-pci -chardev socket,id=agent,path=/run/vm/agent,server=on,wait=off "
                + "-device virtserialport,chardev=agent,name=org.qemu.guest_agent.0 "
                + "-qmp unix:/run/vm/qmp,server=on,wait=off -qmp unix:/run/vm/qmp2,server=on,wait=off "
                + "-serial unix:/run/vm/serial,server=on,wait=off -display none -vga std -vnc unix:/run/vm/vnc "
                + "-device qemu-xhci -device usb-tablet -qmp unix:/run/vm/qmp3,server=on,wait=off "
                + "-qmp unix:/run/vm/qmp4,server=on,wait=off -set drive.disk0.file.locking=on -set drive.disk0.node-name=raw-disk0");
    }

    @Test
    void aWindowsMachineFromAnotherHypervisorGetsTheDevicesThatItKnows() {
        MachineSpec spec = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 8L << 30)
                .set(MachineSpec::cpus, 4)
                .set(MachineSpec::firmware, Firmware.UEFI)
                .set(MachineSpec::disks, List.of(MachineDisk.builder()
                        .set(MachineDisk::file, "windows.raw")
                        .set(MachineDisk::bus, Bus.SATA)
                        .build(),
                        MachineDisk.builder()
                        .set(MachineDisk::file, "/srv/iso/virtio,win.iso")
                        .set(MachineDisk::bus, Bus.SATA)
                        .set(MachineDisk::kind, Kind.CDROM)
                        .build(),
                        MachineDisk.builder()
                        .set(MachineDisk::file, "data.raw")
                        .set(MachineDisk::bus, Bus.SCSI)
                        .build()))
                .set(MachineSpec::network, List.of(MachineNetwork.builder()
                        .set(MachineNetwork::forward, Map.of("3389", 3389))
                        .set(MachineNetwork::mac, "52:54:00:00:00:01")
                        .set(MachineNetwork::model, Model.E1000E)
                        .build()))
                .set(MachineSpec::clock, HardwareClock.LOCALTIME)
                .set(MachineSpec::accelerator, Accelerator.EMULATED)
                .build();

        assertThat(command(spec, "/srv/win", new UefiFiles(Path.of("/code"), Path.of("/srv/win/vars"))))
                .contains("base=localtime", "pc-q35-7.2,accel=tcg",
                        "if=pflash,unit=0,format=raw,readonly=on,file=/code", "if=pflash,unit=1,format=raw,file=/srv/win/vars",
                        "ide-hd,bus=sata0.0,drive=disk0,bootindex=1",
                        "if=none,id=disk1,format=raw,file=/srv/iso/virtio,,win.iso,readonly=on",
                        "ide-cd,bus=sata0.1,drive=disk1,bootindex=2",
                        "scsi-hd,bus=scsi.0,drive=disk2,bootindex=3",
                        "user,id=net0,restrict=on,hostfwd=tcp:10.0.0.7:3389-:3389",
                        "e1000e,netdev=net0,mac=52:54:00:00:00:01,addr=0x12,romfile=");
    }

    @Test
    void windowsGetsEnlightenmentsWhichItsOwnerMayTurnOffAndAClockThatCatchesUp() {
        MachineSpec spec = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 4L << 30)
                .set(MachineSpec::cpu, "Westmere,hv-ipi=off")
                .set(MachineSpec::os, MachineSpec.Os.WINDOWS)
                .set(MachineSpec::disks, List.of(SYSTEM))
                .build();

        assertThat(command(spec, "/srv/win", null))
                .contains("pc-q35-7.2,accel=kvm,hpet=off", "base=utc,driftfix=slew")
                .anyMatch(cpu -> cpu.matches("Westmere,hv-relaxed=on,.*hv-stimer=on.*,hv-ipi=off"));
    }

    @Test
    void eachCardOfEachGuestHasAnAddressOfItsOwn() {
        assertThat(List.of(QemuCommand.mac("shop", 0), QemuCommand.mac("shop", 1), QemuCommand.mac("mail", 0)))
                .doesNotHaveDuplicates()
                .allMatch(mac -> mac.matches("52:54:00(:[0-9a-f]{2}){3}"));
    }

    @Test
    void aVirtioCardIsToldTheMtuOfItsBridgeAndIsAnotherCardThen() {
        MachineSpec spec = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 4L << 30)
                .set(MachineSpec::cpus, 2)
                .set(MachineSpec::cpu, "Westmere")
                .set(MachineSpec::type, "pc-q35-7.2")
                .set(MachineSpec::disks, List.of(SYSTEM))
                .set(MachineSpec::network, List.of(MachineNetwork.builder()
                        .set(MachineNetwork::bridge, "br0")
                        .build()))
                .set(MachineSpec::agent, true)
                .build();

        assertThat(command(spec, "/srv/shop", null, 9000).arguments())
                .anyMatch(argument -> argument.startsWith("virtio-net-pci,host_mtu=9000,netdev=net0,"));
        assertThat(command(spec, "/srv/shop", null, 9000).likeness()).isNotEqualTo(command(spec, "/srv/shop", null, 1500).likeness());
    }

    private static List<String> command(MachineSpec spec, String volume, UefiFiles firmware) {
        return command(spec, volume, firmware, 1500).arguments();
    }

    private static QemuCommand command(MachineSpec spec, String volume, UefiFiles firmware, int mtu) {
        return new QemuCommand("shop", spec, new QemuCommand.Here(
                Path.of("/usr/bin/qemu-system-x86_64"), "pc-q35-7.2", Path.of(volume), "10.0.0.7",
                new MachineSockets(Path.of("/run/vm")), firmware, Map.of(0, "tap0")), Set.of(), Map.of("br0", mtu), null);
    }

    @Test
    void vhostMakesAnotherCardAndAnOldTypeGetsNoIoThread() {
        MachineSpec plain = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 4L << 30)
                .set(MachineSpec::disks, List.of(SYSTEM))
                .set(MachineSpec::network, List.of(MachineNetwork.builder().set(MachineNetwork::bridge, "br0").build()))
                .build();

        assertThat(command(plain.with(MachineSpec::vhost, true), "/srv/shop", null, 1500).devices())
                .anyMatch(argument -> argument.startsWith("virtio-net-pci,queue_reset=off,"))
                .as("a node may lack vhost")
                .noneMatch(argument -> argument.contains("vhost"));
        assertThat(command(plain.with(MachineSpec::ioThread, true), "/srv/shop", null)).isEqualTo(command(plain, "/srv/shop", null));
    }
}
