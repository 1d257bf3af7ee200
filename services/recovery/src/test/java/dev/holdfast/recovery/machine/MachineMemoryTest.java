package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.monitor.GuestAgent;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MemoryFolder;
import dev.holdfast.qemu.monitor.Monitor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The memory of a small real machine, emulated, from one node to another. */
@Tag("long")
class MachineMemoryTest {

    private static final Duration SAVED_WITHIN = Duration.ofMinutes(1);
    private static final Duration SAYS_WITHIN = Duration.ofMinutes(2);

    private static Path image;

    @TempDir
    private Path folder;

    private Process qemu;
    private MachineRun run;
    private MachineProgram program;

    @BeforeAll
    static void makeImage() throws IOException, InterruptedException {
        image = MachineRunTest.image();
    }

    @AfterEach
    void end() {
        if (qemu != null) {
            run.close();
            qemu.destroyForcibly().onExit().join();
        }
    }

    @Test
    void itGoesOnWithItsMemoryOnAnotherNodeOnceAndBootsFromThenOn() throws Exception {
        MemoryFolder source = new MemoryFolder(folder.resolve("a/memory"));
        MemoryFolder target = new MemoryFolder(folder.resolve("b/memory"));
        copyDisk(image, "a");
        start("a", null);
        await("a", "echo $((1000 + 1))", "1001");
        await("a", "echo $((6 * 7)) > /tmp/value; cat /tmp/value", "42");

        MemoryFolder.Label label =
                new MemoryFolder.Label("shop", 3, program.likeness().host(), program.likeness().machine());
        // As by a copy that is under way.
        new GuestAgent(sockets("a")).freeze(SAVED_WITHIN);
        try (OutputStream memory = source.save(label, 160L << 20)) {
            assertThat(run.leave(memory, SAVED_WITHIN)).isTrue();
        }
        assertThat(run.end(Duration.ZERO, this::kill).isGiven()).isTrue();
        assertThat(run.ending(null)).startsWith("its memory was saved within");
        source.saved("shop");
        copyDisk(folder.resolve("a/live/system.raw"), "b");
        try (InputStream sent = Files.newInputStream(source.leaving("shop", 3).orElseThrow().file())) {
            target.receive("shop", "s1", sent);
        }

        start("b", take(target));
        await("b", "cat /tmp/value", "42");
        // Its file system is released.
        await("b", "echo > /disk/new && echo $((1000 + 2))", "1002");
        run.close();
        kill(Duration.ZERO);

        start("b", take(target));
        await("b", "cat /tmp/value || echo $((1000 + 3))", "1003");
    }

    @Test
    void oneWhoseMemoryCannotBeSavedRunsOn() throws Exception {
        copyDisk(image, "a");
        start("a", null);
        await("a", "echo $((1000 + 1))", "1001");

        assertThat(run.leave(OutputStream.nullOutputStream(), Duration.ofMillis(1))).isFalse();
        await("a", "echo $((6 * 7))", "42");

        run.close();
        saveAndGoAway();
        run = new MachineRun("shop", sockets("a"));
        await("a", "echo $((6 * 9))", "54");

        assertThat(run.end(SAVED_WITHIN, this::kill).isGiven()).isTrue();
        assertThat(run.ending(null)).startsWith("it shut down cleanly within");
    }

    @Test
    void oneThatStandsStillOnAFullDiskGoesOnWhereThereIsRoom() throws Exception {
        copyDisk(image, "a");
        Path full = Files.writeString(folder.resolve("full"), """
                [inject-error]
                event = "write_aio"
                iotype = "write"
                errno = "28"
                """);
        start("a", null, "file=blkdebug:" + full + ":");
        awaitStandingStill(true);
        Path memory = folder.resolve("memory");
        try (OutputStream saved = Files.newOutputStream(memory)) {
            assertThat(run.leave(saved, SAVED_WITHIN)).isTrue();
        }
        run.close();
        kill(Duration.ZERO);

        copyDisk(folder.resolve("a/live/system.raw"), "b");
        start("b", Files.newInputStream(memory));

        await("b", "echo > /disk/new && echo $((1000 + 1))", "1001");
        awaitStandingStill(false);
    }

    private void awaitStandingStill(boolean still) throws IOException, InterruptedException {
        long end = System.nanoTime() + SAYS_WITHIN.toNanos();
        while (run.standsStill().isPresent() != still) {
            assertThat(qemu.isAlive() && System.nanoTime() < end).as(Files.readString(folder.resolve("a/qemu.log"))).isTrue();
            Thread.sleep(50);
        }
    }

    /** As a service that ends between the two steps. */
    private void saveAndGoAway() throws IOException, InterruptedException {
        Path socket = sockets("a").memory();
        try (Monitor monitor = new Monitor(sockets("a"));
                MemoryPipe pipe = new MemoryPipe(socket, OutputStream.nullOutputStream())) {
            monitor.saveMemory(socket, Integer.MAX_VALUE);
            pipe.awaitEnd(SAVED_WITHIN);
        }
    }

    private InputStream take(MemoryFolder target) throws IOException {
        Optional<InputStream> memory =
                target.take("shop", "s1", program.likeness().host(), program.likeness().machine());
        return memory.orElse(null);
    }

    private void copyDisk(Path disk, String node) throws IOException, InterruptedException {
        Path volume = Files.createDirectories(folder.resolve(node).resolve("live"));
        assertThat(new ProcessBuilder("cp", "--sparse=always", disk.toString(), volume.resolve("system.raw").toString())
                .start().waitFor()).isZero();
    }

    private void start(String node, InputStream memory) throws IOException {
        start(node, memory, "file=");
    }

    /** @param file how QEMU is told where its disk is */
    private void start(String node, InputStream memory, String file) throws IOException {
        MachineSockets sockets = sockets(node);
        program = MachineProgram.of(spec(), folder.resolve(node).resolve("live"), "127.0.0.1", sockets, "test");
        List<String> command = memory == null ? program.command() : MachineProgram.awaitingMemory(program.command(), sockets);
        String locking = file.contains("blkdebug") ? ".image.locking=" : ".locking=";
        qemu = new ProcessBuilder(command.stream().map(each -> each.replace("file=", file).replace(".locking=", locking)).toList())
                .redirectErrorStream(true).redirectOutput(folder.resolve(node).resolve("qemu.log").toFile()).start();
        run = new MachineRun("shop", sockets, memory);
    }

    private MachineSockets sockets(String node) {
        return MachineSockets.of(folder.resolve(node).resolve("run"), "shop");
    }

    private Answer<Exit> kill(Duration grace) {
        qemu.destroyForcibly().onExit().join();
        return new Answer.Given<>(Exit.ofShellStatus(qemu.exitValue()));
    }

    /** Types that line until the machine says the text. */
    private void await(String node, String line, String expected) throws Exception {
        long end = System.nanoTime() + SAYS_WITHIN.toNanos();
        while (!tell(node, line, expected)) {
            assertThat(qemu.isAlive() && System.nanoTime() < end).as(line).isTrue();
        }
    }

    /** Types a line at its serial line; whether that text is in what it says soon. */
    private boolean tell(String node, String line, String expected) throws Exception {
        StringBuilder said = new StringBuilder();
        SocketChannel serial;
        try {
            serial = SocketChannel.open(UnixDomainSocketAddress.of(sockets(node).serial()));
        } catch (IOException notYet) {
            Thread.sleep(50);
            return false;
        }
        try (serial) {
            serial.configureBlocking(false);
            serial.write(StandardCharsets.US_ASCII.encode(line + "\n"));
            ByteBuffer some = ByteBuffer.allocate(4096);
            for (int looks = 0; looks < 12 && said.indexOf(expected) < 0; looks++) {
                Thread.sleep(50);
                while (serial.read(some.clear()) > 0) {
                    said.append(StandardCharsets.US_ASCII.decode(some.flip()));
                }
            }
        }
        return said.indexOf(expected) >= 0;
    }

    private GuestSpec spec() {
        MachineSpec machine = MachineSpec.builder()
                .set(MachineSpec::memoryBytes, 160L << 20)
                .set(MachineSpec::cpu, "max")
                .set(MachineSpec::disks, List.of(MachineDisk.builder().set(MachineDisk::file, "system.raw").build()))
                .set(MachineSpec::agent, true)
                .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                .build();
        return GuestSpec.builder()
                .set(GuestSpec::name, "shop")
                .set(GuestSpec::address, "127.0.0.1")
                .set(GuestSpec::port, 80)
                .set(GuestSpec::probe, ProbeSpec.Http.builder().build())
                .set(GuestSpec::stopGrace, GuestSpec.MACHINE_STOP_GRACE)
                .set(GuestSpec::machine, machine)
                .build();
    }
}
