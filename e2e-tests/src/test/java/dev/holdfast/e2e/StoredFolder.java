package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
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
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The folder of a cluster with access control, as a release has stored it. All its nodes were killed while the VM "counter" ran on b with
 * its mirror on c.
 *
 * <p>That VM is only a boot sector. Twice a second it adds one to the first 32 bits of its second sector. The archive leaves out logs,
 * caches, Kafka's indexes and the folder "run". Its keys and passwords were made for the test.
 *
 * @param text what the release wrote into the VM's disk, and into the file kept.txt of the guest "files"
 */
@NullMarked
record StoredFolder(Path folder, String text) {

    static final String VM = "counter";

    private static final int TEXT_OFFSET = 512 * 1024;
    private static final int COUNT_OFFSET = 512;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** The backup target is a folder in the archive, so the nodes get its new path. */
    static StoredFolder unpack(String release, String commit) throws IOException, InterruptedException {
        Path folder = Path.of("target", "e2e", commit + "-" + System.nanoTime()).toAbsolutePath();
        Path archive = Path.of("src/test/resources/cluster-of-" + commit + ".tar.xz");
        Command.run(
                0,
                Files.createDirectories(folder),
                List.of("tar", "-xpf", archive.toAbsolutePath().toString()));
        for (String node : List.of("a", "b", "c")) {
            Path target = folder.resolve("data").resolve(node).resolve("backup/targets/vault.yaml");
            Files.writeString(
                    target,
                    Files.readString(target).replaceFirst("address: .*", "address: " + folder.resolve("vault")));
        }
        return new StoredFolder(folder, "written by release " + release + "\n");
    }

    Path data() {
        return folder.resolve("data");
    }

    /** Without b, the VM's newest writes are only in the write log on c. The caller ends the {@link SharedMachines}. */
    LocalMachines startFromTheMirror(int countOfTheLastSnapshot) throws IOException {
        int written = count(liveDisk("b"));
        assertThat(written).isGreaterThan(countOfTheLastSnapshot + 100);
        LocalMachines nodes = SharedMachines.on(data(), folder.resolve("evidence"));
        nodes.start("a");
        nodes.start("c");
        assertThat(Waiting.until(this::stopWaitingForB, PATIENCE)).isTrue();
        // The disk is there before its write log is replayed, so only the start says that the promotion is complete.
        Path monitor =
                MachineSockets.of(nodes.cluster().folder().node("c").run(), VM).monitor();
        assertThat(Waiting.until(() -> Files.exists(monitor), PATIENCE))
                .as("c starts the VM from its mirror")
                .isTrue();
        assertThat(count(liveDisk("c"))).isGreaterThanOrEqualTo(written - 1);
        return nodes;
    }

    /** After a cold start, the VM would wait three minutes for its own node. */
    private boolean stopWaitingForB() {
        String[] arguments = {"guest", "accept-loss", VM, "--why", "b stays off", "--data", data().toString()};
        return Holdfast.commandLineFor(arguments).execute(arguments) == ExitCode.OK;
    }

    /** Both guests have their data, and the VM has its mirror, its named snapshot and its backup. */
    void checkGuests(TestCluster cluster, int countOfTheLastSnapshot) throws Exception {
        assertThat(cluster.served(8080, "/kept.txt")).isEqualTo(text);
        assertThat(textOf(liveDisk("c"))).isEqualTo(text);
        cluster.await(
                "the VM is mirrored again",
                PATIENCE,
                () -> cluster.state()
                        .map(state -> state.guests().get(VM))
                        .flatMap(guest -> guest.completeMirror())
                        .isPresent());
        assertThat(cluster.holdfast(ExitCode.OK, "guest", "snapshots", VM)).contains("before-upgrade");

        Path restored = folder.resolve("restored");
        cluster.holdfast(ExitCode.OK, "backup", "restore", VM, "--to", restored.toString());
        assertThat(textOf(restored.resolve("data/system.raw"))).isEqualTo(text);
        assertThat(count(restored.resolve("data/system.raw"))).isBetween(1, countOfTheLastSnapshot);
    }

    private Path liveDisk(String node) {
        return data().resolve(node).resolve("volumes/" + VM + "/live/system.raw");
    }

    private static int count(Path disk) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(disk))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt(COUNT_OFFSET);
    }

    private String textOf(Path disk) throws IOException {
        return new String(Files.readAllBytes(disk), TEXT_OFFSET, text.length(), StandardCharsets.US_ASCII);
    }
}
