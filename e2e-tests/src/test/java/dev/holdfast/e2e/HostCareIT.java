package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.setup.local.Blueprint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a cluster on ZFS does about a host's memory, its pool, a restore that could not start, and a forgotten maintenance. */
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HostCareIT {
    @RegisterExtension
    static final TestPools POOLS = new TestPools();

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private TestCluster cluster;

    @BeforeAll
    void start() throws IOException {
        assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        Optional<String> dataset = Optional.of(POOLS.pools().dataset());
        cluster = TestCluster.withoutGuests(
                "care", new Blueprint("care", List.of("a", "b", "c"), "default", Optional.empty(), dataset, false));
        cluster.keepFromOthers();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            try (TestCluster started = cluster) {
                started.proveSafety();
            }
        }
    }

    @Test
    @Order(1)
    void aMachineWaitsForMemoryThatItsHostKeepsAndTheLowerPriorityWouldEndFirst() throws IOException {
        long halfMiB = NodeMemory.now().total() * 495 / 1000 >> 20;
        addMachine("ward", halfMiB, "priority: 10");
        awaitAnswering("ward");

        addMachine("trial", halfMiB, "priority: 1");

        awaitText("for itself", "why", "trial");
        assertThat(guest("trial").runners()).isEmpty();

        AtomicFile.replace(cluster.processes().folder().node("a").hostYaml(), "overcommitMemory: true\n");

        awaitAnswering("trial");
        cluster.await("the lower priority would end first", PATIENCE, () -> "1000".equals(score("trial")));
        assertThat(score("ward")).isEqualTo("0");
        cluster.holdfast(0, "guest", "remove", "trial");
        cluster.holdfast(0, "guest", "remove", "ward");
    }

    @Test
    @Order(2)
    void aRestoreThatCouldNotStartIsRefusedBeforeItFetches() throws IOException {
        Path vault = TestTarget.create().writeFile(cluster.folder().resolve("vault.yaml"));
        cluster.holdfast(0, "backup", "target", "set", vault.toString());
        addMachine("office", 64, "backup: {to: vault, prove: none}");
        cluster.await(
                "it has a backup",
                PATIENCE,
                () -> guest("office").backupsOrNone().newest().isPresent());
        cluster.holdfast(0, "guest", "remove", "office");
        cluster.await("it is gone", PATIENCE, () -> guest("office") == null);

        assertThat(restore(1, "--check", "--set", "machine.network=[{bridge: br9}]"))
                .contains("no bridge 'br9'");
        assertThat(restore(1, "--check", "--set", "machine.type=pc-q35-99.0"))
                .contains("could not start", "pc-q35-99.0");
        assertThat(restore(1, "--set", "machine.memory=1000GiB")).contains("could not start", "memory");
        assertThat(guest("office")).isNull();
        restore(0, "--check");
    }

    @Test
    @Order(3)
    void doctorNamesAPoolWithoutRedundancyOrAScrub() throws IOException {
        String pool = POOLS.pools().pool("b");
        assertThat(text("doctor")).contains("zpool scrub " + pool).doesNotContain("without redundancy");
        Path lone = POOLS.folder().resolve("lone");
        TestPools.run("truncate", "-s", "128M", lone.toString());

        TestPools.run("zpool", "add", "-f", pool, lone.toString());
        TestPools.run("zpool", "scrub", pool);

        awaitText("pool " + pool + " has a disk without redundancy", "doctor");
        cluster.await("the scrub counts", PATIENCE, () -> !text("doctor").contains("zpool scrub " + pool));
    }

    /** With -Dholdfast.long=true it waits for the hour to pass. */
    @Test
    @Order(4)
    void maintenanceDoesNotHideAVoterThatStaysOff() throws IOException {
        try (AlertReceivers receivers = new AlertReceivers()) {
            cluster.holdfast(
                    0,
                    "alerts",
                    "set",
                    receivers.describe(cluster.folder().resolve("alerts.yaml")).toString());
            cluster.holdfast(0, "node", "maintenance", "on", "c");

            cluster.kill("c");

            cluster.awaitLiveness("c", Liveness.FENCED);
            cluster.await("the hour runs", PATIENCE, () -> {
                // A trouble that is only watched is published with the next decision.
                cluster.ask(new OperatorCommand.BeginMaintenance("c"));
                return trouble(TroubleId.Kind.LONG_OFF).isPresent();
            });
            assertThat(trouble(TroubleId.Kind.LONG_MAINTENANCE)).isPresent();
            assertThat(receivers.got("trouble", "node/c")).isEmpty();
            if (Boolean.getBoolean("holdfast.long")) {
                cluster.await(
                        "people are told",
                        Duration.ofMinutes(65),
                        () -> !receivers.got("trouble", "node/c").isEmpty());
                assertThat(receivers.got("trouble", "node/c").toString()).contains("has been off for an hour");
            }
        }
    }

    /** Its disk is empty, so it touches hardly any of its memory. */
    private void addMachine(String name, long memoryMiB, String more) throws IOException {
        Path file = Files.writeString(cluster.folder().resolve(name + ".yaml"), """
                name: %s
                machine: {memory: %dMiB, accelerator: emulated, disks: [{file: system.raw, size: 8MiB}]}
                volume: zfs
                port: 80
                probe: {kind: command, command: [/bin/true]}
                stopGrace: 1s
                nodes: {allowed: [a]}
                %s
                """.formatted(name, memoryMiB, more));
        cluster.holdfast(0, "guest", "add", file.toString());
    }

    private String restore(int expected, String... options) {
        Stream<String> command = Stream.of("backup", "restore", "office", "--node", "b", "--set", "nodes.allowed=[b]");
        return cluster.holdfast(
                expected, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    private String score(String name) {
        ProcessHandle qemu = cluster.guestProcesses("a").stream()
                .flatMap(process -> ProcessHandle.of(process.pid()).stream())
                .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                .filter(process -> process.info().commandLine().orElse("").contains("/" + name + "/"))
                .findFirst()
                .orElseThrow();
        try {
            return Files.readString(Path.of("/proc/" + qemu.pid(), "oom_score_adj"))
                    .strip();
        } catch (IOException ended) {
            throw new UncheckedIOException(ended);
        }
    }

    private Optional<Trouble> trouble(TroubleId.Kind kind) {
        return cluster.state().flatMap(state -> state.attention().trouble(new TroubleId(kind, "c")));
    }

    private GuestState guest(String name) {
        return cluster.state().orElseThrow().guests().get(name);
    }

    private void awaitAnswering(String name) {
        cluster.await(name + " answers", PATIENCE, () -> guest(name) != null && GuestFindings.answers(guest(name)));
    }

    private void awaitText(String text, String... command) {
        cluster.await(text, PATIENCE, () -> text(command).contains(text));
    }

    private String text(String... command) {
        return cluster.holdfast(command).text().replaceAll("\\s+", " ");
    }
}
