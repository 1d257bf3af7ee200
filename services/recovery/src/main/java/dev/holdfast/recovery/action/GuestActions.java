package dev.holdfast.recovery.action;

import dev.holdfast.core.event.GuestEvent.PerformAction;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.qemu.command.Disks;
import dev.holdfast.qemu.command.DriveChanges;
import dev.holdfast.qemu.command.RunningDrives;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Carries out the actions on this node's guests, each at most once. */
public final class GuestActions {

    /** QEMU answers only when no copy of the disks is being made: both use one socket. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(20);

    private static final int LOG_BYTES = 256 << 10;

    private final NodeFacts node;
    private final ViewerPort viewers;
    private final Path done;
    private final UsageHistory usage;
    private final Map<String, StartGuest> starts = new ConcurrentHashMap<>();
    private final Map<String, Duplex> serialLines = new ConcurrentHashMap<>();

    public GuestActions(NodeFacts node, ViewerPort viewers) {
        this.node = node;
        this.viewers = viewers;
        this.usage = new UsageHistory(node.machineId());
        this.done = node.run().resolve("last-action");
    }

    public void hear(StartGuest start) {
        starts.put(start.guest(), start);
    }

    /** Notes what the running machines have used. The guard is not asked on a node that has none. */
    public void sampleUsage(GuardClient guard) {
        Instant now = Instant.now();
        usage.forgetOld(now);
        if (starts.values().stream().anyMatch(start -> start.spec().machine() != null)
                && guard.list() instanceof Answer.Given<List<GuestView>> running) {
            for (GuestView view : running.value()) {
                StartGuest start = starts.get(view.guest());
                if (start != null
                        && start.epoch() == view.epoch()
                        && start.spec().machine() != null) {
                    usage.sample(start, view.main().pid(), now);
                }
            }
        }
    }

    /** Whether the order at that offset is new. A process that takes the place of another reads all orders again. */
    public boolean claim(long offset) throws IOException {
        String prefix = node.incarnation() + " ";
        String last = Files.exists(done) ? Files.readString(done) : "";
        if (last.startsWith(prefix) && Long.parseLong(last.substring(prefix.length())) >= offset) {
            return false;
        }
        AtomicFile.replace(done, prefix + offset);
        return true;
    }

    /** Returns the answer to the person. */
    public String perform(PerformAction order) throws IOException {
        MachineSockets sockets = MachineSockets.of(node.run(), order.guest());
        return switch (order.action()) {
            case SCREEN -> viewers.expect(order.viewer(), viewer -> viewer.join(Duplex.ofUnixSocket(sockets.screen())));
            case SERIAL -> viewers.expect(order.viewer(), viewer -> serialLine(order.guest(), sockets, viewer));
            case LOG -> viewers.expect(order.viewer(), viewer -> log(order.guest(), viewer));
            case USAGE ->
                viewers.expect(
                        order.viewer(),
                        viewer -> viewer.out().write(usage.lines(order.guest()).getBytes(StandardCharsets.UTF_8)));
            case CHECK_ROLLBACK ->
                node.volumes()
                        .checkRollback(
                                node.known()
                                        .apply(order.guest())
                                        .orElseThrow(() -> new IOException("ask again in a moment"))
                                        .spec(),
                                order.snapshot());
            case RESET, POWER_BUTTON, DRIVES, DELETE_DISK -> operate(order, sockets);
        };
    }

    private String operate(PerformAction order, MachineSockets sockets) throws IOException {
        try (MonitorDialog qemu = new MonitorDialog(sockets.copies(), ANSWERS_WITHIN)) {
            // A later run has the same socket.
            StartGuest start = starts.get(order.guest());
            if (start == null || start.epoch() != order.epoch() || start.spec().machine() == null) {
                throw new IOException("it was restarted meanwhile");
            }
            if (order.action() == GuestAction.DELETE_DISK) {
                return new DriveChanges(
                                qemu,
                                new RunningDrives(start.spec().machine(), sockets),
                                node.volumes().live(start.spec().storageName()))
                        .delete(order.disks().getFirst().file());
            }
            if (order.action() == GuestAction.DRIVES) {
                new Disks(node.volumes().live(start.spec().storageName()))
                        .requireRaw(
                                start.spec().machine().with(MachineSpec::disks, order.disks()),
                                file -> node.volumes().isInSnapshot(start.spec().storageName(), file));
                node.volumes().expectDisks(start.spec().storageName(), order.disks());
                return new DriveChanges(
                                qemu,
                                new RunningDrives(start.spec().machine(), sockets),
                                node.volumes().live(start.spec().storageName()))
                        .apply(order.disks());
            }
            boolean isReset = order.action() == GuestAction.RESET;
            qemu.ask(isReset ? "system_reset" : "system_powerdown", "{}");
            return isReset ? order.guest() + " is reset" : "the power button of " + order.guest() + " is pressed";
        }
    }

    /** QEMU serves one viewer, and would leave a second one waiting without a word. */
    private void serialLine(String guest, MachineSockets sockets, Duplex viewer) throws IOException {
        if (serialLines.putIfAbsent(guest, viewer) != null) {
            viewer.out().write("Another viewer has this serial line open.\r\n".getBytes(StandardCharsets.UTF_8));
            return;
        }
        try {
            viewer.join(Duplex.ofUnixSocket(sockets.serial()));
        } finally {
            serialLines.remove(guest);
        }
    }

    private void log(String guest, Duplex viewer) throws IOException {
        try (FileChannel log = FileChannel.open(node.logOf(guest), LinkOption.NOFOLLOW_LINKS)) {
            viewer.out()
                    .write(Channels.newInputStream(log.position(Math.max(0, log.size() - LOG_BYTES)))
                            .readNBytes(LOG_BYTES));
        }
    }
}
