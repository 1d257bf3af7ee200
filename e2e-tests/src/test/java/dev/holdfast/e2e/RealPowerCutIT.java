package dev.holdfast.e2e;

import static dev.holdfast.e2e.MachineUnderLoad.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.VolumeEvent.VolumeDamaged;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.monitor.SerialShell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes lose their power, and with it all that was not flushed. A mirrored machine boots again, with every acknowledged row and
 * the last state of its TPM, and nobody has to accept a loss.
 *
 * <p>{@code -Dcuts=30} makes more cuts than two, and {@code -Dseed=N} repeats their moments.
 */
@Order(107)
@Tag("long")
class RealPowerCutIT {
    private static final int CUTS = Integer.getInteger("cuts", 2);
    private static final long SEED = Long.getLong("seed", System.nanoTime());
    private static final Duration SNAPSHOT_INTERVAL = Duration.ofSeconds(3);
    /** More than the load has under way, so that one of them began after this was asked for. */
    private static final int ROWS_FOR_A_FLUSH = 3;

    /** Who loses the power. */
    private enum Cut {
        /** It stays away until the machine has left it. */
        OWNER,
        MIRROR,
        /** The owner stays away, so the rows must be on the mirror's disk. */
        ALL_AND_OWNER_LATE,
        /** The machine starts in place, so the rows must be on the owner's disk. The node that was cut before is still booting. */
        ALL;

        /** The node whose disk this tests. */
        String subject(GuestState guest) {
            return this == OWNER || this == ALL
                    ? guest.lastWriter().node()
                    : guest.mirror().node();
        }
    }

    private static final List<Cut> ORDER =
            List.of(Cut.OWNER, Cut.ALL_AND_OWNER_LATE, Cut.MIRROR, Cut.ALL, Cut.OWNER, Cut.MIRROR);

    private final Map<Cut, LoopFileSystem.Type> firstTypes = new EnumMap<>(Cut.class);
    private final Map<Cut, Integer> counts = new EnumMap<>(Cut.class);
    private MachineUnderLoad machine;

    @Test
    void noAcknowledgedRowIsLostAndTheMachineBoots() throws Exception {
        System.out.printf("power cuts: -Dcuts=%d -Dseed=%d%n", CUTS, SEED);
        Random moments = new Random(SEED);
        try (MachineUnderLoad started = MachineUnderLoad.start("cut", SNAPSHOT_INTERVAL)) {
            machine = started;
            try (SerialShell shell = machine.shell()) {
                new TpmCounter(shell).define();
            }
            for (int number = 1; number <= CUTS; number++) {
                Cut cut = ORDER.get((number - 1) % ORDER.size());
                if (cut != Cut.ALL) {
                    machine.awaitProtected();
                }
                meetBothTypes(cut);
                cutAndCheck(number, cut, Duration.ofMillis(moments.nextLong(SNAPSHOT_INTERVAL.toMillis() / 2)));
            }
            machine.cluster().load().close();
            machine.awaitProtected();
            assertThat(machine.cluster().events(VolumeDamaged.class)).isEmpty();
            machine.cluster().proveSafety();
        }
    }

    @Test
    @Tag("release")
    void aMissingFsyncOfTheMirrorLosesRows(@TempDir Path classes) throws Exception {
        SharedMachines.end();
        // No snapshot may bring the rows there by another way.
        try (MissingFsync _ = new MissingFsync(classes);
                MachineUnderLoad started = MachineUnderLoad.start("unsynced", Duration.ofHours(1))) {
            machine = started;
            machine.cluster().keepFromOthers();
            machine.awaitProtected();
            machine.awaitRows(20);

            String victims = cutAndRecover(Cut.ALL_AND_OWNER_LATE, machine.awaitMirror());

            LoadReport rows = machine.checkRows();
            System.out.printf(
                    "power cut without the fsync: %s: %d rows acknowledged, %d lost%n",
                    victims, rows.rowsAcknowledged(), rows.rowsLost());
            assertThat(rows.rowsLost()).as("%s", rows).isPositive();
        }
    }

    private void cutAndCheck(int number, Cut cut, Duration delay) throws Exception {
        long counted;
        try (SerialShell shell = machine.shell()) {
            new TpmCounter(shell).increment();
            counted = new TpmCounter(shell).read();
        }
        // The TPM's state is promised with the next flush of a disk.
        machine.awaitRows(ROWS_FOR_A_FLUSH);
        Waiting.pause(delay);
        long begun = System.nanoTime();

        String victims = cutAndRecover(cut, machine.awaitMirror());

        LoadReport rows = machine.checkRows();
        System.out.printf(
                "power cut %d of %d: %s: %d rows acknowledged, %d lost, answers on %s after %d s%n",
                number,
                CUTS,
                victims,
                rows.rowsAcknowledged(),
                rows.rowsLost(),
                machine.guest().lastWriter().node(),
                Duration.ofNanos(System.nanoTime() - begun).toSeconds());
        assertThat(rows.rowsLost()).as("%s", rows).isZero();
        try (SerialShell shell = machine.shell()) {
            assertThat(new TpmCounter(shell).read()).as("the TPM's counter").isEqualTo(counted);
        }
    }

    /** Switches all nodes on again, and says who was cut. */
    private String cutAndRecover(Cut cut, GuestState before) {
        String owner = before.lastWriter().node();
        String mirror = before.mirror().node();
        List<String> victims = cut == Cut.OWNER || cut == Cut.MIRROR ? List.of(cut.subject(before)) : NODES;
        boolean ownerIsLate = cut == Cut.OWNER || cut == Cut.ALL_AND_OWNER_LATE;

        machine.power().cut(victims.toArray(String[]::new));

        victims.stream().filter(node -> !(ownerIsLate && node.equals(owner))).forEach(machine.cluster()::start);
        if (ownerIsLate) {
            machine.confirmOff(owner);
            machine.await(
                    "it starts on its mirror",
                    guest -> guest.lastWriter().node().equals(mirror));
            machine.cluster().start(owner);
        } else if (cut == Cut.ALL) {
            machine.await(
                    "it starts again",
                    guest -> guest.lastWriter().epoch() > before.lastWriter().epoch());
        } else {
            machine.await("its mirror is given up", guest -> guest.mirror().isAfter(before.mirror()));
        }
        return cut + ", "
                + victims.stream()
                        .map(node -> (node.equals(owner) ? "owner " : node.equals(mirror) ? "mirror " : "") + node
                                + " on " + machine.power().typeOf(node))
                        .collect(Collectors.joining(", "));
    }

    /** Moves the machine, if need be, so that the second cut of each kind tests the other file system. */
    private void meetBothTypes(Cut cut) {
        firstTypes.putIfAbsent(cut, testedType(cut));
        if (counts.merge(cut, 1, Integer::sum) != 2) {
            return;
        }
        LoopFileSystem.Type first = firstTypes.get(cut);
        // The node that a machine leaves becomes its mirror.
        for (int moves = 0; moves < 2 && testedType(cut) == first; moves++) {
            machine.awaitProtected();
            String owner = machine.guest().lastWriter().node();
            String target = NODES.stream()
                    .filter(node ->
                            machine.power().typeOf(node) != machine.power().typeOf(owner))
                    .findFirst()
                    .orElseThrow();
            machine.cluster().holdfast(0, "guest", "switchover", machine.name(), "--to", target, "--wait");
        }
        machine.awaitProtected();
        assertThat(testedType(cut))
                .as("the file system of the second cut %s", cut)
                .isNotEqualTo(first);
    }

    private LoopFileSystem.Type testedType(Cut cut) {
        return machine.power().typeOf(cut.subject(machine.awaitMirror()));
    }
}
