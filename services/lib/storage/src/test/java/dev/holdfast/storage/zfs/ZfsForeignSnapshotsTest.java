package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.manifest.FileTrees;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tools that take snapshots of everything in a pool take them of replicas too. */
@Tag("long")
class ZfsForeignSnapshotsTest extends OwnerAndTarget {

    @Test
    void snapshotsThatHoldNothingNewAreGivenUpForTheNextIncrement() throws Exception {
        StoredSnapshot last = snapshotWith("one", 1);
        target.receiveWhole(stream(Optional.empty(), last));
        for (int sequence = 2; sequence <= 4; sequence++) {
            Pools.zfs("snapshot", pools.dataset("b", "replica@autosnap_hourly-" + sequence));
            Pools.zfs("snapshot", pools.dataset("b", "replica@autosnap_daily-" + sequence));
            StoredSnapshot next = snapshotWith("file-" + sequence, sequence);
            target.receiveWhole(stream(Optional.of(last), next));
            last = next;
        }

        assertThat(parts()).containsExactly("replica");
        assertThat(snapshots("replica")).containsExactly("hf-1-1", "hf-1-2", "hf-1-3", "hf-1-4");
        assertThat(target.promote(2)).isInstanceOf(Promotion.Outcome.Promoted.class);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    @Test
    void soAreThoseOfChildren() throws Exception {
        for (String child : List.of("data", "log")) {
            Pools.zfs("create", pools.dataset("a", "live/" + child));
            Files.writeString(owner.live().resolve(child).resolve("file"), child);
        }
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(stream(Optional.empty(), first));
        Pools.zfs("snapshot", "-r", pools.dataset("b", "replica@autosnap_hourly"));
        Pools.zfs("snapshot", pools.dataset("b", "replica/log@autosnap_log"));
        StoredSnapshot second = snapshotWith("log/two", 2);

        target.receiveWhole(stream(Optional.of(first), second));

        assertThat(parts()).containsExactly("replica");
        assertThat(snapshots("replica/log")).containsExactly("hf-1-1", "hf-1-2");
        target.promote(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    @Test
    void aSnapshotThatAPersonTookStays() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(stream(Optional.empty(), first));
        Pools.zfs("snapshot", pools.dataset("b", "replica@before-upgrade"));
        StoredSnapshot second = snapshotWith("two", 2);

        target.receiveWhole(stream(Optional.of(first), second));

        assertThat(snapshots("branch-1")).containsExactly("before-upgrade");
        target.promote(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    @Test
    void whatSomebodyWroteAndHasASnapshotOfStays() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(stream(Optional.empty(), first));
        writeToTheReplica("precious");
        Pools.zfs("snapshot", pools.dataset("b", "replica@autosnap_hourly"));
        StoredSnapshot second = snapshotWith("two", 2);

        target.receiveWhole(stream(Optional.of(first), second));

        assertThat(parts()).containsExactly("branch-1", "replica");
        assertThat(snapshots("branch-1")).containsExactly("autosnap_hourly");
        target.promote(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    /** Nothing of it is in a snapshot: it would be gone without a trace. */
    @Test
    void soDoesWhatWasWrittenAfterThem() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(stream(Optional.empty(), first));
        Pools.zfs("snapshot", pools.dataset("b", "replica@autosnap_hourly"));
        writeToTheReplica("precious");
        StoredSnapshot second = snapshotWith("two", 2);

        target.receiveWhole(stream(Optional.of(first), second));

        assertThat(parts()).containsExactly("branch-1", "replica");
        assertThat(Long.parseLong(Pools.zfs(
                        "get", "-Hp", "-o", "value", "usedbydataset", pools.dataset("b", "branch-1")).getFirst()))
                .isPositive();
    }

    @Test
    void soDoesASnapshotThatSomebodyHoldsOrHasClonedAnywhere() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(stream(Optional.empty(), first));
        Pools.zfs("snapshot", pools.dataset("b", "replica@autosnap_held"));
        Pools.zfs("hold", "mine", pools.dataset("b", "replica@autosnap_held"));
        StoredSnapshot second = snapshotWith("two", 2);
        target.receiveWhole(stream(Optional.of(first), second));
        assertThat(snapshots("branch-1")).containsExactly("autosnap_held");

        Pools.zfs("snapshot", pools.dataset("b", "replica@autosnap_cloned"));
        Pools.zfs("clone", pools.dataset("b", "replica@autosnap_cloned"), pools.pool("b") + "/elsewhere");
        StoredSnapshot third = snapshotWith("three", 3);
        target.receiveWhole(stream(Optional.of(second), third));
        assertThat(snapshots("branch-2")).containsExactly("autosnap_cloned");

        Pools.zfs("release", "mine", pools.dataset("b", "branch-1@autosnap_held"));
        target.promote(2);
        assertThat(FileTrees.describe(target.live())).isEqualTo(FileTrees.describe(owner.live()));
    }

    @Test
    void aReplicaAsksToBeLeftAloneAndALiveVolumeDoesNot() throws Exception {
        StoredSnapshot first = snapshotWith("one", 1);
        target.receiveWhole(stream(Optional.empty(), first));
        assertThat(autoSnapshot("replica")).isEqualTo("false");

        Pools.zfs("inherit", "com.sun:auto-snapshot", pools.dataset("b", "replica"));
        pools.open("b");
        assertThat(autoSnapshot("replica")).as("of an earlier release").isEqualTo("false");

        target.promote(2);
        assertThat(autoSnapshot("live")).isEqualTo("-");
    }

    private String autoSnapshot(String part) throws IOException {
        return Pools.zfs("get", "-H", "-o", "value", "com.sun:auto-snapshot", pools.dataset("b", part)).getFirst();
    }

    private List<String> parts() throws IOException {
        return names("filesystem", "-d", "1", pools.dataset("b", "")).skip(1).toList();
    }

    private List<String> snapshots(String part) throws IOException {
        return names("snapshot", "-d", "1", pools.dataset("b", part)).toList();
    }

    /** Their last words. */
    private static Stream<String> names(String type, String... arguments) throws IOException {
        List<String> command = new java.util.ArrayList<>(List.of("list", "-H", "-r", "-t", type, "-o", "name"));
        command.addAll(List.of(arguments));
        return Pools.zfs(command.toArray(String[]::new)).stream().map(name -> name.replaceAll(".*[/@]", ""));
    }

    private StoredSnapshot snapshotWith(String file, long sequence) throws IOException {
        byte[] bytes = new byte[50_000];
        new Random(file.hashCode()).nextBytes(bytes);
        Files.write(owner.live().resolve(file), bytes);
        return owner.snapshot(1, sequence);
    }
}
