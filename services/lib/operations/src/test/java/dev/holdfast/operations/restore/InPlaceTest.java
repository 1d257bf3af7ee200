package dev.holdfast.operations.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.imports.TargetNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code backup restore --replace}. */
class InPlaceTest {

    private static final GuestSpec SHOP = SmallCluster.shop("nodes: {preferred: [c, b]}");
    private static final InPlace.Patience NONE = new InPlace.Patience(Duration.ZERO, Duration.ZERO, Duration.ZERO);

    @TempDir
    private Path folder;

    private SmallCluster cluster;

    private void givenARunningGuestWithReplicas(String volumes) throws IOException {
        cluster = new SmallCluster(folder.resolve(volumes));
        cluster.declare(SHOP);
        cluster.ask(new OperatorCommand.RequestReplication("shop"));
        Files.writeString(cluster.row("shop"), "present");
    }

    private RestoreResult replace(String newest) throws Exception {
        InPlace inPlace = new InPlace(cluster.site(), "shop", NONE);
        String id = Optional.ofNullable(
                        inPlace.resuming(new Choice.Wish(null, null)).id())
                .orElse(newest);
        return inPlace.run(SmallCluster.backup(id, SHOP), false);
    }

    private GuestState shop() {
        return cluster.guest("shop").orElseThrow();
    }

    @Test
    void afterACutAtAnyStepTheSameCommandGoesOnAndNoOlderReplicaIsEverAllowed() throws Exception {
        // One fetch, before and after the order and each of three declarations, and one request. A cut after the last
        // one leaves nothing to do.
        for (int cut = 1; cut <= 9; cut++) {
            givenARunningGuestWithReplicas("cut" + cut);
            AtomicInteger left = new AtomicInteger(cut);
            cluster.atChange = () -> {
                requireSafe();
                if (left.decrementAndGet() == 0) {
                    throw new CancellationException();
                }
            };

            assertThatThrownBy(() -> replace("first")).isInstanceOf(CancellationException.class);
            replace(cut <= 2 ? "first" : "made-meanwhile");

            assertThat(cluster.row("shop")).hasContent("first");
            assertThat(cluster.node.volumes().resolve("shop/aside/before-restore/row"))
                    .hasContent("present");
            assertThat(cluster.driver.asides("shop")).hasSize(1);
            assertThat(cluster.fetches).isEqualTo(cut == 1 ? 2 : 1);
            assertThat(shop().spec()).isEqualTo(SHOP);
            assertThat(shop().runners()).hasSize(1);
            assertThat(Staging.note(cluster.node, "shop")).isEmpty();
        }
    }

    @Test
    void itWorksWhileThePreviousReleasesSchemasAreInForce() throws Exception {
        givenARunningGuestWithReplicas("a");
        cluster.hasOlderSchemas = true;

        replace("first");

        assertThat(cluster.row("shop")).hasContent("first");
    }

    @Test
    void anOrderOnTheLogIsVoidOnceAnotherBackupIsStaged() throws Exception {
        givenARunningGuestWithReplicas("a");
        cluster.atChange = () -> {
            if (shop().replacement() != null) {
                throw new CancellationException();
            }
        };
        assertThatThrownBy(() -> replace("first")).isInstanceOf(CancellationException.class);
        cluster.atChange = () -> {};
        try (Staging staging = new Staging(cluster.node, "shop")) {
            staging.stage(
                    RestoreNote.Purpose.REPLACE,
                    SmallCluster.backup("other", SmallCluster.shop("")),
                    null,
                    into -> Files.writeString(into.resolve("row"), "other"));
        }

        cluster.declare(SHOP);

        assertThat(cluster.row("shop")).hasContent("present");
    }

    private void requireSafe() {
        if (Files.exists(cluster.node.volumes().resolve("shop/aside/before-restore"))) {
            shop().replicas()
                    .forEach((node, replica) -> assertThat(replica.epoch() > 1
                                    || !shop().spec().nodes().allows(node))
                            .as("replica on " + node)
                            .isTrue());
        }
    }

    @Test
    void aRestoreThatWasKilledOrFailedNeverBecomesTheVolumeAndDoesNotStopTheGuest() throws Exception {
        givenARunningGuestWithReplicas("a");
        cluster.atChange = () -> {
            throw new CancellationException();
        };
        assertThatThrownBy(() -> replace("first")).isInstanceOf(CancellationException.class);
        assertThat(cluster.node.staged("shop").takeOver(Files.createDirectory(folder.resolve("empty"))))
                .isFalse();
        RestoreSite damaged = new RestoreSite(cluster, SmallCluster.CONFIG, cluster.node, cluster::say, (_, into) -> {
            assertThat(into).as("nothing of the killed one is trusted").isEmptyDirectory();
            throw new BackupException(BackupFailure.Kind.DAMAGED, "damaged");
        });

        assertThatThrownBy(() -> new InPlace(damaged, "shop", NONE).run(SmallCluster.backup("first", SHOP), false))
                .hasMessage("damaged");

        assertThat(shop().runners()).singleElement().matches(runner -> runner.epoch() == 1);
        assertThat(cluster.row("shop")).hasContent("present");
    }

    @Test
    void aNodeThatIsAwayIsAllowedOnlyOnceItHasTheRestoredData() throws Exception {
        givenARunningGuestWithReplicas("a");
        cluster.silence("c");

        assertThat(replace("first").notes()).singleElement().asString().contains("only on a, b: c has no replica");
        assertThat(shop().spec().nodes().allowed()).containsExactly("a", "b");

        Files.writeString(cluster.row("shop"), "written since");
        cluster.reached.add("c");
        RestoreResult again = replace("newer");
        assertThat(again.notes()).isEmpty();
        assertThat(again.sentence()).contains("This run changed no data");
        assertThat(shop().spec()).isEqualTo(SHOP);
        assertThat(cluster.row("shop")).hasContent("written since");
    }

    @Test
    void aRestoreThatWasFinishedByHandDoesNotComeBackWhenTheRulesChangeLater() throws Exception {
        for (String nodes : List.of("{preferred: [a]}", "{allowed: [a, b], preferred: [a]}")) {
            givenARunningGuestWithReplicas("a" + nodes.length());
            cluster.silence("c");
            replace("first");
            cluster.reached.add("c");
            GuestSpec later = SmallCluster.shop("nodes: " + nodes);
            cluster.declare(later);

            replace("newer");

            assertThat(cluster.row("shop")).hasContent("newer");
            assertThat(shop().spec()).isEqualTo(later);
        }
    }

    @Test
    void anUnfinishedRestoreDoesNotGoOnWithABackupThatIsNewerThanWasAskedFor() throws Exception {
        givenARunningGuestWithReplicas("a");
        cluster.silence("c");
        replace("first");
        InPlace inPlace = new InPlace(cluster.site(), "shop", NONE);
        Instant made = Instant.ofEpochSecond(100);
        List<Archive.Listed> listed = List.of(new Archive.Listed("first", made, made));

        assertThat(Choice.of("shop", inPlace.resuming(new Choice.Wish(null, made.plusSeconds(1))), listed, null)
                        .id())
                .isEqualTo("first");
        Choice.Wish earlier = inPlace.resuming(new Choice.Wish(null, made.minusSeconds(1)));
        assertThatThrownBy(() -> Choice.of("shop", earlier, listed, null)).hasMessageContaining("--backup ID");
    }

    @Test
    void anotherNodeThanTheLastWriterIsRefusedBeforeAnythingIsFetched() throws Exception {
        givenARunningGuestWithReplicas("a");
        RestoreSite onB = new RestoreSite(
                cluster,
                SmallCluster.CONFIG,
                new TargetNode("b", folder.resolve("b"), Optional.empty()),
                cluster::say,
                cluster.site().fetcher());

        assertThatThrownBy(() -> new InPlace(onB, "shop", NONE).run(SmallCluster.backup("first", SHOP), false))
                .hasMessageContaining("is on node a, not on b");
        assertThat(cluster.fetches).isZero();
    }
}
