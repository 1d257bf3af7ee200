package dev.holdfast.storage.staging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.zfs.ZfsDriver;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A staged volume in the place of a live one. */
class ReplacementTest {

    private static final String GUEST = "shop";
    private static final Incarnation LIFE = new Incarnation(1, 1);

    @TempDir
    private Path folder;

    private VolumeDriver driver;
    private StagedVolume staged;
    private Replacement replacement;
    private VolumeReplacement logged;

    private void given(VolumeDriver kind, Optional<String> dataset) throws IOException {
        driver = kind;
        staged = StagedVolume.of(folder.resolve("a"), dataset, GUEST);
        replacement = new Replacement(folder.resolve("a"), dataset, GUEST);
        driver.create(GUEST);
        Files.writeString(row(), "present!");
        Files.writeString(staged.open().resolve("row"), "restored");
    }

    private void givenDirectories() throws IOException {
        given(DirectoryDriver.open(folder.resolve("a")), Optional.empty());
    }

    private void order() throws IOException {
        logged = new VolumeReplacement("1f2e", replacement.label(), 1);
    }

    @Test
    void anOrderIsCarriedOutOnceAndOnlyForTheDataThatItNames() throws IOException {
        givenDirectories();
        staged.complete();
        order();
        replacement.carryOut(driver, new VolumeReplacement("1f2e", "another", 1));
        replacement.carryOut(driver, null);
        assertThat(row()).hasContent("present!");

        replacement.carryOut(driver, logged);
        Files.writeString(staged.open().resolve("row"), "staged later");
        staged.complete();
        replacement.carryOut(driver, logged);

        assertThat(row()).hasContent("restored");
    }

    @Test
    void anOrderThatThePreviousReleaseLeftAsAFileIsCarriedOut() throws IOException {
        givenDirectories();
        staged.complete();
        Path file = Files.writeString(folder.resolve("a/.import/shop.replaces"), "1");

        replacement.carryOut(driver, null);

        assertThat(row()).hasContent("restored");
        assertThat(file).doesNotExist();
    }

    private Path row() {
        return driver.livePath(GUEST).resolve("row");
    }

    @Test
    void neitherAPartialVolumeNorOneWithoutAnOrderIsTaken() throws IOException {
        givenDirectories();
        order();
        replacement.carryOut(driver, logged);
        staged.complete();
        replacement.carryOut(driver, logged);

        assertThat(row()).hasContent("present!");
        assertThat(driver.asides(GUEST)).isEmpty();
        assertThat(replacement.cameAfter(1)).isFalse();
    }

    @Test
    void theLiveVolumeBecomesABranchAndReplicasFollowTheRestoredData() throws IOException {
        givenDirectories();
        isExchangedAndReplicated(DirectoryDriver.open(folder.resolve("b")));
        assertThat(folder.resolve("a/shop/aside/before-restore/row")).hasContent("present!");
    }

    @Test
    void anExchangeThatWasCutGoesOn() throws IOException {
        givenDirectories();
        staged.complete();
        order();
        driver.setAside(GUEST, Replacement.BRANCH, driver.divergence(GUEST, ""));
        replacement.carryOut(driver, logged);
        // The order outlived the exchange.
        order();
        replacement.carryOut(driver, logged);

        assertThat(row()).hasContent("restored");
        assertThat(driver.asides(GUEST)).hasSize(1);
    }

    @Test
    void anOrderIsVoidOnceTheGuestHasBeenElsewhere() throws IOException {
        givenDirectories();
        staged.complete();
        order();
        String snapshot = snapshot(2);
        driver.dropLiveHeldBy(GUEST, snapshot);
        driver.promote(GUEST, new LiveOrigin(3, LIFE, snapshot));

        replacement.carryOut(driver, logged);

        assertThat(row()).hasContent("present!");
    }

    @Test
    @Tag("long")
    void onZfsTheLiveDatasetBecomesABranchAndReplicasFollowTheRestoredData() throws IOException {
        ZfsCommand zfs = new ZfsCommand(Duration.ofSeconds(60));
        try {
            zfs.run(List.of("zpool", "list"));
        } catch (IOException missing) {
            Assumptions.abort("no ZFS here: " + missing.getMessage() + "; infra/ci/prepare installs and starts it");
        }
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "pools are made by root only");
        try (RandomAccessFile sparse =
                new RandomAccessFile(folder.resolve("pool").toFile(), "rw")) {
            sparse.setLength(128L << 20);
        }
        String pool = "hfrestore" + ProcessHandle.current().pid();
        zfs.run(List.of(
                "zpool",
                "create",
                "-O",
                "mountpoint=none",
                pool,
                folder.resolve("pool").toString()));
        try {
            given(
                    ZfsDriver.open(new ZfsDriver.Config(pool + "/a", folder.resolve("a"), "a")),
                    Optional.of(pool + "/a"));
            isExchangedAndReplicated(ZfsDriver.open(new ZfsDriver.Config(pool + "/b", folder.resolve("b"), "b")));
        } finally {
            zfs.runOnceFree(List.of("zpool", "destroy", pool));
        }
    }

    private void isExchangedAndReplicated(VolumeDriver other) throws IOException {
        String before = snapshot(1);
        send(before, other, List.of());
        staged.complete();
        order();

        replacement.carryOut(driver, logged);

        assertThat(row()).hasContent("restored");
        assertThat(replacement.cameAfter(1)).isTrue();
        assertThat(replacement.cameAfter(2)).isFalse();
        assertThat(driver.whyUnusable(GUEST)).isEmpty();
        assertThat(staged.stage()).isEqualTo(StagedVolume.Stage.NOTHING);
        assertThat(staged.isNew(driver.livePath(GUEST))).isFalse();
        assertThat(driver.asides(GUEST)).extracting(Aside::name).containsExactly("before-restore");
        String after = snapshot(2);
        send(after, other, List.of(before));
        other.promote(GUEST, new LiveOrigin(3, LIFE, after));
        assertThat(other.livePath(GUEST).resolve("row")).hasContent("restored");
    }

    private void send(String snapshot, VolumeDriver to, List<String> theirs) throws IOException {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        Optional<String> base =
                driver.bases(GUEST, snapshot).stream().filter(theirs::contains).findFirst();
        try (Increment increment = driver.increment(GUEST, base, snapshot)) {
            increment.writeTo(stream);
        }
        assertThat(to.receive(GUEST, new ByteArrayInputStream(stream.toByteArray())))
                .isInstanceOf(ReceiveOutcome.Stored.class);
    }

    private String snapshot(long epoch) {
        SnapshotOutcome outcome = driver.snapshot(new SnapshotRequest(
                GUEST, epoch, 1, "a", LIFE, () -> Duration.ZERO, Pause.NOT_RUNNING, Duration.ofSeconds(30)));
        return ((SnapshotOutcome.Taken) outcome).snapshot().id();
    }
}
