package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A guest is renamed and another one's data is deleted while a node is off, and new guests take both names. */
@Tag("long")
@Order(23)
class RenameIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private TestCluster cluster;

    @Test
    void noRowIsLostAndTheNodeThatReturnsDeletesOnlyWhatWasMeant() throws Exception {
        try (TestCluster shared = TestCluster.withDatabase("ledger", Duration.ofSeconds(2))) {
            cluster = shared;
            List<String> nodes = cluster.machines().config().nodes();
            String owner = cluster.owner();
            String off =
                    nodes.stream().filter(node -> !node.equals(owner)).toList().getLast();
            add("scrap", owner, "first");
            awaitReplica("scrap", off);
            cluster.beginLoad();
            cluster.kill(off);

            assertThat(cluster.holdfast(2, "guest", "remove", "scrap", "--delete-data"))
                    .contains("--yes");
            assertThat(cluster.holdfast(0, "guest", "remove", "scrap", "--delete-data", "--yes"))
                    .contains("Node " + off + " is off");
            add("scrap", owner, "second");
            assertThat(cluster.holdfast(2, "guest", "rename", "ledger", "books"))
                    .contains("--yes");
            cluster.holdfast(0, "guest", "rename", "ledger", "books", "--yes");
            add("ledger", owner, "other");
            assertThat(volumes(off).resolve("scrap")).exists();

            cluster.start(off);
            List.of("books", "scrap", "ledger").forEach(guest -> awaitReplica(guest, off));
            cluster.await(
                    "the data is deleted",
                    PATIENCE,
                    () -> cluster.state()
                            .filter(state -> state.storage().deletions().isEmpty())
                            .isPresent());
            for (String guest : List.of("books", "scrap")) {
                cluster.holdfast(0, "guest", "switchover", guest, "--to", off);
            }
            List.of("books", "scrap").forEach(guest -> awaitAnswer(guest, off));

            assertThat(cluster.load().check(PATIENCE).rowsLost()).isZero();
            assertThat(nodes).noneMatch(node -> Files.exists(volumes(node).resolve("scrap")));
            assertThat(live("scrap", off).toFile().list()).containsExactly("second");
            assertThat(live("ledger", owner).toFile().list()).containsExactly("other");
            assertThat(cluster.holdfast(0, "events", "--guest", "books", "--all"))
                    .containsOnlyOnce("ledger declared")
                    .contains("ledger is renamed to books");
            assertThat(cluster.holdfast(0, "events", "--guest", "ledger", "--all"))
                    .doesNotContain("books");
            cluster.proveSafety();
        }
    }

    @Test
    @Tag("release")
    void backupsAndReceiptsGoWithTheGuest() throws Exception {
        TestTarget vault = TestTarget.create();
        try (TestCluster shared = TestCluster.withDatabase("diary", Duration.ofSeconds(2))) {
            cluster = shared;
            cluster.keepFromOthers();
            Path file = vault.writeFile(cluster.folder().resolve("vault.yaml"));
            cluster.holdfast(0, "backup", "target", "set", file.toString());
            String first = cluster.owner();
            cluster.holdfast(0, "guest", "switchover", "diary");
            cluster.awaitAnsweringElsewhere(first);
            String owner = cluster.owner();
            Files.writeString(live("diary", owner).resolve("letter"), "before");
            cluster.holdfast(0, "guest", "set", "diary", "backup.to=vault", "backup.prove=none");
            String before = backUp("diary");

            cluster.holdfast(0, "guest", "rename", "diary", "notes", "--yes");
            add("diary", owner, "other");
            cluster.holdfast(0, "guest", "set", "diary", "backup.to=vault", "backup.prove=none");
            awaitAnswer("notes", owner);
            Files.writeString(live("notes", owner).resolve("letter"), "after");
            String after = backUp("notes");
            String other = backUp("diary");

            assertThat(cluster.holdfast(0, "backup", "list", "notes", "-o", "json"))
                    .contains(before, after)
                    .doesNotContain(other, "\"atTarget\":false", "\"onLog\":false");
            assertThat(cluster.holdfast(0, "backup", "list", "diary", "-o", "json"))
                    .contains(other)
                    .doesNotContain(before, after);
            assertThat(cluster.holdfast(0, "receipt", "notes")).contains(first, owner);
            cluster.holdfast(2, "receipt", "diary");
            assertThat(cluster.holdfast(0, "why", "notes")).contains("stop on " + owner, "renamed to notes");
            assertThat(cluster.holdfast(0, "timeline", "--guest", "notes", "--all"))
                    .contains("diary: promote replica");

            cluster.holdfast(0, "backup", "restore", "notes", "--replace", "--backup", before, "--why", "test");
            assertThat(live("notes", owner).resolve("letter")).hasContent("before");
            cluster.holdfast(0, "guest", "remove", "notes", "--delete-data", "--yes");
            assertThat(volumes(owner).resolve("diary")).doesNotExist();
            cluster.holdfast(0, "backup", "restore", "notes", "--backup", after, "--node", owner);
            assertThat(live("notes", owner).resolve("letter")).hasContent("after");
            cluster.proveSafety();
        }
    }

    private String backUp(String guest) {
        return cluster.json(0, "backup", "now", guest).getLast().get("id").asText();
    }

    /** A guest that writes one file. */
    private void add(String name, String node, String file) throws IOException {
        Path spec = Files.writeString(cluster.folder().resolve(name + ".yaml"), """
                name: %s
                command: [sh, -c, "echo > %s; exec sleep 3600"]
                port: 1
                probe: {kind: command, command: ["true"], interval: 1s}
                replication: {interval: 2s}
                nodes: {preferred: [%s]}
                """.formatted(name, file, node));
        assertThat(cluster.holdfast(0, "guest", "add", spec.toString())).doesNotContain("continues");
    }

    private void awaitReplica(String name, String node) {
        cluster.await(
                node + " has a replica of " + name,
                PATIENCE,
                () -> guest(name)
                        .filter(guest -> guest.phase() instanceof GuestPhase.Running running
                                && guest.replicas().containsKey(node)
                                && guest.replicas().get(node).epoch()
                                        == running.runner().epoch())
                        .isPresent());
    }

    private void awaitAnswer(String name, String node) {
        cluster.await(
                name + " answers on " + node,
                PATIENCE,
                () -> guest(name)
                        .filter(guest -> guest.phase() instanceof GuestPhase.Running running
                                && running.answering()
                                && guest.mayRunOn(node))
                        .isPresent());
    }

    private Optional<GuestState> guest(String name) {
        return cluster.state().map(state -> state.guests().get(name));
    }

    private Path volumes(String node) {
        return cluster.processes().folder().node(node).volumes();
    }

    private Path live(String name, String node) {
        return volumes(node)
                .resolve(guest(name).orElseThrow().spec().storageName())
                .resolve("live");
    }
}
