package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a running machine has taken on, it migrates live afterwards. Linux runs in it and writes all the time. */
@Tag("long")
class RandomChangesIT {
    private static final int MOVES = Integer.getInteger("holdfast.moves", 8);
    private static final long MIB = 1 << 20;
    private static final List<String> DISCS = List.of("one.iso", "two.iso", MachineDisk.NO_DISC);

    private final Random random = new Random(Long.getLong("holdfast.seed", 1));

    /** The kinds of change. */
    private enum Change {
        DISC,
        NEW_DISK,
        LARGER_DISK,
        MIRROR_ON_OR_OFF,
        SNAPSHOT
    }

    /** Under QEMU 10, its disks have an I/O thread. */
    @Test
    void itIsTheSameBootWithAllRowsAfterEachMove(@TempDir Path folder) throws Exception {
        int port = TwoNodes.freePort();
        try (TwoNodes nodes = new TwoNodes("changes", Duration.ofMinutes(1))) {
            nodes.addImage();
            Files.write(nodes.volume().resolve("one.iso"), new byte[2048]);
            Files.write(nodes.volume().resolve("two.iso"), new byte[4096]);
            nodes.startHere(folder);
            nodes.awaitNodes();
            nodes.declare(TwoNodes.spec("""
                    port: %d
                    probe: {kind: http, path: /, timeout: 5s, interval: 5s, startWithin: 2m}
                    replication: {targets: [a, b], interval: 5s}
                    machine: {memory: 128MiB, accelerator: emulated, cpu: qemu64, ioThread: true,
                      network: [{forward: {%1$d: 80}}],
                      disks: [{file: system.raw, size: 96MiB}, {file: one.iso, kind: cdrom, bus: scsi}]}
                    """.formatted(port)));
            try (MachineClient client = new MachineClient(nodes, port, Duration.ofMillis(20))) {
                for (int move = 0; move < MOVES; move++) {
                    List<Change> changes = new ArrayList<>(List.of(Change.values()));
                    Collections.shuffle(changes, random);
                    for (Change change : changes.subList(0, 1 + random.nextInt(changes.size()))) {
                        System.out.println("change: " + change);
                        make(change, nodes);
                    }
                    nodes.migrateTo(move % 2 == 0 ? "b" : "a");
                    client.assertSameBootAndAllRows(nodes);
                }
            }
        }
    }

    private void make(Change change, TwoNodes nodes) throws IOException, InterruptedException {
        GuestSpec spec = nodes.guest().spec();
        List<MachineDisk> disks = new ArrayList<>(spec.machine().disks());
        switch (change) {
            case DISC -> {
                disks.set(1, disks.get(1).with(MachineDisk::file, DISCS.get(random.nextInt(DISCS.size()))));
                changeDrives(nodes, disks);
            }
            case NEW_DISK -> {
                // A machine takes a new disk only while it has no mirror.
                setMode(nodes, ReplicationPolicy.DEFAULT.mode());
                disks.add(new MachineDisk(
                        "data" + disks.size() + ".raw", MachineDisk.Bus.SCSI, MachineDisk.Kind.DISK, MIB, null, null));
                for (int asked = 1; changeDrives(nodes, disks).contains("at the next start"); asked++) {
                    assertThat(asked)
                            .as("times that its mirror was still there")
                            .isLessThan(100);
                }
            }
            case LARGER_DISK -> {
                int index = disks.size() > 2 && random.nextBoolean() ? disks.size() - 1 : 0;
                disks.set(
                        index,
                        disks.get(index)
                                .with(MachineDisk::sizeBytes, disks.get(index).sizeBytes() + MIB));
                declare(nodes, disks);
                MachineDisk grown = disks.get(index);
                nodes.await(
                        "a larger disk",
                        () -> nodes.messages(ReplicaReport.DiskSizes.class).stream()
                                .anyMatch(report -> report.sizes()
                                        .entrySet()
                                        .contains(Map.entry(grown.file(), grown.sizeBytes()))));
            }
            case MIRROR_ON_OR_OFF ->
                setMode(
                        nodes,
                        spec.replication().isSynchronous()
                                ? ReplicationPolicy.DEFAULT.mode()
                                : ReplicationPolicy.Mode.SYNCHRONOUS);
            case SNAPSHOT -> nodes.ask(new OperatorCommand.RequestReplication(TwoNodes.GUEST));
        }
    }

    private static void setMode(TwoNodes nodes, ReplicationPolicy.Mode mode) throws IOException, InterruptedException {
        GuestSpec spec = nodes.guest().spec();
        nodes.declare(spec.with(GuestSpec::replication, spec.replication().with(ReplicationPolicy::mode, mode)));
    }

    /** Returns what the node says to it. */
    private static String changeDrives(TwoNodes nodes, List<MachineDisk> disks)
            throws IOException, InterruptedException {
        declare(nodes, disks);
        String id = nodes.ask(new OperatorCommand.RequestAction(TwoNodes.GUEST, GuestAction.DRIVES, null));
        nodes.await(
                "other drives",
                () -> nodes.messages(GuestReport.ActionPerformed.class).stream()
                        .anyMatch(report -> id.equals(report.command())));
        assertThat(nodes.messages(GuestReport.ActionPerformed.class)).allMatch(GuestReport.ActionPerformed::done);
        return nodes.messages(GuestReport.ActionPerformed.class).getLast().detail();
    }

    private static void declare(TwoNodes nodes, List<MachineDisk> disks) throws IOException, InterruptedException {
        GuestSpec spec = nodes.guest().spec();
        nodes.declare(spec.with(GuestSpec::machine, spec.machine().with(MachineSpec::disks, disks)));
    }
}
