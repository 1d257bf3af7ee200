package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.storage.volume.RunningDisks.Copying;
import dev.holdfast.storage.volume.TrackedDisks;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What QEMU is told when a copy does not go as it should; {@link MachineDisksTest} has a real one. */
class QemuCopyingTest {

    private static final Snapshot BASE = new Snapshot("s", 4, 7, Duration.ZERO, "a", new Incarnation(1, 1));
    private static final String RUNS = "{\"status\": \"running\"}";

    @TempDir
    private Path folder;

    private final List<String> told = new CopyOnWriteArrayList<>();
    /** By command; what is not here succeeds. The last of several is given again and again. */
    private final Map<String, List<String>> answers = new HashMap<>(Map.of("query-status", List.of(RUNS)));
    private ServerSocketChannel server;

    @BeforeEach
    void listen() throws IOException {
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(folder.resolve("qmp")));
        Thread.ofVirtual().start(this::serve);
    }

    @AfterEach
    void end() throws IOException {
        server.close();
    }

    @Test
    void whatAnEarlierServiceLeftIsEndedAndOnlyTheBitmapOfTheNewestSnapshotCounts() throws Exception {
        answers.put("query-jobs", List.of(
                "[{\"id\": \"holdfast-disk0\", \"status\": \"running\"}, {\"id\": \"a-person's\", \"status\": \"running\"}]",
                "[{\"id\": \"holdfast-disk0\", \"status\": \"concluded\", \"error\": \"Operation canceled\"}]", "[]"));
        answers.put("query-block", List.of("[{\"device\": \"disk0\", \"inserted\": {\"dirty-bitmaps\": ["
                + "{\"name\": \"holdfast-disk0-4-7\", \"count\": 65536}, {\"name\": \"holdfast-disk0-4-8\", \"count\": 5}, "
                + "{\"name\": \"a-person's\", \"count\": 1}]}}]"));

        try (Copying copying = open()) {
            assertThat(copying.written("system.raw")).hasValue(65536);
        }

        assertThat(told).filteredOn(command -> command.contains("job-")).hasSize(2)
                .first().asString().contains("job-cancel", "holdfast-disk0");
        assertThat(told).filteredOn(command -> command.contains("bitmap-remove")).singleElement().asString()
                .contains("\"disk0\"", "holdfast-disk0-4-8");
    }

    @Test
    void aCopyThatFailedIsNoneAndItsJobIsEnded() throws Exception {
        answers.put("query-jobs", List.of("[]",
                "[{\"id\": \"holdfast-disk0\", \"status\": \"concluded\", \"error\": \"No space left on device\"}]",
                "[{\"id\": \"holdfast-disk0\", \"status\": \"concluded\", \"error\": \"No space left on device\"}]", "[]"));

        try (Copying copying = open()) {
            copying.prepare("system.raw", folder.resolve("image"), true);
            copying.begin(4, 8);
            assertThatThrownBy(copying::await).hasMessage("QEMU could not copy the disks: No space left on device");
        }

        assertThat(told).anyMatch(command -> command.contains("job-dismiss")).noneMatch(command -> command.contains("\"cont\""));
    }

    @Test
    void aMachineThatMovesIsLeftAlone() throws Exception {
        answers.put("query-jobs", List.of("[]", "[{\"id\": \"holdfast-disk0\", \"status\": \"running\"}]",
                "[{\"id\": \"holdfast-disk0\", \"status\": \"running\"}]", "[]"));
        answers.put("query-migrate", List.of("{}", "{}", "{\"status\": \"active\"}"));

        try (Copying copying = open()) {
            copying.prepare("system.raw", folder.resolve("image"), true);
            copying.begin(4, 8);
            assertThatThrownBy(copying::await).hasMessage("the machine is moving to another node");
        }
        assertThat(told).anyMatch(command -> command.contains("job-cancel"));

        answers.put("query-status", List.of("{\"status\": \"inmigrate\"}"));
        assertThatThrownBy(this::open).hasMessage("the machine is not ready to be copied (QEMU: inmigrate)");
    }

    private Copying open() throws IOException {
        return QemuCopying.begin(
                new MonitorDialog(folder.resolve("qmp"), Duration.ofSeconds(20)), Map.of("system.raw", "disk0"),
                _ -> TrackedDisks.markOf(BASE.epoch(), BASE.sequence()),
                new PauseLog(folder, "vm", 1));
    }

    private void serve() {
        while (server.isOpen()) {
            try (SocketChannel client = server.accept(); Scanner commands = new Scanner(Channels.newInputStream(client))) {
                client.write(StandardCharsets.UTF_8.encode("{\"QMP\": {}}\n"));
                while (commands.hasNextLine()) {
                    String command = commands.nextLine();
                    told.add(command);
                    client.write(StandardCharsets.UTF_8.encode("{\"return\": " + answer(command.split("\"")[3]) + "}\n"));
                }
            } catch (IOException closed) {
                // By the test.
            }
        }
    }

    private String answer(String command) {
        List<String> left = answers.getOrDefault(command, List.of(command.startsWith("query-jobs") ? "[]" : "{}"));
        if (left.size() > 1) {
            answers.put(command, left.subList(1, left.size()));
        }
        return left.getFirst();
    }
}
