package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.host.file.Damage;
import dev.holdfast.host.file.FolderCheck;
import dev.holdfast.host.file.FolderInUse;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.host.process.Deadline;
import dev.holdfast.qemu.command.MachineFiles;
import dev.holdfast.qemu.command.RunningDrives;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.recovery.machine.DiskFault;
import dev.holdfast.recovery.machine.FirmwareSync;
import dev.holdfast.recovery.machine.StartedProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the live volume under one run of a guest. It reports damage, or that the damage is over, when two looks in a row
 * agree and the log says otherwise. Nothing waits for its thread, which may hang with the disk.
 */
final class RunWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(2);
    private static final Duration REPEATED_AFTER = Duration.ofSeconds(30);
    private static final Duration NOTED_WITHIN = Duration.ofSeconds(5);

    /** As strerror(3) has it, also in QEMU's messages. */
    private static final String EIO = "Input/output error";

    private final StartGuest start;
    private final NodeFacts node;
    private final StartedProgram program;
    private final ReturnPace pace;
    private final Supplier<Duration> clock;
    private final Consumer<String> reports;
    private final Path live;
    private final FolderInUse folder;
    private final List<String> firmware;
    private final Thread thread;
    private Optional<CardWatch> cards = Optional.empty();
    private Finding before;
    private Duration reportedAt;

    /**
     * @param damage null for none
     * @param failsWrites whether the guest cannot shut down in order
     */
    private record Finding(String damage, boolean failsWrites) {
        static final Finding SOUND = new Finding(null, false);

        boolean isSound() {
            return damage == null;
        }
    }

    /** @param reports takes what is wrong, or null if nothing is any more */
    RunWatch(
            StartGuest start,
            NodeFacts node,
            StartedProgram program,
            ReturnPace pace,
            Supplier<Duration> clock,
            Consumer<String> reports) {
        this.start = start;
        this.node = node;
        this.program = program;
        this.pace = pace;
        this.clock = clock;
        this.reports = reports;
        this.live = node.volumes().live(start.spec().storageName());
        this.folder = new FolderInUse(live, new FolderNote(node.run(), start.guest(), start.epoch()));
        this.firmware = MachineFiles.of(start.spec().machine()).firmware();
        this.thread = Thread.ofPlatform()
                .name("volume-watch-" + start.guest())
                .daemon()
                .unstarted(this::run);
    }

    /** Also watches the network cards of a machine, for as long as the volume. */
    void begin(Consumer<CardWatch.Finding> cardReports) {
        cards = Optional.of(CardWatch.begin(start, node, cardReports));
        thread.start();
    }

    private void run() {
        try (FirmwareSync _ = FirmwareSync.begin(
                start.guest(), firmware.stream().map(live::resolve).toList())) {
            while (true) {
                look();
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    void look() {
        Optional<GuestState> known = node.known().apply(start.guest());
        Finding found;
        try {
            found = find(known.flatMap(GuestState::completeMirror).isPresent());
            found = found.isSound() ? known.flatMap(this::unreadableInSnapshot).orElse(found) : found;
        } catch (Damage damage) {
            found = new Finding(damage.getMessage(), true);
        } catch (IOException | RuntimeException unknown) {
            LOG.debug("Cannot look at the volume of {}: {}", start.guest(), unknown.toString());
            before = null;
            return;
        }
        if (before != null && before.isSound() == found.isSound()) {
            program.writesFail(found.failsWrites());
            report(found, known);
        }
        before = found;
    }

    private void report(Finding found, Optional<GuestState> known) {
        Duration now = clock.get();
        boolean isLogged = known.filter(guest -> guest.isDamagedOn(node.node())).isPresent();
        if (found.isSound()) {
            reportedAt = null;
            // A guest that is being stopped has a better place to go.
            boolean stays = isLogged && known.get().phase() instanceof GuestPhase.Running;
            if (stays && new FolderCheck(live).hasSpareRoom() && pace.tryReport(now)) {
                reports.accept(null);
            }
        } else if (!isLogged && (reportedAt == null || now.minus(reportedAt).compareTo(REPEATED_AFTER) >= 0)) {
            LOG.warn("The volume of guest {} is damaged: {}", start.guest(), found.damage());
            reportedAt = now;
            reports.accept(found.damage());
        }
    }

    private Finding find(boolean isMirrored) throws IOException {
        MachineSpec machine = start.spec().machine();
        Map<String, String> devices = machine == null
                ? Map.of()
                : new RunningDrives(machine, MachineSockets.of(node.run(), start.guest())).disks();
        folder.requirePresent(devices.keySet(), firmware);
        if (machine != null) {
            new RunningDrives(machine, MachineSockets.of(node.run(), start.guest())).requireSameFiles(live);
        }
        FolderCheck check = new FolderCheck(live);
        check.requireWritable();
        for (String disk : devices.keySet()) {
            check.requireWritable(disk);
        }
        if (machine == null) {
            check.requireRoom(start.spec().runAs() == null);
        }
        return findAmong(program.faults(), devices, isMirrored);
    }

    /** Without snapshots no new mirror can sync. So the machine goes to the one that it has, while that is complete. */
    private Optional<Finding> unreadableInSnapshot(GuestState guest) {
        Replication copying = guest.replication();
        boolean isUnreadable = guest.completeMirror().isPresent()
                && guest.lastWriter().epoch() == start.epoch()
                && copying.dropped() > 0
                && isOfADisk(String.valueOf(copying.problem()));
        return isUnreadable
                ? Optional.of(new Finding("a snapshot of " + live + " fails: " + EIO, false))
                : Optional.empty();
    }

    /** Not of the store, which heals by itself, and not of a disc. */
    private boolean isOfADisk(String problem) {
        return problem.equals("QEMU could not copy the disks: " + EIO)
                || MachineFiles.of(start.spec().machine()).disks().stream()
                        .anyMatch(disk -> problem.equals("'" + disk + "': " + EIO));
    }

    /** A drive that is no disk holds a disc, which is not the volume's. A mirror loses nothing, so it is worth a read error. */
    private Finding findAmong(List<DiskFault> faults, Map<String, String> devices, boolean isMirrored) {
        Finding found = Finding.SOUND;
        for (DiskFault fault : faults) {
            Optional<Path> disk = devices.keySet().stream()
                    .filter(file -> devices.get(file).equals(fault.device()))
                    .map(live::resolve)
                    .findFirst();
            if (fault.kind() == DiskFault.Kind.FULL) {
                found = new Finding("the file system of " + live + " is full", true);
            } else if (disk.isPresent() && fault.kind() == DiskFault.Kind.WRITE) {
                found = new Finding(disk.get() + " cannot be written: " + fault.reason(), true);
            } else if (disk.isPresent() && isMirrored && found.isSound()) {
                found = new Finding(disk.get() + " cannot be read: " + fault.reason(), false);
            }
        }
        if (!found.isSound()) {
            pace.hold(clock.get());
        }
        return found;
    }

    /** The run has failed, perhaps because it lost its folder since the last look. The check notes that. */
    void failed() {
        try {
            folder.requirePresent(List.of(), List.of());
        } catch (IOException lost) {
            LOG.info("The run of {} has ended without its folder: {}", start.guest(), lost.getMessage());
        }
    }

    /** The run has ended in order. A program that has left its own folder empty may start with it again. */
    void endedInOrder() {
        if (start.spec().machine() != null) {
            return;
        }
        try {
            new Deadline("volume-note-" + start.guest()).call(this::acceptIfEmpty, NOTED_WITHIN);
        } catch (ExecutionException | TimeoutException failed) {
            LOG.info("Cannot tell whether {} has left its folder empty: {}", start.guest(), failed.toString());
        } catch (InterruptedException serviceEnds) {
            Thread.currentThread().interrupt();
        }
    }

    private Void acceptIfEmpty() throws IOException {
        folder.requirePresent(List.of(), List.of());
        node.volumes().acceptIfEmpty(start.spec().storageName(), start.epoch());
        return null;
    }

    /** A person may have to unplug a machine that does not end. */
    void leaveCardsAlone() {
        cards.ifPresent(CardWatch::close);
    }

    @Override
    public void close() {
        leaveCardsAlone();
        thread.interrupt();
    }
}
