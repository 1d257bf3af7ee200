package dev.holdfast.replication.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineDisk.Bus;
import dev.holdfast.core.guest.MachineDisk.Kind;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.qemu.command.DriveChanges;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.command.RunningDrives;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MonitorDialog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever a real QEMU takes on while it runs, it migrates live to one that was started with that. */
@Tag("long")
@Timeout(300)
class ChangedMachineTest {

    /** Counts its boots at 0x7e00, which the firmware leaves alone, and halts. */
    private static final String BOOT_CODE = "31c08ed8ff06007efaf4ebfd";

    private static final int MIB = 1 << 20;
    private static final List<String> DISCS = List.of("one.iso", "two.iso", MachineDisk.NO_DISC);
    private static final GuestSpec FIRST = GuestSpec.builder()
            .set(GuestSpec::name, "desk")
            .set(GuestSpec::port, 80)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .set(
                    GuestSpec::machine,
                    MachineSpec.builder()
                            .set(MachineSpec::memoryBytes, 64L * MIB)
                            .set(MachineSpec::cpu, "qemu64")
                            .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                            .set(
                                    MachineSpec::disks,
                                    List.of(
                                            new MachineDisk("system.raw", Bus.VIRTIO, Kind.DISK, null, null, null),
                                            new MachineDisk("one.iso", Bus.SCSI, Kind.CDROM, null, null, null),
                                            new MachineDisk(
                                                    MachineDisk.NO_DISC, Bus.SATA, Kind.CDROM, null, null, null)))
                            .build())
            .build();

    @TempDir
    private Path folder;

    private final List<Process> started = new ArrayList<>();
    private final Random random = new Random(49);

    @BeforeEach
    void makeVolume() throws IOException {
        assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        Path live = Files.createDirectory(folder.resolve("live0"));
        Files.write(
                live.resolve("system.raw"),
                ByteBuffer.allocate(MIB)
                        .put(HexFormat.of().parseHex(BOOT_CODE))
                        .putShort(510, (short) 0x55aa)
                        .array());
        Files.write(live.resolve("one.iso"), new byte[2048]);
        Files.write(live.resolve("two.iso"), new byte[4096]);
    }

    @AfterEach
    void end() {
        started.forEach(qemu -> qemu.destroyForcibly().onExit().join());
    }

    @Test
    void afterRandomChangesOfDiscsAndDisksItIsTheSameBootEachTime() throws Exception {
        LocalMachine source = start(FIRST, null);
        while (boots(source) == 0) {
            Thread.sleep(20);
        }
        for (int move = 0; move < 20; move++) {
            GuestSpec spec = source.start().spec();
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                spec = change(source, spec);
            }
            assertThat(source.hasDevicesOf(GuestState.declared(spec)))
                    .as("%s", spec.machine())
                    .isTrue();
            LocalMachine target = start(spec, source);
            assertThat(target.sockets().likeness())
                    .hasSameTextualContentAs(source.sockets().likeness());

            migrate(source, target);

            assertThat(boots(target)).isOne();
            source = target;
        }
    }

    @Test
    void whatWaitsForTheNextStartDoesNotMigrate() throws Exception {
        LocalMachine machine = start(FIRST, null);
        GuestSpec more = withDisks(
                FIRST, disks -> disks.add(new MachineDisk("late.raw", Bus.VIRTIO, Kind.DISK, (long) MIB, null, null)));
        apply(machine, more);

        assertThat(List.of(
                        more,
                        FIRST.with(GuestSpec::machine, FIRST.machine().with(MachineSpec::cpus, 2)),
                        withDisc(FIRST, 1, "two.iso")))
                .noneMatch(spec -> hasDevices(machine, spec));
        assertThat(hasDevices(machine, FIRST)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            qemu64,+rdtscp | qemu64,+rdtscp      | true
            qemu64,+rdtscp | qemu64              | false
            qemu64         | qemu64,l3-cache=off | false
            """)
    void aTargetMustHaveEveryPropertyOfItsProcessor(String own, String other, boolean keeps) throws Exception {
        LocalMachine source = start(withCpu(own), null);
        LocalMachine target = start(withCpu(other), source);

        try (MonitorDialog one = source.monitor();
                MonitorDialog two = target.monitor()) {
            String there = new MigrationMonitor(two).processorProperties();
            assertThat(new MigrationMonitor(one).keepsProcessorWith(there)).isEqualTo(keeps);
            assertThat(new MigrationMonitor(one).keepsProcessorWith(there.replace("phys-bits=40", "phys-bits=39")))
                    .isFalse();
        }
    }

    private static GuestSpec withCpu(String cpu) {
        return FIRST.with(GuestSpec::machine, FIRST.machine().with(MachineSpec::cpu, cpu));
    }

    private static boolean hasDevices(LocalMachine machine, GuestSpec spec) {
        try {
            return machine.hasDevicesOf(GuestState.declared(spec));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private GuestSpec change(LocalMachine machine, GuestSpec spec) throws IOException {
        List<MachineDisk> had = spec.machine().disks();
        int kind = random.nextInt(4);
        if (kind == 0) {
            MachineDisk disk = new MachineDisk(
                    "data" + had.size() + ".raw", Bus.SCSI, Kind.DISK, (long) MIB, "HF" + had.size(), null);
            return apply(machine, withDisks(spec, disks -> disks.add(disk)));
        }
        if (kind == 1) {
            int index = had.size() > 3 && random.nextBoolean() ? had.size() - 1 : 0;
            long size = Files.size(machine.live().resolve(had.get(index).file())) + MIB;
            GuestSpec larger =
                    withDisks(spec, disks -> disks.set(index, had.get(index).with(MachineDisk::sizeBytes, size)));
            assertThat(machine.hasToGrow(larger)).isTrue();
            try (MonitorDialog qemu = machine.monitor()) {
                qemu.ask(
                        "block_resize",
                        "{\"device\":\"%s\",\"size\":%d}"
                                .formatted(machine.disks().get(had.get(index).file()), size));
            }
            return larger;
        }
        int drive = kind - 1;
        String disc = DISCS.get(random.nextInt(DISCS.size()));
        return apply(
                machine, withDisc(spec, drive, disc.equals(had.get(3 - drive).file()) ? MachineDisk.NO_DISC : disc));
    }

    private static GuestSpec withDisc(GuestSpec spec, int drive, String disc) {
        return withDisks(spec, disks -> disks.set(drive, disks.get(drive).with(MachineDisk::file, disc)));
    }

    private static GuestSpec withDisks(GuestSpec spec, Consumer<List<MachineDisk>> change) {
        List<MachineDisk> disks = new ArrayList<>(spec.machine().disks());
        change.accept(disks);
        return spec.with(GuestSpec::machine, spec.machine().with(MachineSpec::disks, disks));
    }

    private static GuestSpec apply(LocalMachine machine, GuestSpec spec) throws IOException {
        try (MonitorDialog qemu = machine.monitor()) {
            new DriveChanges(
                            qemu,
                            new RunningDrives(machine.start().spec().machine(), machine.sockets()),
                            machine.live())
                    .apply(spec.machine().disks());
        }
        return spec;
    }

    private static void migrate(LocalMachine source, LocalMachine target) throws IOException {
        try (MonitorDialog from = source.monitor();
                MonitorDialog to = target.monitor()) {
            MigrationMonitor sender = new MigrationMonitor(from);
            MigrationMonitor receiver = new MigrationMonitor(to);
            assertThat(sender.keepsProcessorWith(receiver.processorProperties()))
                    .isTrue();
            sender.begin(target.sockets().memory(), Long.MAX_VALUE);
            assertThat(sender.awaitEnd()).isEqualTo("postmigrate");
            assertThat(receiver.awaitEnd()).isEqualTo("paused");
            receiver.run();
        }
    }

    private int boots(LocalMachine machine) throws IOException {
        Path file = folder.resolve("boots");
        try (MonitorDialog qemu = machine.monitor()) {
            qemu.ask(
                    "pmemsave",
                    "{\"val\":%d,\"size\":1,\"filename\":%s}".formatted(0x7e00, MonitorDialog.quoted(file.toString())));
        }
        return Files.readAllBytes(file)[0];
    }

    /** @param source whose volume is copied, and whose memory it waits for; null to boot */
    private LocalMachine start(GuestSpec spec, LocalMachine source) throws IOException, InterruptedException {
        Path live = Files.createDirectories(folder.resolve("live" + started.size()));
        for (Path file : source == null ? List.<Path>of() : FileTree.children(source.live())) {
            Files.copy(file, live.resolve(file.getFileName()));
        }
        MachineSockets sockets = MachineSockets.of(folder, "run" + started.size());
        List<String> command =
                MachineProgram.of(spec, live, "127.0.0.1", sockets, "test").command();
        started.add(new ProcessBuilder(source == null ? command : MachineProgram.awaitingMemory(command, sockets))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        while (started.getLast().isAlive() && Files.notExists(source == null ? sockets.screen() : sockets.memory())) {
            Thread.sleep(10);
        }
        var order = new GuestEvent.StartGuest(spec.name(), started.size(), "a", new Incarnation(1, 1), false, spec);
        return new LocalMachine(order, live, sockets, () -> "127.0.0.1", () -> true);
    }
}
