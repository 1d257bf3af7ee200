package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.ScrubEvent;
import dev.holdfast.core.state.GuestState;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Predicate;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rot at both ends of the mirror of a running machine is found and healed, and the machine never stops. */
@Order(103)
@Tag("long")
class ScrubIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String STANDBY = "standby/system.raw/raw";
    private static final String LIVE = "live/system.raw";

    private TestCluster cluster;

    @Test
    void rotAtEitherEndOfAMirrorIsHealed() throws IOException {
        try (TestCluster started = VirtualMachineIT.machine()) {
            cluster = started;
            cluster.keepFromOthers();
            cluster.holdfast(0, "guest", "set", "vm", "replication.mode=synchronous");
            await("its mirror is in sync", guest -> guest.completeMirror().isPresent());
            String owner = cluster.owner();
            String mirror = cluster.guest().orElseThrow().mirror().node();
            assertThat(shown(owner).findValues("provenAt")).hasSize(2).allMatch(JsonNode::isNull);
            long unused = Files.size(file(owner, LIVE)) - (1 << 20);
            byte[] sound = sector(file(owner, LIVE), unused);

            rot(file(mirror, STANDBY), unused);
            Files.createFile(file(mirror, "scrub-now"));
            await(
                    "the standby is proven",
                    guest -> guest.replication().check(mirror, false).provenAt() != null);
            assertThat(shown(mirror).findValuesAsText("healedBlocks")).containsExactly("1");

            rot(file(owner, LIVE), unused);
            Files.createFile(file(owner, "scrub-now"));
            await(
                    "it has left its rotten disk",
                    guest -> guest.hasNewestVolumeOn(mirror)
                            && guest.liveCopies().size() == 1);

            assertThat(sector(file(mirror, LIVE), unused)).isEqualTo(sound);
            assertThat(sector(file(owner, STANDBY), unused)).isEqualTo(sound);
            assertThat(cluster.events(ScrubEvent.CopyDamaged.class))
                    .extracting("node")
                    .containsExactly(owner);
            assertThat(cluster.events(GuestEvent.RunnerDischarged.class))
                    .anyMatch(event -> event.summary().contains("it migrated live"));
            assertThat(cluster.holdfast(0, "events", "--guest", "vm"))
                    .contains("healed 1 damaged block", "system.raw is damaged near byte");
            assertThat(cluster.holdfast("status").text()).doesNotContain("is damaged near");
            cluster.proveSafety();
        }
    }

    /** What status says of the copies on that node. */
    private JsonNode shown(String node) {
        ArrayNode found = JsonNodeFactory.instance.arrayNode();
        for (JsonNode check : cluster.json(0, "status").getFirst().at("/guests/0/scrubs")) {
            if (check.get("node").asText().equals(node)) {
                found.add(check);
            }
        }
        return found;
    }

    private Path file(String node, String path) {
        return cluster.processes()
                .folder()
                .node(node)
                .volumes()
                .resolve(cluster.guest().orElseThrow().spec().storageName())
                .resolve(path);
    }

    private static byte[] sector(Path file, long offset) throws IOException {
        byte[] bytes = new byte[512];
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "r")) {
            disk.seek(offset);
            disk.readFully(bytes);
        }
        return bytes;
    }

    private static void rot(Path file, long offset) throws IOException {
        byte[] garbage = new byte[512];
        Arrays.fill(garbage, (byte) 0x5a);
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.seek(offset);
            disk.write(garbage);
        }
    }

    private void await(String what, Predicate<GuestState> condition) {
        cluster.await(what, PATIENCE, () -> cluster.guest().filter(condition).isPresent());
    }
}
