package dev.holdfast.storage.zfs.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.manifest.FileTrees;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.Supersession;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.zfs.Pools;
import dev.holdfast.storage.zfs.command.CutCommands.PowerCut;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Ends every operation before each command that changes a pool and after the last, opens the driver again as after a
 * restart, and looks at what is there.
 */
@Tag("long")
class ZfsPowerCutTest {

    public static final boolean LONG = Boolean.getBoolean("holdfast.long");

    private static final int MOST_CHANGES = 100;

    public Pools pools;
    private int turn;
    public Store owner;
    public StoredSnapshot first;
    private Map<String, String> firstContent;

    @BeforeEach
    void pools() throws IOException {
        pools = Pools.orSkip();
    }

    @AfterEach
    void destroyPools() throws IOException {
        if (pools != null) {
            pools.close();
        }
    }

    interface Operation {
        void run(Store store) throws IOException;
    }

    interface Check {
        void look(Store store, String cut) throws IOException;
    }

    public interface Given {
        String node() throws IOException;
    }

    /** Cuts further and further until the operation comes to its end uncut. Each turn has a pool of its own. */
    void cutEverywhere(Given given, Operation operation, Check check) throws IOException {
        boolean cut = true;
        for (int at = 1; cut; at++) {
            String node = given.node();
            AtomicInteger left = new AtomicInteger(at);
            cut = isCut(node, operation, command -> isCutBefore(command) && left.decrementAndGet() == 0);
            check.look(pools.open(node), "before change " + at);
            pools.drop(node);
        }
    }

    /**
     * Cuts before each change once: after a cut the operation is run again, and goes on from what is there. With
     * {@code -Dholdfast.long=true} it is brought to its end after each single cut as well.
     */
    public void cutOnTheWay(Given given, Operation operation, Check check) throws IOException {
        if (LONG) {
            cutEverywhere(given, operation, check);
        }
        String node = given.node();
        Set<List<String>> cuts = new HashSet<>();
        while (isCut(node, operation, command -> isCutBefore(command) && cuts.add(command))) {
            assertThat(cuts).as("changes of one operation").hasSizeLessThan(MOST_CHANGES);
        }
        assertThat(cuts).isNotEmpty();
        check.look(pools.open(node), "before each of " + cuts.size() + " changes");
        pools.drop(node);
    }

    private boolean isCut(String node, Operation operation, Predicate<List<String>> cutsBefore) throws IOException {
        Switch commands = new Switch(Pools.COMMANDS);
        Store store = pools.open(node, commands, Steps.NONE);
        // The driver opens uncut: only what follows is counted.
        commands.zfs = new CutCommands(Pools.COMMANDS, cutsBefore);
        return isCut(operation, store);
    }

    private static boolean isCut(Operation operation, Store store) throws IOException {
        try {
            operation.run(store);
            return false;
        } catch (PowerCut cut) {
            return true;
        }
    }

    /** Commands that can be exchanged. */
    private static final class Switch implements Zfs {
        private Zfs zfs;

        private Switch(Zfs zfs) {
            this.zfs = zfs;
        }

        @Override
        public List<String> run(List<String> command) throws IOException {
            return zfs.run(command);
        }

        @Override
        public ZfsStream start(List<String> command) throws IOException {
            return zfs.start(command);
        }
    }

    /** Whether to cut before this change at all. */
    boolean isCutBefore(List<String> command) {
        return true;
    }

    /** What else a volume has from its beginning. */
    void furnish(String live, Path files) throws IOException {}

    public String anOwner() throws IOException {
        String node = "n" + ++turn;
        owner = pools.open(node);
        owner.driver.create(Store.GUEST);
        furnish(pools.dataset(node, "live"), owner.live());
        Files.write(owner.live().resolve("one"), new byte[70_000]);
        first = owner.snapshot(1, 1);
        firstContent = FileTrees.describe(owner.live());
        return node;
    }

    private String anOwnerThatWroteMore() throws IOException {
        String node = anOwner();
        Files.write(owner.live().resolve("two"), new byte[50_000]);
        return node;
    }

    @Test
    void aSnapshotIsThereWholeOrNotAtAll() throws Exception {
        cutEverywhere(this::anOwnerThatWroteMore, store -> store.snapshot(1, 2), (again, cut) -> {
            assertThat(again.driver.snapshots(Store.GUEST)).as(cut).contains(first);
            assertThat(pools.damaged("n" + turn)).as(cut).isEmpty();
            boolean there = again.driver.snapshots(Store.GUEST).size() == 2;
            assertThat(again.trySnapshot(1, there ? 3 : 2)).as(cut).isInstanceOf(SnapshotOutcome.Taken.class);
        });
    }

    @Test
    void aPromotionComesToTheSameEndWhenRunAgain() throws Exception {
        cutOnTheWay(this::anOwnerThatWroteMore, store -> store.promote(2), (again, cut) -> {
            Promotion.Outcome outcome = again.promote(2);
            assertThat(outcome).as(cut).isInstanceOf(Promotion.Outcome.Promoted.class);
            assertThat(((Promotion.Outcome.Promoted) outcome).snapshot()).as(cut).isEqualTo(first);
            assertThat(FileTrees.describe(again.live())).as(cut).isEqualTo(firstContent);
            assertThat(again.driver.asides(Store.GUEST)).as(cut).extracting(Aside::name).containsExactly("2-replaced");
            assertThat(again.live().resolveSibling("aside").resolve("2-replaced/two")).as(cut).hasSize(50_000);
            assertThat(again.trySnapshot(2, 1)).as(cut).isInstanceOf(SnapshotOutcome.Taken.class);
        });
    }

    @Test
    void aPromotionOfAReplicaCutAnywhereGivesWayToOneOfAHigherEpoch() throws Exception {
        cutEverywhere(this::aTarget, store -> store.promote(2), (again, cut) -> {
            assertThat(again.promote(3)).as(cut).isInstanceOf(Promotion.Outcome.Promoted.class);
            assertThat(FileTrees.describe(again.live())).as(cut).isEqualTo(firstContent);
            assertThat(again.driver.newest(Store.GUEST).map(StoredSnapshot::id)).as(cut).contains(first.id());
        });
    }

    public String aTarget() throws IOException {
        if (owner == null) {
            anOwner();
        }
        String node = "t" + ++turn;
        pools.open(node).receiveWhole(owner.stream(Optional.empty(), first.id()));
        return node;
    }

    @Test
    void aReceiveLeavesTheLastCompleteReplicaPromotable() throws Exception {
        anOwner();
        Files.write(owner.live().resolve("two"), new byte[50_000]);
        StoredSnapshot second = owner.snapshot(1, 2);
        Map<String, String> secondContent = FileTrees.describe(owner.live());
        byte[] increment = owner.stream(Optional.of(first.id()), second.id());

        cutEverywhere(this::aTarget, store -> store.receiveWhole(increment), (again, cut) -> {
            String newest = again.driver.newest(Store.GUEST).orElseThrow().id();
            assertThat(newest).as(cut).isIn(first.id(), second.id());
            assertThat(again.receiveWhole(increment).id()).as(cut).isEqualTo(second.id());
            again.promote(2);
            assertThat(FileTrees.describe(again.live())).as(cut).isEqualTo(secondContent);
        });
    }

    @Test
    void aFullCopyIsThereWholeOrNotAtAll() throws Exception {
        anOwner();
        byte[] full = owner.stream(Optional.empty(), first.id());

        cutEverywhere(() -> "t" + ++turn, store -> store.receiveWhole(full), (again, cut) -> {
            assertThat(again.receiveWhole(full).id()).as(cut).isEqualTo(first.id());
            assertThat(again.driver.replicas(Store.GUEST)).as(cut).hasSize(1);
            again.promote(2);
            assertThat(FileTrees.describe(again.live())).as(cut).isEqualTo(firstContent);
        });
    }

    @Test
    void aReturnedNodeIsSetAsideAndBroughtBackFromWhereItWasCut() throws Exception {
        anOwner();
        Store other = pools.open("other");
        other.receiveWhole(owner.stream(Optional.empty(), first.id()));
        other.promote(2);
        Files.write(other.live().resolve("since"), new byte[20_000]);
        StoredSnapshot next = other.snapshot(2, 1);
        Map<String, String> nextContent = FileTrees.describe(other.live());
        byte[] back = other.stream(Optional.of(first.id()), next.id());
        byte[] full = owner.stream(Optional.empty(), first.id());
        Operation returns = store -> {
            store.supersession(Steps.NONE).run(new Supersession.Command(Store.GUEST, 2, Store.LIFE, first.id()));
            store.receiveWhole(back);
        };

        cutOnTheWay(() -> aDivergedNode(full), returns, (again, cut) -> {
            returns.run(again);
            assertThat(again.driver.asides(Store.GUEST)).as(cut).extracting(Aside::name).containsExactly("2-superseded");
            assertThat(again.live().resolveSibling("aside").resolve("2-superseded/late")).as(cut).hasSize(30_000);
            again.promote(3);
            assertThat(FileTrees.describe(again.live())).as(cut).isEqualTo(nextContent);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"MANIFEST_READ", "TREE_SYNCED"})
    void aReturnedNodeIsSetAsideWhileItReceives(Steps.Step during) throws Exception {
        anOwner();
        String node = aDivergedNode(owner.stream(Optional.empty(), first.id()));
        Files.write(owner.live().resolve("since"), new byte[20_000]);
        StoredSnapshot next = owner.snapshot(2, 1);
        AtomicReference<Store> returned = new AtomicReference<>();
        returned.set(pools.open(node, Pools.COMMANDS, step -> {
            if (step == during) {
                returned.get().driver.supersede(Store.GUEST, "2-superseded", first.id());
            }
        }));

        returned.get().receiveWhole(owner.stream(Optional.of(first.id()), next.id()));

        assertThat(returned.get().live().resolveSibling("aside").resolve("2-superseded/late")).hasSize(30_000);
        returned.get().promote(3);
        assertThat(FileTrees.describe(returned.get().live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    /** A node that ran the guest from the first snapshot on and wrote what nobody else has. */
    private String aDivergedNode(byte[] full) throws IOException {
        String node = "d" + ++turn;
        Store store = pools.open(node);
        store.receiveWhole(full);
        store.promoteOrFail(1);
        Files.write(store.live().resolve("late"), new byte[30_000]);
        return node;
    }
}
