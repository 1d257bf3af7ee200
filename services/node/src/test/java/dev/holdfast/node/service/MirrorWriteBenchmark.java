package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.host.process.Command;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a mirror costs a write, without an emulated processor: {@code qemu-io} writes to a plain file, through the relay of a
 * running machine, and through bare QEMU's quorum to {@code qemu-nbd}. Both have TLS, and one processor for each side. See
 * docs/benchmarks.md.
 */
@NullMarked
@Tag("bench")
class MirrorWriteBenchmark {
    private static final int ROUNDS = Integer.getInteger("rounds", 7);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String QUORUM = """
            json:{"file":{"driver":"quorum","vote-threshold":2,"read-pattern":"fifo","children":[{"driver":"file","filename":"%s"},%s]}}""";

    /** @param step the commands for qemu-io of one step, by its number */
    private record Load(String name, int steps, IntFunction<Stream<String>> step) {}

    private static final List<Load> LOADS = List.of(
            new Load("a write of 4 KiB", 6000, step -> Stream.of(small(step))),
            new Load("a write and a flush", 1000, step -> Stream.of(small(step), "flush")),
            new Load("eight writes and a flush", 500, step -> eight(step, MirrorWriteBenchmark::small, "flush")),
            new Load(
                    "8 MiB of sequential writes",
                    24,
                    step -> eight(step, "aio_write -q -P 7 %dM 1M"::formatted, "aio_flush")));

    private static String small(int block) {
        return "write -q -P 7 %dk 4k".formatted(4 * block);
    }

    private static Stream<String> eight(int step, IntFunction<String> write, String last) {
        return Stream.concat(IntStream.range(8 * step, 8 * step + 8).mapToObj(write), Stream.of(last));
    }

    private final Path folder;

    MirrorWriteBenchmark(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void writes() throws Exception {
        try (TwoNodes nodes = new TwoNodes("mirror-writes", PATIENCE)) {
            // A boot sector that halts.
            Files.write(
                    nodes.volume().resolve("system.raw"),
                    ByteBuffer.allocate(1 << 20)
                            .putInt(0xfaf4ebfd)
                            .putShort(510, (short) 0x55aa)
                            .array());
            nodes.startHere(folder);
            nodes.awaitNodes();
            nodes.declare(TwoNodes.spec("""
                    port: %d
                    probe: {kind: command, command: ["true"], interval: 1m}
                    replication: {mode: synchronous, targets: [a, b], interval: 1h}
                    machine: {memory: 128MiB, accelerator: emulated, cpu: qemu64, network: [{forward: {%1$d: 80}}],
                      disks: [{file: system.raw, size: 256MiB}]}
                    """.formatted(TwoNodes.freePort())));
            nodes.awaitSettledOn("a");
            compare(nodes);
        }
    }

    private void compare(TwoNodes nodes) throws IOException, InterruptedException {
        shell("for file in plain own bare remote; do head -c 256M /dev/zero > $file.raw; done; sync");
        Files.writeString(folder.resolve("keys.psk"), "qemu:" + "5a".repeat(32) + "\n");
        int port = TwoNodes.freePort();
        shell(
                "taskset -c %s qemu-nbd --fork -t --pid-file $PWD/nbd.pid -f raw -b 127.0.0.1 -p %d --object %s --tls-creds tls %s"
                        .formatted(
                                TwoNodes.processorOf("b"),
                                port,
                                credentials("server"),
                                "$PWD/remote.raw > /dev/null 2>&1"));
        Path relay = MachineSockets.of(new NodeFolder(folder.resolve("a")).run(), TwoNodes.GUEST)
                .relay();
        Map<String, String> disks = new LinkedHashMap<>();
        disks.put("plain", "plain.raw");
        disks.put("mirror", QUORUM.formatted("own.raw", """
                {"driver":"nbd","server":{"type":"unix","path":"%s"},"export":"%d-disk0"}""".formatted(
                        relay, nodes.guest().runners().getFirst().epoch())));
        disks.put("bare", QUORUM.formatted("bare.raw", """
                {"driver":"nbd","server":{"type":"inet","host":"127.0.0.1","port":"%d"},"tls-creds":"tls"}""".formatted(port)));
        try {
            Map<String, List<Double>> micros = new LinkedHashMap<>();
            for (int round = 0; round < ROUNDS; round++) {
                for (Load load : LOADS) {
                    for (Map.Entry<String, String> disk : disks.entrySet()) {
                        micros.computeIfAbsent(load.name() + ", " + disk.getKey(), _ -> new ArrayList<>())
                                .add(measure(load, disk.getValue()));
                    }
                }
                nodes.awaitSettledOn("a");
            }
            micros.forEach(MirrorWriteBenchmark::print);
            assertThat(nodes.messages(ReplicaReport.MirrorReport.class))
                    .as("one mirror has taken all writes")
                    .filteredOn(report -> report.mirror().stage() == Mirror.Stage.IN_SYNC)
                    .extracting(report -> report.mirror().generation())
                    .containsOnly(nodes.guest().mirror().generation());
        } finally {
            shell("kill $(cat nbd.pid)");
        }
    }

    /** Microseconds for one step. The start of the program and its connection are taken off. */
    private double measure(Load load, String disk) throws IOException {
        shell("sync");
        long idle = nanosFor(Stream.empty(), disk);
        return (nanosFor(IntStream.range(0, load.steps()).boxed().flatMap(load.step()::apply), disk) - idle)
                / 1e3
                / load.steps();
    }

    /** It ends by a signal, because an orderly end would flush. */
    private long nanosFor(Stream<String> commands, String disk) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("taskset", "-c", TwoNodes.processorOf("a"), "qemu-io", "-t", "writeback"));
        command.addAll(List.of("--object", credentials("client"), "-f", "raw", disk));
        Stream.concat(commands, Stream.of("sigraise 9")).forEach(each -> command.addAll(List.of("-c", each)));
        long began = System.nanoTime();
        Command.Result result = Command.of(command)
                .with(process -> process.directory(folder.toFile()))
                .withErrors()
                .within(PATIENCE)
                .run();
        long took = System.nanoTime() - began;
        assertThat(result.output()).isEmpty();
        return took;
    }

    private static void print(String what, List<Double> rounds) {
        List<Double> sorted = rounds.stream().sorted().toList();
        System.out.printf(
                "measured: %s: %.0f us (%.0f to %.0f)%n",
                what, sorted.get(sorted.size() / 2), sorted.getFirst(), sorted.getLast());
    }

    private String credentials(String endpoint) {
        return "tls-creds-psk,id=tls,dir=" + folder + ",endpoint=" + endpoint;
    }

    private void shell(String script) throws IOException {
        Command.Result result = Command.of("bash", "-ec", script)
                .with(process -> process.directory(folder.toFile()))
                .withErrors()
                .within(PATIENCE)
                .run();
        assertThat(result.succeeded()).as(result::output).isTrue();
    }
}
