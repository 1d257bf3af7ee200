package dev.holdfast.replication;

import static dev.holdfast.replication.DiskJudge.require;
import static dev.holdfast.replication.ModelNode.GUEST;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.membership.Departure;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.replication.DiskJudge.Rule;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.Scrub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Takes the steps of one seed on a {@link ModelCluster}, and lets the judge look after each. A step that is not possible does nothing. */
@NullMarked
final class StorageStory {

    /** What can happen, and how often it is drawn. */
    enum Kind {
        WRITE(6),
        SNAPSHOT(3),
        SCRUB(5),
        WAIT(2),
        STOP(2),
        START(2),
        MOVE_LIVE(2),
        MOVE_COLD(1),
        EDIT(2),
        GROW(1),
        /** Or takes it out, if it is there. */
        ADD_SECOND_DISK(1),
        /** Names a snapshot, if there is none to go back to. */
        ROLL_BACK(2),
        VM_CRASHES(1),
        VM_CRASHES_UNTIL_ERROR(1),
        NODE_DIES(2),
        NODE_DIES_IN_A_STEP(1),
        NODES_RETURN(2),
        NODE_REFUSES_STARTS(1),
        LIVE_DISK_ROTS(4),
        STORE_ROTS(3),
        STANDBY_ROTS(1),
        INDEX_ROTS(1),
        /** Until the run ends, or the faults do. */
        SECTOR_IS_UNREADABLE(1),
        /** The disk loses its end while the VM is off. */
        DISK_IS_SHORTENED(1),
        /** Somebody deletes the disk while the VM is off. */
        DISK_IS_DELETED(1),
        /** Until the nodes return. */
        NODE_IS_FULL(1),
        /** As planned work: a drain, and then a host with an empty disk. */
        HOST_IS_REPLACED(1),
        /** Its files go on rotting, until the nodes return. */
        DEVICE_FAILS(2);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    /** @param node 0 for the node that has the newest volume, and 1 or 2 for the nodes after it */
    record Step(Kind kind, int node, int block) {}

    /** A VM and what happens to it. */
    record Plan(boolean isMirrored, boolean isLarge, List<Step> steps) {

        private static final int STEPS = 24;

        static Plan of(long seed) {
            Random random = new Random(new Random(seed).nextLong());
            List<Kind> kinds = Stream.of(Kind.values())
                    .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
                    .toList();
            return new Plan(
                    random.nextInt(3) > 0,
                    random.nextBoolean(),
                    Stream.generate(() -> new Step(
                                    kinds.get(random.nextInt(kinds.size())),
                                    random.nextInt(4) % 3,
                                    random.nextInt(ModelDisk.BLOCKS)))
                            .limit(STEPS)
                            .toList());
        }

        Plan without(int index) {
            List<Step> fewer = new ArrayList<>(steps);
            fewer.remove(index);
            return new Plan(isMirrored, isLarge, fewer);
        }
    }

    private static final int UNTIL_FENCED_SECONDS = 15;
    private static final String SNAPSHOT_NAME = "mine";
    private static final int MOST_ROUNDS = 12;

    private final ModelCluster cluster;
    private final DiskJudge judge;
    private final List<String> lines;
    private final Set<String> failingDevices = new TreeSet<>();
    private final Random decay = new Random(0);

    private StorageStory(ModelCluster cluster, List<String> lines) {
        this.cluster = cluster;
        this.judge = cluster.judge;
        this.lines = lines;
    }

    /**
     * @param lines gets each step, and what was decided after it
     * @throws DiskJudge.Violation at the first rule that is broken
     */
    static void play(Plan plan, Path folder, List<String> lines) throws IOException, InterruptedException {
        try (ModelCluster cluster =
                new ModelCluster(folder, spec(plan), plan.isLarge() ? 8L << 30 : ModelDisk.BYTES, lines::add)) {
            StorageStory story = new StorageStory(cluster, lines);
            cluster.pass(1);
            for (int block = 1; block < ModelDisk.BLOCKS - 1; block++) {
                cluster.run().orElseThrow().write(block, cluster.judge.write(block));
            }
            cluster.replicate();
            lines.clear();
            lines.add("A %s VM runs on a, with its mirror on %s."
                    .formatted(
                            plan.isLarge() ? "large" : "small",
                            cluster.run()
                                    .flatMap(ModelRun::mirror)
                                    .map(ModelNode::name)
                                    .orElse("no node")));
            for (Step step : plan.steps()) {
                story.take(step);
            }
            story.endTheFaults();
        }
    }

    private static GuestSpec spec(Plan plan) {
        ReplicationPolicy.Mode mode =
                plan.isMirrored() ? ReplicationPolicy.Mode.SYNCHRONOUS : ReplicationPolicy.Mode.SNAPSHOTS;
        return Guests.db().toBuilder()
                .set(GuestSpec::command, List.of())
                .set(
                        GuestSpec::restart,
                        RestartPolicy.DEFAULT
                                .with(RestartPolicy::maxRestarts, 1)
                                .with(RestartPolicy::maxRelocations, 0))
                .set(GuestSpec::replication, ReplicationPolicy.DEFAULT.with(ReplicationPolicy::mode, mode))
                .set(
                        GuestSpec::machine,
                        MachineSpec.builder()
                                .set(MachineSpec::memoryBytes, 1L << 30)
                                .set(
                                        MachineSpec::disks,
                                        List.of(MachineDisk.builder()
                                                .set(MachineDisk::file, ModelDisk.NAME)
                                                .build()))
                                .build())
                .build();
    }

    private GuestState guest() {
        return cluster.log.db();
    }

    private ModelNode owner() {
        return cluster.node(guest().lastWriter().node());
    }

    private void take(Step step) throws IOException, InterruptedException {
        ModelNode node = cluster.nodes().get((cluster.nodes().indexOf(owner()) + step.node()) % 3);
        lines.add("%s (node %s, block %d)".formatted(step.kind(), node.name(), step.block()));
        act(step.kind(), node, step.block());
        letDevicesDecay();
        cluster.pass(1);
        check();
    }

    private void act(Kind kind, ModelNode node, int block) throws IOException, InterruptedException {
        Optional<ModelRun> run = cluster.run();
        switch (kind) {
            case WRITE -> {
                if (run.isPresent() && ModelDisk.has(run.get().node.liveDisk(), block)) {
                    run.get().write(block, judge.write(block));
                }
            }
            case SNAPSHOT -> cluster.replicate();
            case SCRUB -> scrub(node);
            case WAIT -> cluster.pass(UNTIL_FENCED_SECONDS);
            case STOP -> cluster.log.ask(new OperatorCommand.RequestStop(GUEST));
            case START -> askForAStart();
            case MOVE_LIVE -> cluster.log.ask(new OperatorCommand.Switchover(GUEST, node.name(), false, 0));
            case MOVE_COLD -> cluster.log.ask(new OperatorCommand.Switchover(GUEST, node.name(), true, 0));
            case EDIT -> edit(block);
            case GROW -> grow();
            case ADD_SECOND_DISK -> addOrRemoveDisk();
            case ROLL_BACK ->
                cluster.log.ask(
                        guest().snapshot(SNAPSHOT_NAME).isPresent()
                                ? new OperatorCommand.RollBack(GUEST, SNAPSHOT_NAME)
                                : new OperatorCommand.TakeSnapshot(GUEST, SNAPSHOT_NAME, false));
            case VM_CRASHES -> crash();
            case VM_CRASHES_UNTIL_ERROR -> crashUntilError();
            case NODE_DIES -> kill(node);
            case NODE_DIES_IN_A_STEP -> doom(node, block * 2);
            case NODES_RETURN -> bringAllBack();
            case NODE_REFUSES_STARTS -> cluster.refusingNodes.add(node.name());
            case LIVE_DISK_ROTS -> rot(owner().liveDisk(), block);
            case STORE_ROTS -> rot(node.storeFile(), block);
            case STANDBY_ROTS -> rot(node.standbyDisk(), block);
            case INDEX_ROTS -> rotIndexes(node);
            case SECTOR_IS_UNREADABLE -> run.ifPresent(present -> present.vm.unreadable.set(block));
            case DISK_IS_SHORTENED -> shortenDisk();
            case DISK_IS_DELETED -> deleteDisk();
            case NODE_IS_FULL -> node.setFull(true);
            case HOST_IS_REPLACED -> replace(node);
            case DEVICE_FAILS -> failingDevices.add(node.name());
        }
    }

    private void askForAStart() {
        boolean isInError = guest().phase() instanceof GuestPhase.Errored;
        cluster.log.ask(isInError ? new OperatorCommand.ClearGuest(GUEST) : new OperatorCommand.RequestStart(GUEST));
    }

    /** A person mends the disk of a VM that is stopped or in error. */
    private void edit(int block) throws IOException {
        if (canBeTouched() && ModelDisk.has(owner().liveDisk(), block)) {
            ModelDisk.write(owner().liveDisk(), block, judge.edit(owner(), block));
        }
    }

    private boolean canBeTouched() {
        return guest().isAtRest()
                && cluster.isUp(owner())
                && guest().hasNewestVolumeOn(owner().name())
                && guest().move() == null
                && Files.exists(owner().liveDisk());
    }

    /** QEMU cannot change the disks of a VM that has a mirror. */
    private Optional<ModelRun> runWithoutMirror() throws IOException, InterruptedException {
        Optional<ModelRun> mirrored = cluster.run().filter(run -> run.mirror().isPresent());
        if (mirrored.isPresent()) {
            mirrored.get().endMirror(Mirror.Stage.LOST);
            cluster.settle();
        }
        return cluster.run();
    }

    private void grow() throws IOException, InterruptedException {
        Optional<ModelRun> run = runWithoutMirror();
        if (run.isPresent()) {
            ModelDisk.resize(run.get().node.liveDisk(), ModelDisk.BYTES);
        }
    }

    /** A disk that is taken out stays in the VM until its next start. */
    private void addOrRemoveDisk() throws IOException, InterruptedException {
        MachineSpec machine = guest().spec().machine();
        List<MachineDisk> disks = new ArrayList<>(machine.disks().subList(0, 1));
        if (machine.disks().size() == 1) {
            ModelRun run = runWithoutMirror().orElse(null);
            if (run == null) {
                return;
            }
            run.vm.attach(ModelDisk.SECOND);
            run.vm.write(ModelDisk.SECOND, 0, judge.writeSecondDisk());
            disks.add(MachineDisk.builder()
                    .set(MachineDisk::file, ModelDisk.SECOND)
                    .build());
        }
        cluster.log.declare(guest().specInForce().with(GuestSpec::machine, machine.with(MachineSpec::disks, disks)));
    }

    private void shortenDisk() throws IOException {
        if (canBeTouched()) {
            ModelDisk.tags(owner().liveDisk()).forEach(judge::forgetEdit);
            ModelDisk.resize(owner().liveDisk(), ModelDisk.BYTES / 2);
        }
    }

    /** The first time on a node it spares the second copies, and then excuses nothing. */
    private void rotIndexes(ModelNode node) throws IOException {
        if (Files.exists(node.storeFile())) {
            ModelDisk.rotIndexes(node.storeFile(), judge.indexesRot(node), judge.rot());
        }
    }

    private void deleteDisk() throws IOException {
        if (canBeTouched()) {
            ModelDisk.tags(owner().liveDisk()).forEach(judge::forgetEdit);
            Files.delete(owner().liveDisk());
        }
    }

    private void replace(ModelNode node) throws IOException, InterruptedException {
        if (!mayLoseANode()) {
            return;
        }
        cluster.log.ask(new OperatorCommand.ShutdownNode(node.name(), ShutdownPolicy.MIGRATE, false));
        cluster.pass(UNTIL_FENCED_SECONDS);
        boolean isDrained = Departure.holding(cluster.log.state(), node.name()).isEmpty();
        boolean hasNewest = guest().hasNewestVolumeOn(node.name());
        cluster.kill(node);
        cluster.pass(UNTIL_FENCED_SECONDS);
        if (isDrained && cluster.replace(node)) {
            judge.hostIsReplaced(node, hasNewest && guest().isAtRest(), cluster.nodes());
            FileTree.delete(cluster.folderOf(node));
        }
        cluster.boot(node);
    }

    private void crash() throws IOException {
        if (cluster.run().isPresent()) {
            cluster.endRun(cluster.run().get(), false);
        }
    }

    private void crashUntilError() throws IOException, InterruptedException {
        for (int round = 0; round < MOST_ROUNDS && cluster.run().isPresent(); round++) {
            crash();
            cluster.pass(5);
        }
    }

    /** Two nodes that are off would have no quorum. */
    private boolean mayLoseANode() {
        return cluster.nodes().stream().allMatch(node -> cluster.isUp(node) && !node.isDoomed());
    }

    private void kill(ModelNode node) throws IOException, InterruptedException {
        if (mayLoseANode()) {
            cluster.kill(node);
            cluster.pass(UNTIL_FENCED_SECONDS);
        }
    }

    private void doom(ModelNode node, int steps) {
        if (mayLoseANode()) {
            node.dieAfter(steps);
        }
    }

    private void bringAllBack() throws IOException {
        cluster.refusingNodes.clear();
        failingDevices.clear();
        cluster.run().ifPresent(run -> run.vm.unreadable.clear());
        for (ModelNode node : cluster.nodes()) {
            if (cluster.isUp(node)) {
                node.dieAfter(ModelNode.NEVER);
                node.setFull(false);
            } else {
                cluster.boot(node);
            }
        }
    }

    private void letDevicesDecay() throws IOException {
        for (String name : failingDevices) {
            ModelNode node = cluster.node(name);
            Path file = decay.nextInt(3) == 0 ? node.storeFile() : node.liveDisk();
            rot(Files.exists(file) ? file : node.standbyDisk(), decay.nextInt(ModelDisk.BLOCKS));
        }
    }

    private void rot(Path file, int block) throws IOException {
        List<Long> tags = ModelDisk.tags(file);
        if (ModelDisk.has(file, block) && tags.get(block) >= 0) {
            judge.forgetEdit(tags.get(block));
            ModelDisk.rot(file, block, judge.rot());
        }
    }

    /** The pass over a running VM's disk needs a snapshot to end, and a second one if the run had none before. */
    private void scrub(ModelNode node) throws IOException, InterruptedException {
        if (!cluster.isUp(node) || Files.notExists(node.layout.images())) {
            return;
        }
        // A node that is full says so with each snapshot that it drops.
        boolean canTellRot = judge.canTellRot(node)
                && !node.isFull()
                && !node.hasGrownSinceSnapshot()
                && cluster.run().filter(run -> !run.vm.unreadable.isEmpty()).isEmpty();
        Files.write(node.layout.scrubRequest(), new byte[0]);
        judge.storeIsScrubbed(node, runScrub(node).result(node.name(), false).damage() != null);
        reportScrub(node, false);
        for (int snapshot = 1; snapshot <= 2 && runsOn(node); snapshot++) {
            cluster.replicate();
            judge.checkCopies(node);
            boolean isDamaged =
                    runsOn(node) && runScrub(node).result(node.name(), true).damage() != null;
            if (snapshot == 2 && runsOn(node) && canTellRot) {
                judge.liveDiskIsScrubbed(node, isDamaged);
            }
        }
        letDevicesDecay();
        reportScrub(node, true);
    }

    private boolean runsOn(ModelNode node) {
        return cluster.run().filter(run -> run.node == node).isPresent();
    }

    private Scrub runScrub(ModelNode node) throws IOException {
        Scrub scrub = node.driver.scrub(GUEST).orElseThrow();
        InstantSource clock = InstantSource.fixed(Instant.EPOCH.plus(cluster.log.world()));
        scrub.run(Scrubber.orderFor(guest(), node.name(), clock, Pace.NONE, _ -> false, false));
        return scrub;
    }

    private void reportScrub(ModelNode node, boolean ofLiveDisk) throws IOException, InterruptedException {
        CopyCheck check = node.driver.scrub(GUEST).orElseThrow().result(node.name(), ofLiveDisk);
        if (ofLiveDisk && check.damage() != null) {
            judge.liveDiskIsReportedDamaged(node);
        }
        node.report(new ReplicaReport.Scrubbed(GUEST, node.owner.incarnation(), check));
        cluster.settle();
    }

    private void check() throws IOException {
        for (ModelNode node : cluster.nodes()) {
            judge.checkCopies(node);
            long branches = DiskJudge.folders(node.layout.aside())
                    .filter(branch -> !branch.toString().contains("-newer"))
                    .count();
            require(
                    branches <= cluster.runsOn(node),
                    Rule.ROOM_IS_BOUNDED,
                    "%s has %d branches after %d runs",
                    node.name(),
                    branches,
                    cluster.runsOn(node));
        }
        if (guest().replication().check(owner().name(), true).damage() != null) {
            judge.liveDiskIsReportedDamaged(owner());
        }
        judge.checkEdits(cluster.nodes());
    }

    /** A person only starts the VM again, if it was stopped or is in error. */
    private void endTheFaults() throws IOException, InterruptedException {
        lines.add("The faults end.");
        bringAllBack();
        boolean isProtected = false;
        for (int round = 0; round < MOST_ROUNDS && !isProtected; round++) {
            if (!guest().isWanted() || guest().phase() instanceof GuestPhase.Errored) {
                askForAStart();
            }
            cluster.pass(round == 0 ? 2 : UNTIL_FENCED_SECONDS);
            isProtected = cluster.replicate().size() == 2;
            for (ModelNode node : isProtected ? List.<ModelNode>of() : cluster.nodes()) {
                scrub(node);
            }
            check();
        }
        boolean isDamageReported = guest().replication().checks().stream().anyMatch(check -> check.damage() != null)
                || guest().isDamagedOn(owner().name());
        require(
                isProtected || isDamageReported,
                Rule.IT_RECOVERS,
                "it is %s, and waits for: %s",
                guest().phase(),
                String.valueOf(guest().waiting()));
    }
}
