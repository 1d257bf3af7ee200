package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.manifest.FileTrees;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.Supersession;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A volume with child datasets: copied, promoted and brought back as a whole, or not at all. */
@Tag("long")
class ZfsChildrenTest {

    private Pools pools;
    private Store owner;
    private Store target;

    @BeforeEach
    void anOwnerWithChildrenAndATarget() throws IOException {
        pools = Pools.orSkip();
        owner = pools.open("a");
        target = pools.open("b");
        owner.driver.create(Store.GUEST);
        for (String child : List.of("data", "log", "log/wal")) {
            Pools.zfs("create", pools.dataset("a", "live/" + child));
            fill(owner.live().resolve(child).resolve("file"), 60_000);
        }
        fill(owner.live().resolve("file"), 60_000);
    }

    @AfterEach
    void destroyPools() throws IOException {
        if (pools != null) {
            pools.close();
        }
    }

    @Test
    void aFullCopyAndIncrementsBringEveryChild() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        target.receiveWhole(stream(owner, Optional.empty(), first));
        fill(owner.live().resolve("log/wal/next"), 90_000);
        StoredSnapshot second = owner.snapshot(1, 2);
        byte[] increment = stream(owner, Optional.of(first), second);
        target.receiveWhole(increment);
        Map<String, String> content = FileTrees.describe(owner.live());

        assertThat(increment.length).isBetween(90_000, 160_000);
        assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(content).containsKeys("data/file", "log/wal/next");
        assertThat(FileTrees.describe(target.live())).isEqualTo(content);
        assertThat(target.driver.whyUnusable(Store.GUEST)).isEmpty();
        // Datasets of their own again, not folders.
        assertThat(mounted("b", "live/data")).isEqualTo("yes");
        assertThat(mounted("b", "live/log/wal")).isEqualTo("yes");
    }

    @Test
    void childrenMayComeGoAndBeMadeAnewBetweenSnapshots() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        target.receiveWhole(stream(owner, Optional.empty(), first));
        Pools.zfs("create", pools.dataset("a", "live/later"));
        fill(owner.live().resolve("later/file"), 40_000);
        Pools.onceFree(List.of("zfs", "destroy", "-r", pools.dataset("a", "live/log")));
        Pools.onceFree(List.of("zfs", "destroy", "-r", pools.dataset("a", "live/data")));
        Pools.zfs("create", pools.dataset("a", "live/data"));
        fill(owner.live().resolve("data/other"), 30_000);
        assertThat(owner.driver.find(Store.GUEST, first.id())).as("it lost children and is no whole any more").isEmpty();
        StoredSnapshot second = owner.snapshot(1, 2);
        assertThat(owner.driver.bases(Store.GUEST, second.id())).isEmpty();

        target.receiveWhole(stream(owner, Optional.empty(), second));
        fill(owner.live().resolve("later/more"), 40_000);
        StoredSnapshot third = owner.snapshot(1, 3);
        target.receiveWhole(stream(owner, Optional.of(second), third));
        Map<String, String> content = FileTrees.describe(owner.live());

        target.promoteOrFail(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(content);
        assertThat(content).containsKeys("later/more", "data/other").doesNotContainKeys("log/file", "data/file");
    }

    @Test
    void aChildThatIsNewIsSentWholeAndTheRestAsAnIncrement() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        target.receiveWhole(stream(owner, Optional.empty(), first));
        Pools.zfs("create", pools.dataset("a", "live/data/later"));
        fill(owner.live().resolve("data/later/file"), 40_000);
        StoredSnapshot second = owner.snapshot(1, 2);

        target.receiveWhole(stream(owner, Optional.of(first), second));

        target.promoteOrFail(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
        assertThat(FileTrees.describe(target.live())).containsKey("data/later/file");
    }

    @Test
    void aChildThatWasRenamedIsAnotherOneAndItsPlaceIsFree() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        target.receiveWhole(stream(owner, Optional.empty(), first));
        Pools.zfs("unmount", pools.dataset("a", "live/data"));
        Pools.onceFree(List.of("zfs", "rename", pools.dataset("a", "live/data"), pools.dataset("a", "live/former")));
        Pools.zfs("mount", pools.dataset("a", "live/former"));
        Pools.zfs("create", pools.dataset("a", "live/data"));
        fill(owner.live().resolve("data/new"), 40_000);
        StoredSnapshot second = owner.snapshot(1, 2);
        assertThat(owner.driver.bases(Store.GUEST, second.id())).containsExactly(first.id());

        target.receiveWhole(stream(owner, Optional.of(first), second));

        assertThat(pools.damaged("b")).isEmpty();
        assertThat(target.driver.find(Store.GUEST, first.id())).as("the older one is whole as well").isPresent();
        fill(owner.live().resolve("former/more"), 20_000);
        StoredSnapshot third = owner.snapshot(1, 3);
        target.receiveWhole(stream(owner, Optional.of(second), third));
        assertThat(target.driver.retain(Store.GUEST, 1, Set.of())).containsExactly(first.id(), second.id());
        assertThat(Pools.zfs("list", "-H", "-r", "-o", "name", pools.dataset("b", "")))
                .as("what is left of the child that was in the way").noneMatch(name -> name.contains("/branch-"));
        target.promoteOrFail(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
        assertThat(FileTrees.describe(target.live())).containsKeys("former/file", "former/more", "data/new");
    }

    @Test
    void afterAFailoverTheOldOwnersWritesAreKeptAndAnIncrementBringsItBack() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        target.receiveWhole(stream(owner, Optional.empty(), first));
        fill(owner.live().resolve("data/lost"), 30_000);
        target.promoteOrFail(2);
        fill(target.live().resolve("log/wal/since"), 50_000);
        StoredSnapshot next = target.snapshot(2, 1);
        byte[] back = stream(target, Optional.of(first), next);

        owner.supersession(Steps.NONE).run(new Supersession.Command(Store.GUEST, 2, Store.LIFE, first.id()));
        owner.receiveWhole(back);

        assertThat(back.length).isLessThan(110_000);
        List<Aside> asides = owner.driver.asides(Store.GUEST);
        assertThat(asides).extracting(Aside::name).containsExactly("2-superseded");
        assertThat(asides.getFirst().divergentBytes()).isGreaterThan(30_000);
        Path kept = owner.live().resolveSibling("aside").resolve("2-superseded");
        assertThat(kept.resolve("data/lost")).hasSize(30_000);
        assertThat(kept.resolve("log/wal/file")).hasSize(60_000);
        assertThatThrownBy(() -> Files.write(kept.resolve("data/lost"), new byte[1])).isInstanceOf(IOException.class);
        Map<String, String> content = FileTrees.describe(target.live());
        owner.driver.deleteAside(Store.GUEST, "2-superseded");
        assertThat(owner.driver.asides(Store.GUEST)).isEmpty();
        owner.promoteOrFail(3);
        assertThat(FileTrees.describe(owner.live())).isEqualTo(content);
    }

    @Test
    void aLiveThatWroteNothingMoreBecomesTheReplica() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        target.receiveWhole(stream(owner, Optional.empty(), first));
        target.promoteOrFail(2);
        fill(target.live().resolve("data/since"), 50_000);
        StoredSnapshot next = target.snapshot(2, 1);

        owner.supersession(Steps.NONE).run(new Supersession.Command(Store.GUEST, 2, Store.LIFE, first.id()));

        assertThat(owner.driver.hasLive(Store.GUEST)).isFalse();
        assertThat(owner.driver.asides(Store.GUEST)).isEmpty();
        owner.receiveWhole(stream(target, Optional.of(first), next));
        owner.promoteOrFail(3);
        assertThat(FileTrees.describe(owner.live())).isEqualTo(FileTrees.describe(target.live()));
    }

    @Test
    void aWriteToNothingButAChildIsADivergence() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        assertThat(owner.driver.divergence(Store.GUEST, first.id()).same()).isTrue();

        fill(owner.live().resolve("log/wal/lost"), 20_000);
        assertThat(owner.driver.divergence(Store.GUEST, first.id()).same()).isFalse();
        assertThat(owner.driver.divergence(Store.GUEST, first.id()).bytes()).isGreaterThan(20_000);
        assertThat(owner.driver.dropLiveHeldBy(Store.GUEST, first.id())).isFalse();
    }

    @Test
    void aChildThatCameOrWentIsADivergence() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        Pools.zfs("create", pools.dataset("a", "live/later"));

        assertThat(owner.driver.divergence(Store.GUEST, first.id()).same()).isFalse();
    }

    @Test
    void aStreamThatIsCutAnywhereLeavesTheLastReplicaPromotable() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        Map<String, String> firstContent = FileTrees.describe(owner.live());
        target.receiveWhole(stream(owner, Optional.empty(), first));
        Pools.zfs("create", pools.dataset("a", "live/later"));
        fill(owner.live().resolve("later/file"), 40_000);
        fill(owner.live().resolve("data/next"), 40_000);
        StoredSnapshot second = owner.snapshot(1, 2);
        Map<String, String> secondContent = FileTrees.describe(owner.live());
        byte[] increment = stream(owner, Optional.of(first), second);
        Random random = new Random(4);

        for (int turn = 0; turn < 15; turn++) {
            // Once the last byte alone is missing: everything has arrived by then, and nobody knows that.
            int length = turn == 0 ? increment.length - 1 : random.nextInt(increment.length);
            ReceiveOutcome outcome = target.receive(Arrays.copyOf(increment, length));

            assertThat(outcome).as("cut at " + length).isInstanceOf(ReceiveOutcome.Failed.class);
            assertThat(target.driver.newest(Store.GUEST).map(StoredSnapshot::id)).contains(first.id());
        }
        assertThat(target.driver.asides(Store.GUEST)).as("what arrived in part is nobody's change").isEmpty();
        target.promoteOrFail(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(firstContent);

        Store other = pools.open("c");
        byte[] whole = stream(owner, Optional.empty(), second);
        for (int turn = 0; turn < 5; turn++) {
            other.receive(Arrays.copyOf(whole, random.nextInt(whole.length)));
            assertThat(other.driver.newest(Store.GUEST)).isEmpty();
        }
        other.receiveWhole(whole);
        other.promoteOrFail(2);
        assertThat(FileTrees.describe(other.live())).isEqualTo(secondContent);
    }

    @Test
    void bytesBehindTheStreamAreRefusedAndNothingOfItCounts() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        byte[] whole = stream(owner, Optional.empty(), first);

        ReceiveOutcome outcome = target.receive(Arrays.copyOf(whole, whole.length + 1));

        assertThat(outcome).isInstanceOfSatisfying(
                ReceiveOutcome.Failed.class,
                failed -> assertThat(failed.reason()).isEqualTo(ReceiveOutcome.Reason.INVALID));
        assertThat(target.driver.newest(Store.GUEST)).isEmpty();
        target.receiveWhole(whole);
    }

    @Test
    void aSnapshotOfAChildThatSomebodyDestroysOnTheTargetMakesTheWholeNoReplica() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        target.receiveWhole(stream(owner, Optional.empty(), first));
        fill(owner.live().resolve("data/next"), 40_000);
        StoredSnapshot second = owner.snapshot(1, 2);
        target.receiveWhole(stream(owner, Optional.of(first), second));

        Pools.zfs("destroy", pools.dataset("b", "replica/data@hf-1-2"));

        assertThat(target.driver.newest(Store.GUEST).map(StoredSnapshot::id)).contains(first.id());
        assertThat(pools.damaged("b"))
                .containsExactly(pools.dataset("b", "replica@hf-1-2"));
        fill(owner.live().resolve("data/last"), 40_000);
        StoredSnapshot third = owner.snapshot(1, 3);
        ReceiveOutcome outcome = target.receive(stream(owner, Optional.of(first), third));
        if (outcome instanceof ReceiveOutcome.Failed) {
            target.receiveWhole(stream(owner, Optional.of(first), third));
        }
        target.promoteOrFail(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    @Test
    void commonSnapshotsAreHeldWithTheirChildrenAndOldOnesGoWithThem() throws Exception {
        StoredSnapshot first = owner.snapshot(1, 1);
        target.receiveWhole(stream(owner, Optional.empty(), first));
        owner.driver.noteCommon(Store.GUEST, "b", first.id());

        assertThatThrownBy(() -> Pools.zfs("destroy", pools.dataset("a", "live/log/wal@hf-1-1")))
                .hasMessageFindingMatch("busy|being held");

        StoredSnapshot second = owner.snapshot(1, 2);
        target.receiveWhole(stream(owner, Optional.of(first), second));
        owner.driver.noteCommon(Store.GUEST, "b", second.id());
        assertThat(owner.driver.retain(Store.GUEST, 1, Set.of())).containsExactly(first.id());
        assertThat(Pools.zfs("list", "-H", "-r", "-t", "snapshot", "-o", "name", pools.dataset("a", "live")))
                .hasSize(4)
                .allMatch(name -> name.endsWith("@hf-1-2"));
    }

    @Test
    void aChildThatWouldNotBeFoundAfterAFailoverRefusesTheSnapshotAndSaysWhatToDo() throws Exception {
        Pools.zfs("create", "-o", "mountpoint=none", pools.dataset("a", "live/elsewhere"));

        assertThat(owner.trySnapshot(1, 1)).isInstanceOfSatisfying(SnapshotOutcome.Dropped.class, dropped -> {
            assertThat(dropped.reason()).isEqualTo(SnapshotOutcome.Reason.UNSUITABLE);
            assertThat(dropped.detail()).contains("live/elsewhere", "'zfs inherit mountpoint ", "'zfs mount ");
        });
        assertThat(owner.driver.whyUnusable(Store.GUEST).orElseThrow()).contains("live/elsewhere is not mounted");
    }

    @Test
    void moreChildrenThanCanBeFiledAreRefused() throws Exception {
        for (int number = 0; number < 12; number++) {
            Pools.zfs("create", pools.dataset("a", "live/a-child-with-quite-a-long-name-that-takes-room-" + number));
        }

        assertThat(owner.trySnapshot(1, 1)).isInstanceOfSatisfying(
                SnapshotOutcome.Dropped.class, dropped -> assertThat(dropped.detail()).contains("15 child datasets"));
    }

    private String mounted(String node, String part) throws IOException {
        return Pools.zfs("get", "-H", "-o", "value", "mounted", pools.dataset(node, part)).getFirst();
    }

    private static byte[] stream(Store from, Optional<StoredSnapshot> base, StoredSnapshot snapshot) throws IOException {
        return from.stream(base.map(StoredSnapshot::id), snapshot.id());
    }

    private static void fill(Path file, int size) throws IOException {
        byte[] bytes = new byte[size];
        new Random(file.getFileName().hashCode()).nextBytes(bytes);
        Files.write(file, bytes);
    }
}
