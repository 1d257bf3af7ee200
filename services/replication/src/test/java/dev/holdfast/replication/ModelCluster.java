package dev.holdfast.replication;

import static dev.holdfast.replication.ModelNode.GUEST;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Damage;
import dev.holdfast.replication.transport.Route;
import dev.holdfast.replication.transport.TcpRoute;
import dev.holdfast.storage.mirror.VolumeWriter;
import dev.holdfast.storage.volume.LiveOrigin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Three {@link ModelNode}s under the real decision maker, with one VM. It carries out each order of the log at once and in the caller's
 * thread, so a seed always takes the same course. It plays what needs a guard or a QEMU: starts, stops, the choice of a mirror's node,
 * and the handover of a live migration.
 */
@NullMarked
final class ModelCluster implements ModelNode.Context, AutoCloseable {

    private static final int MOST_ORDERS = 40;

    final Cluster log = Cluster.ofThree();
    final DiskJudge judge = new DiskJudge(log::world);
    final Set<String> refusingNodes = new HashSet<>();

    private final Path folder;
    private final long reportedDiskBytes;
    private final Consumer<String> story;
    private final Map<String, ModelNode> nodes = new TreeMap<>();
    private final Map<String, Integer> runsByNode = new HashMap<>();
    private final Set<String> promotedSinceLastRun = new HashSet<>();
    private final Deque<GuestEvent.GuestOrder> orders = new ArrayDeque<>();
    private @Nullable ModelRun run;
    private @Nullable Snapshot migrationBase;
    private String nodeOfOwnDisk = "";

    /** @param reportedDiskBytes the size that the log is told, on which it depends where a crashed VM restarts */
    ModelCluster(Path folder, GuestSpec spec, long reportedDiskBytes, Consumer<String> story) throws IOException {
        this.folder = folder;
        this.reportedDiskBytes = reportedDiskBytes;
        this.story = story;
        log.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.NEWEST, "test"));
        for (String name : log.machines.keySet()) {
            open(name);
        }
        log.declare(spec);
    }

    private void open(String name) throws IOException {
        Owner owner = new Owner(name, log.machine(name).incarnation);
        nodes.put(name, new ModelNode(folder.resolve(name), owner, this));
        NodeReports.lacks(log, name, Map.of());
    }

    @Override
    public Optional<GuestState> guest(String name) {
        return Optional.ofNullable(log.guest(name));
    }

    @Override
    public Duration clock(String node) {
        return log.machine(node).clock(log.world());
    }

    @Override
    public Optional<Incarnation> incarnation(String node) {
        return Optional.of(log.machine(node)).filter(machine -> machine.up).map(machine -> machine.incarnation);
    }

    @Override
    public Route route(String node) {
        return new TcpRoute(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), node(node).port()));
    }

    ModelNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    List<ModelNode> nodes() {
        return List.copyOf(nodes.values());
    }

    boolean isUp(ModelNode node) {
        return log.machine(node.name()).up && !node.hasDied();
    }

    Optional<ModelRun> run() {
        return Optional.ofNullable(run);
    }

    int runsOn(ModelNode node) {
        return runsByNode.getOrDefault(node.name(), 0);
    }

    void kill(ModelNode node) throws IOException {
        story.accept("  " + node.name() + " is off");
        log.crash(node.name());
        node.close();
        if (run != null && run.node == node) {
            judge.bitmapIsLost(node);
            run.closeLink();
            run = null;
        } else if (run != null && run.mirror().equals(Optional.of(node))) {
            run.endMirror(Mirror.Stage.LOST);
        }
    }

    /** Whether the log accepts another host for that node, which is off. */
    boolean replace(ModelNode node) {
        String host = "host-" + log.state().decisions();
        boolean isAccepted = log.ask("test", new OperatorCommand.ReplaceNode(node.name(), host), null)
                .accepted();
        if (isAccepted) {
            log.machine(node.name()).incarnation =
                    new Incarnation(log.node(node.name()).replaced().boot(), 1);
        }
        return isAccepted;
    }

    Path folderOf(ModelNode node) {
        return folder.resolve(node.name());
    }

    void boot(ModelNode node) throws IOException {
        log.reboot(node.name());
        open(node.name());
    }

    /** QEMU tells what it has written only if it ends in order. */
    void endRun(ModelRun ending, boolean isOrderly) throws IOException {
        if (isOrderly) {
            for (String disk : ending.vm.files()) {
                ending.node.driver.machineStopped(GUEST, disk, ending.vm.bitmaps(disk));
            }
        } else {
            judge.bitmapIsLost(ending.node);
        }
        ending.closeLink();
        run = null;
        log.orders.stopped(ending.runner(), GUEST, isOrderly);
    }

    /** Lets the time pass, and does all that the log orders meanwhile. */
    void pass(int seconds) throws IOException, InterruptedException {
        for (int second = 0; second < seconds; second++) {
            log.beatsFor(Duration.ofSeconds(1));
            settle();
        }
        if (run != null
                && run.mirror().isEmpty()
                && log.db().spec().replication().isSynchronous()) {
            Optional<ModelNode> target =
                    othersThan(run.node).stream().skip(run.start.epoch() % 2).findFirst();
            mirrorOn(run, target.orElse(othersThan(run.node).getFirst()));
            settle();
        }
    }

    private List<ModelNode> othersThan(ModelNode node) {
        return nodes().stream().filter(other -> other != node && isUp(other)).toList();
    }

    void settle() throws IOException, InterruptedException {
        readLog();
        for (int round = 0; followMigration() || !orders.isEmpty(); round++) {
            DiskJudge.require(round < MOST_ORDERS, DiskJudge.Rule.IT_RECOVERS, "the orders do not end");
            GuestEvent.GuestOrder order = orders.poll();
            if (order != null && incarnation(order.node()).equals(Optional.of(order.incarnation()))) {
                carryOut(order, node(order.node()));
            }
            readLog();
        }
        for (ModelNode node : nodes()) {
            List<Long> open =
                    run().filter(each -> each.mirror().equals(Optional.of(node))).map(ModelRun::generation).stream()
                            .toList();
            if (isUp(node)) {
                node.mirrors.tidy(node.name(), log.db(), open);
            }
        }
    }

    /** Files what the nodes have to report, and takes note of what was decided. */
    private void readLog() throws IOException {
        for (ModelNode node : nodes()) {
            node.finishReceives();
            if (node.hasDied() && log.machine(node.name()).up) {
                kill(node);
            }
        }
        Set<ReplicaReport> reports = new LinkedHashSet<>();
        nodes().forEach(node -> reports.addAll(node.takeReports()));
        for (ReplicaReport report : reports) {
            if (report instanceof ReplicaReport.SnapshotTaken taken && taken.last()) {
                judge.taken(node(taken.node()), taken.snapshot());
            }
        }
        for (ReplicaReport report : reports) {
            if (report instanceof ReplicaReport.Replicated replica) {
                judge.received(node(replica.node()), replica.snapshot());
            }
        }
        // The log has to hear of a snapshot before it hears of its replicas.
        reports.stream().filter(ReplicaReport.SnapshotTaken.class::isInstance).forEach(log::report);
        reports.stream()
                .filter(report -> !(report instanceof ReplicaReport.SnapshotTaken))
                .forEach(log::report);
        for (Event event : log.events()) {
            story.accept("  log: " + event.summary());
            boolean losesData = event instanceof VolumeEvent.VolumeReinstated
                    || event instanceof GuestEvent.PromoteReplica order && !Duration.ZERO.equals(order.dataLoss());
            if (losesData) {
                judge.lossIsStated();
            }
            if (event instanceof GuestEvent.PromotionCompleted done) {
                judge.lossIsAtMost(done.dataLoss());
            }
        }
        log.mark();
        orders.addAll(log.orders.open());
        log.orders.forgetAll();
    }

    private void carryOut(GuestEvent.GuestOrder order, ModelNode node) throws IOException, InterruptedException {
        switch (order) {
            case GuestEvent.StartGuest start when start.incoming() != null -> handOver(start, node);
            case GuestEvent.StartGuest start -> start(start, node);
            case GuestEvent.StopGuest stop -> {
                if (run != null && run.start.epoch() == stop.epoch()) {
                    endRun(run, true);
                } else {
                    log.orders.stopped(new Runner(stop.node(), stop.incarnation(), stop.epoch()), GUEST, true);
                }
            }
            case GuestEvent.PromoteReplica promote -> {
                // All promotions since the last run together may leave one volume, which a person may have mended.
                runsByNode.merge(node.name(), promotedSinceLastRun.add(node.name()) ? 1 : 0, Integer::sum);
                ReplicaReport report = node.orders.promote(promote);
                if (report instanceof ReplicaReport.ReplicaPromoted done) {
                    judge.isPromoted(done.snapshot());
                    judge.bitmapIsKept(node);
                    nodeOfOwnDisk = nodeOfOwnDisk.equals(node.name()) ? "" : nodeOfOwnDisk;
                }
                node.report(report);
            }
            case GuestEvent.SetAside aside -> node.report(node.orders.setAside(aside));
            case GuestEvent.ReplicateFinal last ->
                node.lastIncrement.carryOut(last, null, log.db(), () -> false, () -> false);
            case GuestEvent.ReplicateNow now -> replicate(now.command());
            default -> throw new AssertionError("the model does not carry out " + order);
        }
    }

    private void start(GuestEvent.StartGuest start, ModelNode node) throws IOException {
        if (refusingNodes.contains(node.name())) {
            log.orders.startFailed(GUEST, true);
            return;
        }
        if (start.newVolume()) {
            node.driver.create(GUEST);
            ModelDisk.resize(node.liveDisk(), ModelDisk.FIRST_BYTES);
            judge.bitmapIsLost(node);
        }
        if (start.replacement() != null && !rollBack(start, node)) {
            return;
        }
        try {
            node.checkVolume(start.spec().machine(), !log.db().replicas().isEmpty() && start.replacement() == null);
        } catch (Damage damage) {
            String reason = GuestReport.StartFailed.DAMAGED_VOLUME + damage.getMessage();
            log.report(new GuestReport.StartFailed(
                    GUEST, start.epoch(), node.name(), start.incarnation(), clock(node.name()), true, false, reason));
            return;
        }
        judge.boots(node, nodeOfOwnDisk.equals(node.name()));
        node.driver.machineStarts(GUEST);
        ModelRun started = begin(start, node);
        node.driver.machineStarted(GUEST, started.vm);
        confirm(started);
        started.endMirror(Mirror.Stage.OFF);
    }

    private boolean rollBack(GuestEvent.StartGuest start, ModelNode node) throws IOException {
        try {
            node.rollBack(start);
        } catch (IOException failed) {
            story.accept("  not rolled back: " + failed.getMessage());
            log.orders.startFailed(GUEST, true);
            log.ask(new OperatorCommand.RollBack(GUEST, null));
            judge.rollbackWasCut(node, start);
            return false;
        }
        judge.isRolledBack(start.replacement().snapshot());
        judge.bitmapIsKept(node);
        runsByNode.merge(node.name(), 1, Integer::sum);
        return true;
    }

    private ModelRun begin(GuestEvent.StartGuest start, ModelNode node) throws IOException {
        node.sender.begins(start);
        nodeOfOwnDisk = node.name();
        runsByNode.merge(node.name(), promotedSinceLastRun.contains(node.name()) ? 0 : 1, Integer::sum);
        promotedSinceLastRun.clear();
        run = new ModelRun(start, node);
        if (start.spec().machine().disks().size() > 1 && Files.exists(node.secondDisk())) {
            run.vm.attach(ModelDisk.SECOND);
        }
        return run;
    }

    private void confirm(ModelRun started) {
        log.orders.started(started.start);
        log.orders.answers(GUEST, true);
        started.node.branches.tellAll(GUEST);
        started.node.report(new ReplicaReport.DiskSizes(
                GUEST,
                started.node.name(),
                started.start.incarnation(),
                started.start.epoch(),
                Map.of(ModelDisk.NAME, reportedDiskBytes)));
    }

    /** Takes a snapshot of the running VM and sends it to each node that is up. Returns it by the nodes at which it has arrived. */
    Map<String, Snapshot> replicate() throws IOException {
        return replicate(null);
    }

    private Map<String, Snapshot> replicate(@Nullable String command) throws IOException {
        ModelRun source = run;
        Map<String, Snapshot> arrived = new TreeMap<>();
        Optional<Snapshot> taken =
                source == null ? Optional.empty() : source.snapshot(clock(source.node.name()), command);
        if (source != null && taken.isPresent()) {
            judge.taken(source.node, taken.get());
            judge.bitmapIsKept(source.node);
            for (ModelNode target : othersThan(source.node)) {
                SnapshotSender.Sent sent = source.node
                        .sender
                        .from(GUEST, source.start.epoch())
                        .send(GUEST, taken.get(), target.name(), _ -> {});
                if (sent instanceof SnapshotSender.Sent.Arrived) {
                    arrived.put(target.name(), taken.get());
                } else {
                    story.accept("  not sent to " + target.name() + ": " + sent);
                }
            }
        }
        readLog();
        return arrived;
    }

    /** Returns the snapshot on which the mirror builds, if it is in sync. */
    private Optional<Snapshot> mirrorOn(ModelRun source, ModelNode target) throws IOException {
        if (!source.mirror().equals(Optional.of(target))) {
            if (source.mirror().isPresent()) {
                source.endMirror(Mirror.Stage.LOST);
            }
            source.beginMirror(target);
        }
        Optional<Snapshot> base = Optional.ofNullable(replicate().get(target.name()));
        if (source.mirror().isPresent() && log.db().completeMirror().isEmpty()) {
            if (base.isPresent()) {
                source.mirrorIsInSync(base.get());
            } else {
                source.endMirror(Mirror.Stage.LOST);
            }
        }
        readLog();
        return base.filter(_ -> source.mirror().isPresent());
    }

    /** Prepares the target of a live migration that the log has begun; false if there is none. */
    private boolean followMigration() throws IOException {
        ModelRun source = run;
        Migration open = log.db()
                .openMigration()
                .filter(each -> each.stage() == Migration.Stage.PREPARING)
                .orElse(null);
        if (source == null || open == null || !open.source().equals(source.runner()) || !orders.isEmpty()) {
            return false;
        }
        ModelNode target = node(open.target().node());
        String failure = null;
        try {
            if (!isUp(target)) {
                throw new IOException("its target is off");
            }
            Snapshot base = mirrorOn(source, target).orElseThrow(() -> new IOException("no snapshot gets there"));
            target.mirrors.noteMigration(open.target().epoch());
            target.driver.promote(
                    GUEST, new LiveOrigin(open.target().epoch(), open.target().incarnation(), base.id()));
            try (VolumeWriter twin = new VolumeWriter(target.layout.live())) {
                target.mirrors.reader(source.generation(), base).replay(twin);
            }
            migrationBase = base;
        } catch (IOException failed) {
            failure = failed.getMessage();
        }
        MigrationReport.Outcome outcome =
                failure == null ? MigrationReport.Outcome.PREPARED : MigrationReport.Outcome.FAILED;
        source.node.report(new MigrationReport(
                GUEST,
                source.node.name(),
                source.start.incarnation(),
                open.target().epoch(),
                outcome,
                failure));
        return true;
    }

    private void handOver(GuestEvent.StartGuest start, ModelNode target) throws IOException {
        ModelRun source = Objects.requireNonNull(run);
        Snapshot base = Objects.requireNonNull(migrationBase);
        if (refusingNodes.contains(target.name())) {
            log.orders.startFailed(GUEST, true);
            source.node.report(new MigrationReport(
                    GUEST,
                    source.node.name(),
                    source.start.incarnation(),
                    start.epoch(),
                    MigrationReport.Outcome.FAILED,
                    "refused"));
            return;
        }
        judge.isPromoted(base);
        judge.boots(target, false);
        judge.bitmapIsKept(target);
        source.closeLink();
        source.node.mirrors.noteMigration(start.epoch());
        for (String disk : source.vm.files()) {
            source.node.mirrors.noteWritten(base, Map.of(disk, new BitSet()));
        }
        target.driver.machineStarts(GUEST);
        ModelRun arrived = begin(start, target);
        for (String disk : arrived.vm.files()) {
            target.driver.machineArrived(GUEST, disk, arrived.vm.mark(disk), base.id(), new BitSet());
        }
        arrived.beginMirror(source.node);
        readLog();
        log.orders.stopped(source.runner(), GUEST, true);
        confirm(arrived);
        mirrorOn(arrived, source.node);
        if (!start.spec().replication().isSynchronous()) {
            arrived.endMirror(Mirror.Stage.OFF);
        }
    }

    @Override
    public void close() throws IOException {
        if (run != null) {
            run.closeLink();
        }
        for (ModelNode node : nodes()) {
            node.close();
        }
    }
}
