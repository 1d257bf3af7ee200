package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.image.ImageReader;
import dev.holdfast.storage.image.ImageStore;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.manifest.WrongContent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Knows every true block of the model's disk, by its {@link ModelDisk tag}, and judges copies and boots by that.
 *
 * <p>It excuses rot in four cases, in which the product has nothing to tell it by:
 *
 * <ul>
 *   <li>A snapshot takes rot in a block that was written since the snapshot before it, and so has no checksum yet.
 *   <li>A snapshot takes rot that no scrub has found, and no dirty bitmap reaches back to the snapshot before it, as after a crash.
 *   <li>A snapshot takes rot in a block whose checksum has rotted too.
 *   <li>A VM boots from a standby file that has rotted since its last scrub.
 * </ul>
 */
@NullMarked
final class DiskJudge {

    /** A rule that the product has broken. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1;

        final Rule rule;

        Violation(Rule rule, String message) {
            super(rule + ": " + message);
            this.rule = rule;
        }
    }

    /** What must hold. */
    enum Rule {
        /** A snapshot holds what the VM had written at its moment. */
        COPIES_ARE_TRUE,
        /** A VM boots from a state that its disk really had: the newest one, unless a loss was stated. */
        BOOTS_ARE_TRUE,
        /** The writes that a failover loses span no more time than it states. */
        LOSS_IS_AS_STATED,
        /** A disk that was added is whole at each boot, also after it was taken out, unless a loss was stated. */
        SECOND_DISK_IS_KEPT,
        /** Nothing of a disk in which rot was found is booted after the VM has left that disk. */
        FLED_DISK_IS_NOT_BOOTED,
        /** A scrub heals a standby file, or says that it is damaged. */
        SCRUB_TELLS,
        /** What a person wrote into a volume is used, or is in a branch. */
        EDITS_ARE_KEPT,
        /** After a drain, the host of a stopped VM is replaced only if another node has all of its disk. */
        PLANNED_WORK_LOSES_NOTHING,
        /** A node keeps no more volumes as branches than it had runs. */
        ROOM_IS_BOUNDED,
        /** When the faults end, the VM runs and has replicas again, unless damage is reported. */
        IT_RECOVERS
    }

    private final Set<List<Long>> states = new HashSet<>();
    private final Map<String, List<Long>> snapshots = new HashMap<>();
    private final Map<String, Set<Long>> storedTags = new HashMap<>();
    private final Set<Long> foundRot = new HashSet<>();
    private final Set<Long> fledRot = new HashSet<>();
    private final Set<Long> unusedEdits = new HashSet<>();
    private final Set<String> nodesWithoutBitmap = new HashSet<>();
    private final Set<String> nodesWithRottenIndexes = new HashSet<>();
    private final Set<String> nodesWithoutChecksums = new HashSet<>();

    /** The states that have the VM's last write. The later ones add a person's edits, which a dead host may keep as a branch. */
    private final List<List<Long>> sinceLastWrite = new ArrayList<>();

    /** By the rot that a snapshot was excused for taking, the block that it stands for. A mirror may still have that. */
    private final Map<Long, Long> beforeRot = new HashMap<>();

    private final NavigableMap<Long, Duration> writeTimes = new TreeMap<>();
    private final Supplier<Duration> clock;

    /** Null unless a promotion has stated its loss since the last boot. */
    private @Nullable Duration statedLoss;

    /** 0 while there is no second disk. */
    private long secondTag;

    private List<Long> truth = Collections.nCopies(ModelDisk.BLOCKS, 0L);
    private List<Long> promoted = truth;
    private boolean isLossStated;
    private long lastTag;

    DiskJudge(Supplier<Duration> clock) {
        this.clock = clock;
        states.add(truth);
    }

    static void require(boolean holds, Rule rule, String otherwise, Object... values) {
        if (!holds) {
            throw new Violation(rule, otherwise.formatted(values));
        }
    }

    /** The tag with which the VM writes that block now. */
    long write(int block) {
        sinceLastWrite.clear();
        change(block, ++lastTag);
        writeTimes.put(lastTag, clock.get());
        return lastTag;
    }

    long writeSecondDisk() {
        secondTag = ++lastTag;
        return secondTag;
    }

    /** The tag with which a person writes that block now, while the VM is off. It replaces what was there. */
    long edit(ModelNode node, int block) {
        unusedEdits.remove(truth.get(block));
        change(block, ++lastTag);
        unusedEdits.add(lastTag);
        nodesWithoutBitmap.add(node.name());
        return lastTag;
    }

    long rot() {
        return - ++lastTag;
    }

    private void change(int block, long tag) {
        truth = with(truth, block, tag);
        states.add(truth);
        sinceLastWrite.addFirst(truth);
    }

    private static List<Long> with(List<Long> state, int block, long tag) {
        List<Long> next = new ArrayList<>(state);
        next.set(block, tag);
        return List.copyOf(next);
    }

    /** Where the booted disk has rotted, this tells which of the earlier states it stands for. */
    void isPromoted(Snapshot snapshot) {
        promoted = snapshots.getOrDefault(snapshot.id(), truth);
    }

    void lossIsStated() {
        isLossStated = true;
    }

    /** @param loss null if the log does not know it */
    void lossIsAtMost(@Nullable Duration loss) {
        if (loss != null && (statedLoss == null || loss.compareTo(statedLoss) > 0)) {
            statedLoss = loss;
        }
    }

    /** The VM has to boot from just that state. */
    void isRolledBack(String snapshot) {
        truth = Objects.requireNonNull(snapshots.get(snapshot));
        promoted = truth;
        sinceLastWrite.clear();
        writeTimes.clear();
        secondTag = 0;
    }

    /** Its new volume may be in place, and then has no note of what it equals. */
    void rollbackWasCut(ModelNode node, StartGuest start) throws IOException {
        if (node.driver
                .origin(ModelNode.GUEST)
                .filter(made -> made.epoch() == start.epoch()
                        && made.snapshot().equals(start.replacement().snapshot()))
                .isPresent()) {
            isRolledBack(start.replacement().snapshot());
            bitmapIsLost(node);
        }
    }

    /** Returns whether the spares rot too, so that the checksums are lost. */
    boolean indexesRot(ModelNode node) {
        if (nodesWithRottenIndexes.add(node.name())) {
            return false;
        }
        nodesWithoutChecksums.add(node.name());
        return true;
    }

    void bitmapIsLost(ModelNode node) {
        nodesWithoutBitmap.add(node.name());
    }

    void bitmapIsKept(ModelNode node) {
        nodesWithoutBitmap.remove(node.name());
    }

    boolean canTellRot(ModelNode node) {
        return !nodesWithoutBitmap.contains(node.name()) && !nodesWithoutChecksums.contains(node.name());
    }

    /** A scrub has read the whole live disk, and could tell rot from writes. */
    void liveDiskIsScrubbed(ModelNode node, boolean isReportedDamaged) throws IOException {
        List<Long> rot = rotIn(node.liveDisk());
        require(
                rot.isEmpty() || isReportedDamaged,
                Rule.SCRUB_TELLS,
                "the live disk on %s has the rot %s",
                node.name(),
                rot);
        foundRot.addAll(rot);
    }

    void liveDiskIsReportedDamaged(ModelNode node) throws IOException {
        if (rotIn(node.liveDisk()).stream().anyMatch(foundRot::contains)) {
            fledRot.addAll(rotIn(node.liveDisk()));
        }
    }

    void storeIsScrubbed(ModelNode node, boolean isReportedDamaged) throws IOException {
        List<Long> rot = rotIn(node.standbyDisk());
        require(
                rot.isEmpty() || isReportedDamaged,
                Rule.SCRUB_TELLS,
                "the standby on %s has the rot %s",
                node.name(),
                rot);
    }

    /** Rot that a snapshot was excused for taking is part of the truth. */
    private List<Long> rotIn(Path disk) throws IOException {
        return ModelDisk.tags(disk).stream()
                .filter(tag -> tag < 0 && states.stream().noneMatch(state -> state.contains(tag)))
                .toList();
    }

    /** The node has just taken that snapshot of its live disk. */
    void taken(ModelNode node, Snapshot snapshot) throws IOException {
        Optional<List<Long>> found = read(node, node.layout.snapshots().resolve(snapshot.id()), truth);
        List<Long> taken = found.orElse(truth);
        for (int block = 0; block < ModelDisk.BLOCKS; block++) {
            boolean hasChecksum = truth.get(block) == 0 || tagsInStore(node).contains(truth.get(block));
            boolean isExcused = !hasChecksum
                    || nodesWithoutChecksums.contains(node.name())
                    || !canTellRot(node) && !foundRot.contains(taken.get(block));
            if (taken.get(block) < 0 && isExcused) {
                unusedEdits.remove(truth.get(block));
                beforeRot.putIfAbsent(taken.get(block), truth.get(block));
                change(block, taken.get(block));
            }
        }
        found.ifPresent(_ -> nodesWithoutChecksums.remove(node.name()));
        tagsInStore(node).addAll(truth);
        snapshots.put(snapshot.id(), truth);
    }

    void received(ModelNode node, Snapshot snapshot) {
        tagsInStore(node).addAll(snapshots.getOrDefault(snapshot.id(), List.of()));
    }

    private Set<Long> tagsInStore(ModelNode node) {
        return storedTags.computeIfAbsent(node.name(), _ -> new HashSet<>());
    }

    /** A copy may be damaged, as long as its checksums say so. */
    void checkCopies(ModelNode node) throws IOException {
        for (Path copy : Stream.concat(folders(node.layout.snapshots()), folders(node.layout.replicas()))
                .toList()) {
            List<Long> expected = snapshots.get(copy.getFileName().toString());
            if (expected != null) {
                List<Long> found = read(node, copy, expected).orElse(expected);
                require(
                        found.equals(expected),
                        Rule.COPIES_ARE_TRUE,
                        "a snapshot on %s holds %s, not %s",
                        node.name(),
                        found,
                        expected);
            }
        }
    }

    /**
     * The tags of a snapshot, where its checksums pass. It reads with a store of its own, so that the node learns nothing from the judge.
     *
     * @param expected stands in for damaged blocks
     * @return empty if its index is damaged
     */
    private static Optional<List<Long>> read(ModelNode node, Path copy, List<Long> expected) throws IOException {
        List<ByteBuffer> candidates = new ArrayList<>(ModelDisk.blocks(node.storeFile()));
        candidates.add(ByteBuffer.wrap(Blocks.ZEROS));
        List<Long> tags = new ArrayList<>(expected);
        Image image = Stored.open(copy).manifest().image(ModelDisk.NAME);
        try (ImageReader reader = new ImageReader(new ImageStore(node.layout, List::of), image)) {
            for (int block = 0; block < ModelDisk.BLOCKS; block++) {
                for (ByteBuffer bytes : candidates) {
                    if (reader.holds(block, bytes)) {
                        tags.set(block, ModelDisk.tagOf(bytes));
                        break;
                    }
                }
            }
        } catch (WrongContent | NoSuchFileException damagedIndex) {
            return Optional.empty();
        }
        return Optional.of(tags);
    }

    static Stream<Path> folders(Path parent) throws IOException {
        try (Stream<Path> all = Files.exists(parent) ? Files.list(parent) : Stream.empty()) {
            return all.filter(Files::isDirectory).toList().stream();
        }
    }

    /** @param isOwnDisk whether the VM ran on that very file last */
    void boots(ModelNode node, boolean isOwnDisk) throws IOException {
        List<Long> disk = ModelDisk.tags(node.liveDisk());
        List<Long> fled =
                rotIn(node.liveDisk()).stream().filter(fledRot::contains).toList();
        require(
                isOwnDisk || fled.isEmpty(),
                Rule.FLED_DISK_IS_NOT_BOOTED,
                "it boots on %s with the rot %s",
                node.name(),
                fled);
        Stream<List<Long>> allowed = isLossStated
                ? Stream.concat(Stream.of(promoted, truth), states.stream())
                : Stream.concat(Stream.of(truth), sinceLastWrite.stream());
        Optional<List<Long>> state = allowed.filter(each -> agree(disk, each))
                .min(Comparator.<List<Long>>comparingInt(
                                each -> each.equals(disk) ? 0 : !isOwnDisk && each.equals(promoted) ? 1 : 2)
                        .thenComparingLong(each -> isOwnDisk ? 0 : differencesUnderRot(disk, each)));
        require(
                state.isPresent(),
                Rule.BOOTS_ARE_TRUE,
                "it boots on %s from %s, not from %s",
                node.name(),
                disk,
                truth);
        List<Long> booted = state.orElseThrow();
        checkLoss(booted);
        checkSecondDisk(node);
        truth = IntStream.range(0, disk.size())
                .mapToObj(block -> (disk.get(block) < 0 ? booted : disk).get(block))
                .toList();
        states.add(truth);
        sinceLastWrite.clear();
        sinceLastWrite.add(truth);
        unusedEdits.removeAll(truth);
        isLossStated = false;
    }

    /** Rot in a promoted disk stands for the block of its snapshot: a later write would have replaced it. */
    private long differencesUnderRot(List<Long> disk, List<Long> state) {
        return IntStream.range(0, disk.size())
                .filter(block -> disk.get(block) < 0 && !state.get(block).equals(promoted.get(block)))
                .count();
    }

    private void checkLoss(List<Long> booted) {
        long newest = booted.stream().mapToLong(this::withoutRot).max().orElse(0);
        NavigableMap<Long, Duration> lost = writeTimes.tailMap(newest, false);
        if (statedLoss != null && !lost.isEmpty()) {
            Duration span = lost.lastEntry().getValue().minus(lost.firstEntry().getValue());
            require(
                    span.compareTo(statedLoss) <= 0,
                    Rule.LOSS_IS_AS_STATED,
                    "the writes of %s are lost, not of %s",
                    span,
                    statedLoss);
        }
        writeTimes.clear();
        statedLoss = null;
    }

    private void checkSecondDisk(ModelNode node) throws IOException {
        boolean isWhole = ModelDisk.tags(node.secondDisk()).contains(secondTag);
        require(
                secondTag == 0 || isWhole || isLossStated,
                Rule.SECOND_DISK_IS_KEPT,
                "it boots on %s without it",
                node.name());
        secondTag = isWhole ? secondTag : 0;
    }

    private boolean agree(List<Long> disk, List<Long> state) {
        return disk.size() == state.size()
                && IntStream.range(0, disk.size())
                        .allMatch(
                                block -> disk.get(block) < 0 || disk.get(block).equals(withoutRot(state.get(block))));
    }

    private long withoutRot(long tag) {
        Long before = beforeRot.get(tag);
        return before == null || before == tag ? tag : withoutRot(before);
    }

    /** Its branches go with it, as the command says. */
    void hostIsReplaced(ModelNode node, boolean hadTheStoppedVm, List<ModelNode> nodes) throws IOException {
        boolean isCopied = false;
        for (ModelNode other : nodes) {
            for (Path copy : folders(other.layout.replicas()).toList()) {
                isCopied |= other != node
                        && truth.equals(snapshots.get(copy.getFileName().toString()));
            }
        }
        require(isCopied || !hadTheStoppedVm, Rule.PLANNED_WORK_LOSES_NOTHING, "only %s had %s", node.name(), truth);
        for (Path volume : Stream.concat(Stream.of(node.layout.live()), folders(node.layout.aside()))
                .toList()) {
            ModelDisk.tags(volume.resolve(ModelDisk.NAME)).forEach(unusedEdits::remove);
        }
        storedTags.remove(node.name());
    }

    /** Rot may have struck the only copy of an edit. */
    void forgetEdit(long tag) {
        unusedEdits.remove(tag);
    }

    void checkEdits(List<ModelNode> nodes) throws IOException {
        Set<Long> missing = new HashSet<>(unusedEdits);
        for (ModelNode node : nodes) {
            for (Path volume : Stream.concat(Stream.of(node.layout.live()), folders(node.layout.aside()))
                    .toList()) {
                ModelDisk.tags(volume.resolve(ModelDisk.NAME)).forEach(missing::remove);
            }
        }
        require(missing.isEmpty(), Rule.EDITS_ARE_KEPT, "no volume and no branch holds the edit %s", missing);
    }
}
