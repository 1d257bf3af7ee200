package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.manifest.FileTrees;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.Supersession;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.zfs.command.ZfsCapabilities;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted volumes, whose keys are in no stream; skipped where ZFS cannot encrypt. */
@Tag("long")
class ZfsEncryptionTest {

    @TempDir
    private Path folder;

    private Pools pools;
    private Path key;
    private Store owner;
    private Store target;

    @BeforeEach
    void anOwnerWhoseVolumesAreEncryptedAndATarget() throws IOException {
        pools = Pools.orSkip();
        ZfsCapabilities can = ZfsCapabilities.detect(Pools.COMMANDS);
        assumeTrue(can.encryption() && can.rawSend(), "this ZFS cannot encrypt: " + can.version());
        key = Files.write(folder.resolve("key"), new byte[32]);
        Pools.zfs(
                "create", "-o", "mountpoint=none", "-o", "encryption=on", "-o", "keyformat=raw", "-o",
                "keylocation=file://" + key, pools.pool("a") + "/volumes");
        owner = pools.open("a");
        owner.driver.create(Store.GUEST);
        target = pools.open("b");
    }

    @AfterEach
    void destroyPools() throws IOException {
        if (pools != null) {
            pools.close();
        }
    }

    @Test
    void anEncryptedVolumeLeavesItsNodeRawAndItsKeyDoesNot() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        byte[] stream = owner.stream(Optional.empty(), first.id());
        target.receiveWhole(stream);
        StoredSnapshot second = snapshotWith("two", 2);
        target.receiveWhole(owner.stream(Optional.of(first.id()), second.id()));

        assertThat(StreamFeatures.of(stream)).contains(StreamFeatures.RAW);
        assertThat(keyStatus("replica")).isEqualTo("unavailable");
        tellTheTargetWhereTheKeyIs();
        assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    @Test
    void aNodeWithoutTheKeySaysSoChangesNothingAndPromotesOnceItKnowsWhereItIs() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(owner.stream(Optional.empty(), first.id()));
        List<String> before = datasetsOfTheTarget();
        assertThat(unusable(target.receive(owner.stream(Optional.empty(), first.id()))).orElseThrow()).contains(
                pools.dataset("b", "replica") + " is encrypted and this node does not know where its key is",
                "zfs set holdfast:keylocation=");

        assertThat(refusal(target.promote(2))).contains(
                pools.dataset("b", "replica") + " is encrypted and this node does not know where its key is",
                "zfs set holdfast:keylocation=", "zfs load-key");

        assertThat(datasetsOfTheTarget()).isEqualTo(before);
        assertThat(target.driver.hasLive(Store.GUEST)).isFalse();
        assertThat(pools.open("b").driver.newest(Store.GUEST).map(StoredSnapshot::id)).contains(first.id());
        tellTheTargetWhereTheKeyIs();
        assertThat(target.promote(3)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    @Test
    void aWrongKeyIsFoundOutBeforeAnythingIsChanged() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(owner.stream(Optional.empty(), first.id()));
        List<String> before = datasetsOfTheTarget();
        byte[] other = new byte[32];
        other[0] = 1;
        Path wrong = Files.write(folder.resolve("wrong"), other);
        Pools.zfs("set", Keys.LOCATION + "=file://" + wrong, pools.dataset("b", ""));

        assertThat(refusal(target.promote(2)))
                .contains("zfs load-key", pools.dataset("b", "replica"), "Incorrect key");
        assertThat(datasetsOfTheTarget()).isEqualTo(before);

        StoredSnapshot second = snapshotWith("two", 2);
        assertThat(unusable(target.receive(owner.stream(Optional.of(first.id()), second.id()))).orElseThrow())
                .contains(pools.dataset("b", "replica"), "Incorrect key");
        Pools.zfs("set", Keys.LOCATION + "=file://" + key, pools.dataset("b", ""));
        StoredSnapshot third = snapshotWith("three", 3);
        assertThat(unusable(target.receive(owner.stream(Optional.of(second.id()), third.id())))).isEmpty();
        assertThat(keyStatus("replica")).as("only tried").isEqualTo("unavailable");
    }

    /** It is seen without the key, which a node may have lost with the power. */
    @Test
    void aVolumeThatHoldsNothingNewIsTheSameAndOneThatDoesIsNot() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        Pools.onceFree(List.of("zfs", "unmount", pools.dataset("a", "live")));
        Pools.zfs("unload-key", pools.pool("a") + "/volumes");

        assertThat(owner.driver.divergence(Store.GUEST, first.id()).same()).isTrue();

        owner = pools.open("a");
        Files.writeString(owner.live().resolve("late"), "something");
        assertThat(owner.driver.divergence(Store.GUEST, first.id()).same()).isFalse();
    }

    @Test
    void whatAnotherToolTakesOfAReplicaWithoutItsKeyIsInNoIncrementsWay() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(owner.stream(Optional.empty(), first.id()));
        Pools.zfs("snapshot", pools.dataset("b", "replica@autosnap_hourly"));
        StoredSnapshot second = snapshotWith("two", 2);

        target.receiveWhole(owner.stream(Optional.of(first.id()), second.id()));

        assertThat(datasetsOfTheTarget()).noneMatch(line -> line.contains("branch-") || line.contains("autosnap"));
    }

    @Test
    void aPoolThatCannotTakeItNamesTheFeatureAndTheCommandThatHelps() throws Exception {
        String pool = pools.pool("c", 256L * 1024 * 1024, "-o", "feature@encryption=disabled");
        Store other = pools.open("c");
        byte[] stream = owner.stream(Optional.empty(), snapshotWith("one", 1).id());

        String refused = failure(other.receive(stream));
        assertThat(refused).contains("the pool lacks the feature encryption", pool);
        follow("zpool set ", refused);

        other.receiveWhole(stream);
    }

    @Test
    void aVolumeThatIsNotEncryptedAsItsCopiesAreSaysWhatHelps() throws Exception {
        // Given a copy that was once made without encryption
        StoredSnapshot first = snapshotWith("one", 1);
        String live = pools.dataset("a", "live@hf-1-1");
        String replica = pools.dataset("b", "replica@hf-1-1");
        Pools.zfs("create", "-o", "canmount=off", pools.dataset("b", ""));
        Pools.COMMANDS.run(List.of("bash", "-c", "zfs send " + live + " | zfs receive -u " + replica));
        Pools.zfs("set", GuestState.SNAPSHOT + "=1 1 1000000000 a 1.1", replica);
        StoredSnapshot second = snapshotWith("two", 2);

        String refused = failure(target.receive(owner.stream(Optional.of(first.id()), second.id())));
        follow("zfs rename ", refused);

        assertThat(target.driver.newest(Store.GUEST)).isEmpty();
        target.receiveWhole(owner.stream(Optional.empty(), second.id()));

        // And the other way round
        Store plain = pools.open("c");
        plain.driver.create(Store.GUEST);
        assertThat(failure(owner.receive(plain.stream(Optional.empty(), plain.snapshot(3, 1).id()))))
                .contains("encrypt the datasets of all nodes, or none");
    }

    /** Does what a message says. */
    private static void follow(String command, String message) throws IOException {
        String quoted = message.substring(message.indexOf("'" + command) + 1);
        Pools.COMMANDS.run(List.of(quoted.substring(0, quoted.indexOf('\'')).split(" ")));
    }

    private static String failure(ReceiveOutcome outcome) {
        return ((ReceiveOutcome.Failed) outcome).detail();
    }

    private static Optional<String> unusable(ReceiveOutcome outcome) {
        return ((ReceiveOutcome.Stored) outcome).unusable();
    }

    /** ZFS forgets it when the history changes hands: the guest would lose its volume at the next mount. */
    @Test
    void aKeyThatSomebodyLoadedByHandIsNotEnoughForAPromotion() throws Exception {
        target.receiveWhole(owner.stream(Optional.empty(), snapshotWith("one", 1).id()));
        Pools.zfs("load-key", "-L", "file://" + key, pools.dataset("b", "replica"));

        assertThat(refusal(target.promote(2))).contains("does not know where its key is");

        assertThat(target.driver.hasLive(Store.GUEST)).isFalse();
    }

    @Test
    void aRawIncrementThatWasCutGoesOnAndOneBuildsOnABookmark() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(owner.stream(Optional.empty(), first.id()));
        StoredSnapshot second = snapshotWith("two", 2);
        byte[] increment = owner.stream(Optional.of(first.id()), second.id());
        target.receive(Arrays.copyOf(increment, increment.length * 3 / 4));
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        try (Increment resumed = owner.driver
                .resume(Store.GUEST, target.driver.resumable(Store.GUEST).orElseThrow())
                .orElseThrow()) {
            resumed.writeTo(rest);
        }
        assertThat(rest.size()).isLessThan(increment.length / 2);
        target.receiveWhole(rest.toByteArray());

        Pools.zfs("destroy", pools.dataset("a", "live@hf-1-2"));
        StoredSnapshot third = snapshotWith("three", 3);
        target.receiveWhole(owner.stream(Optional.of(second.id()), third.id()));

        tellTheTargetWhereTheKeyIs();
        target.promote(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    @Test
    void aGuestGoesThereAndBackWithBothNodesKnowingTheKey() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(owner.stream(Optional.empty(), first.id()));
        Files.writeString(owner.live().resolve("late"), "never left this node");
        tellTheTargetWhereTheKeyIs();
        target.promote(2);
        Files.writeString(target.live().resolve("since"), "written over there");
        StoredSnapshot next = target.snapshot(2, 1);

        owner.supersession(Steps.NONE).run(new Supersession.Command(Store.GUEST, 2, Store.LIFE, first.id()));
        owner.receiveWhole(target.stream(Optional.of(first.id()), next.id()));
        assertThat(owner.promote(3)).isInstanceOf(Promotion.Outcome.Promoted.class);

        assertThat(FileTrees.describe(owner.live())).isEqualTo(FileTrees.describe(target.live()));
        assertThat(owner.live().resolveSibling("aside").resolve("2-superseded/late")).hasContent("never left this node");
        assertThat(FileTrees.describe(pools.open("a").live())).isEqualTo(FileTrees.describe(target.live()));
    }

    private void tellTheTargetWhereTheKeyIs() throws IOException {
        Pools.zfs("set", Keys.LOCATION + "=file://" + key, pools.pool("b") + "/volumes");
    }

    private String keyStatus(String part) throws IOException {
        return Pools.zfs("get", "-H", "-o", "value", "keystatus", pools.dataset("b", part)).getFirst();
    }

    private List<String> datasetsOfTheTarget() throws IOException {
        return Pools.zfs("list", "-H", "-r", "-t", "all", "-o", "name,origin,mounted", pools.pool("b"));
    }

    private static String refusal(Promotion.Outcome outcome) {
        return ((Promotion.Outcome.Refused) outcome).refusal().detail();
    }

    private StoredSnapshot snapshotWith(String file, long sequence) throws IOException {
        byte[] bytes = new byte[2_000_000];
        new Random(file.hashCode()).nextBytes(bytes);
        Files.write(owner.live().resolve(file), bytes);
        return owner.snapshot(1, sequence);
    }
}
