package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What release 0.4, commit 37155f88, stored opens whole. StoredJournalTest says what has happened in that cluster. At the end, all
 * its nodes were killed while the VM "counter" ran on b with its mirror on c.
 *
 * <p>That VM is only a boot sector. Twice a second it adds one to the first 32 bits of its second sector. The archive leaves out logs,
 * caches, Kafka's indexes and the folder "run". Its keys and passwords were made for this test.
 */
@NullMarked
@Tag("long")
class StoredSecureClusterIT {

    private static final String VM = "counter";
    private static final String TEXT = "written by release 0.4\n";
    private static final int TEXT_OFFSET = 512 * 1024;
    private static final int COUNT_OFFSET = 512;
    private static final int COUNT_OF_THE_LAST_SNAPSHOT = 413;
    private static final String TOTP_KEY = "ARNJ4XEV7PC2Y6KKHESBQ7K7UA4DP2H3";
    private static final String RECOVERY_CODE = "2U6P-7DGT-RVH3-P5YV";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Path folder =
            Path.of("target", "e2e", "fourth-" + System.nanoTime()).toAbsolutePath();
    private final Path data = folder.resolve("data");

    @Test
    void itHasTheMirroredWritesTheBackupAndTheSecondFactorAndReplaysBeforeAndAfterItsUpgrade() throws Exception {
        Authenticator.orSkip();
        unpack();
        int written = count(liveDisk("b"));
        assertThat(written).isGreaterThan(COUNT_OF_THE_LAST_SNAPSHOT + 100);

        // Without b, the newest writes are only in the write log on c.
        LocalMachines nodes = SharedMachines.on(data, folder.resolve("evidence"));
        try {
            nodes.start("a");
            nodes.start("c");
            assertThat(Waiting.until(this::stopWaitingForB, PATIENCE)).isTrue();
            // The disk is there before its write log is replayed, so only the start says that the promotion is
            // complete.
            Path monitor = MachineSockets.of(nodes.cluster().folder().node("c").run(), VM)
                    .monitor();
            assertThat(Waiting.until(() -> Files.exists(monitor), PATIENCE))
                    .as("c starts the VM from its mirror")
                    .isTrue();
            assertThat(count(liveDisk("c"))).isGreaterThanOrEqualTo(written - 1);
            checkTheWholeCluster(nodes);
        } finally {
            SharedMachines.end();
        }
    }

    /** After a cold start, the VM would wait three minutes for its own node. */
    private boolean stopWaitingForB() {
        String[] arguments = {"guest", "accept-loss", VM, "--why", "b stays off", "--data", data.toString()};
        return Holdfast.commandLineFor(arguments).execute(arguments) == ExitCode.OK;
    }

    private void checkTheWholeCluster(LocalMachines nodes) throws Exception {
        try (TestCluster cluster = TestCluster.on(nodes, "files")) {
            cluster.keepFromOthers();
            assertThat(cluster.served(8080, "/kept.txt")).isEqualTo(TEXT);
            assertThat(text(liveDisk("c"))).isEqualTo(TEXT);
            cluster.await(
                    "the VM is mirrored again",
                    PATIENCE,
                    () -> cluster.state()
                            .map(state -> state.guests().get(VM))
                            .flatMap(guest -> guest.completeMirror())
                            .isPresent());
            assertThat(cluster.holdfast(ExitCode.OK, "guest", "snapshots", VM)).contains("before-upgrade");
            checkTheBackup(cluster);
            checkTheSecondFactor();
            cluster.proveSafety();

            assertThat(cluster.holdfast(ExitCode.OK, "schemas", "register")).contains("are in force now");
            assertThat(cluster.state().orElseThrow().rulesInForce()).isEqualTo(RulesVersion.NEWEST);
            cluster.proveSafety();
        }
    }

    private void checkTheBackup(TestCluster cluster) throws IOException {
        Path restored = folder.resolve("restored");
        cluster.holdfast(ExitCode.OK, "backup", "restore", VM, "--to", restored.toString());

        assertThat(text(restored.resolve("data/system.raw"))).isEqualTo(TEXT);
        assertThat(count(restored.resolve("data/system.raw"))).isBetween(1, COUNT_OF_THE_LAST_SNAPSHOT);
    }

    private void checkTheSecondFactor() throws Exception {
        assertThat(asOncall(ExitCode.FAILED, "guest", "stop", "crashes")).contains("holdfast login");
        asOncall(ExitCode.OK, "login", "--code", RECOVERY_CODE);
        String code = Command.run(0, folder, List.of("oathtool", "--totp", "--base32", TOTP_KEY));
        asOncall(ExitCode.OK, "login", "--code", code.strip());
        asOncall(ExitCode.OK, "guest", "stop", "crashes");
    }

    private String asOncall(int expected, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("env", "HOLDFAST_NO_BUILD=1", "HOLDFAST_USER=oncall", "./holdfast"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data.toString()));
        return Command.run(expected, Path.of(".."), command);
    }

    /** The backup target is a folder in the archive, so the nodes get its new path. */
    private void unpack() throws IOException, InterruptedException {
        Path archive = Path.of("src/test/resources/cluster-of-37155f88.tar.xz").toAbsolutePath();
        Command.run(0, Files.createDirectories(folder), List.of("tar", "-xpf", archive.toString()));
        for (String node : List.of("a", "b", "c")) {
            Path target = data.resolve(node).resolve("backup/targets/vault.yaml");
            Files.writeString(
                    target,
                    Files.readString(target).replaceFirst("address: .*", "address: " + folder.resolve("vault")));
        }
    }

    private Path liveDisk(String node) {
        return data.resolve(node).resolve("volumes/" + VM + "/live/system.raw");
    }

    private static int count(Path disk) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(disk))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt(COUNT_OFFSET);
    }

    private static String text(Path disk) throws IOException {
        return new String(Files.readAllBytes(disk), TEXT_OFFSET, TEXT.length(), StandardCharsets.US_ASCII);
    }
}
