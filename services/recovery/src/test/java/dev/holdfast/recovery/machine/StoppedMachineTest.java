package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MigrationMonitor;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A machine that stands still although QEMU lives on. */
@Timeout(60)
class StoppedMachineTest {

    /** Asks the chipset for sleep state S3, by port 0x604 of the ICH9. Woken without a vector, the firmware boots anew. */
    private static final String SLEEP_CODE = "ba0406b80024efebfe";

    @TempDir
    private Path folder;

    @Test
    void oneThatGoesToSleepIsWoken() throws Exception {
        assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        Files.write(
                folder.resolve("system.raw"),
                ByteBuffer.allocate(1 << 20)
                        .put(HexFormat.of().parseHex(SLEEP_CODE))
                        .putShort(510, (short) 0x55aa)
                        .array());
        String text =
                "{name: desk, port: 22, probe: {kind: tcp}, machine: {memory: 64MiB, accelerator: emulated, disks: [{file: system.raw}]}}";
        GuestSpec spec = ((GuestSpecReading.Accepted) GuestSpecFile.parse("desk", text)).spec();
        MachineSockets sockets = new MachineSockets(folder.resolve("run"));
        Process qemu = new ProcessBuilder(MachineProgram.of(spec, folder, "127.0.0.1", sockets, "test")
                        .command())
                .start();
        try {
            while (Files.notExists(sockets.screen())) {
                Thread.sleep(10);
            }
            try (MonitorDialog monitor = new MonitorDialog(sockets.people(), Duration.ofMinutes(1))) {
                MigrationMonitor machine = new MigrationMonitor(monitor);
                while (!machine.status().equals("suspended")) {
                    Thread.sleep(10);
                }
            }
            try (SocketChannel events = SocketChannel.open(UnixDomainSocketAddress.of(sockets.people()))) {
                BufferedReader lines = new BufferedReader(Channels.newReader(events, StandardCharsets.UTF_8));
                events.write(StandardCharsets.UTF_8.encode("{\"execute\":\"qmp_capabilities\"}\n"));
                assertThat(lines.lines().limit(2).toList().getLast()).contains("return");
                try (MachineRun _ = new MachineRun("desk", sockets)) {
                    assertThat(lines.lines()
                                    .filter(line -> line.contains("WAKEUP"))
                                    .limit(2))
                            .as("found asleep, and then at its next try")
                            .hasSize(2);
                }
            }
        } finally {
            qemu.destroyForcibly().onExit().join();
        }
    }

    /** The emulator has no such error, so the test speaks as QEMU does then (kvm_cpu_exec, and RunState in qapi/run-state.json). */
    @Test
    void oneThatKvmHasStoppedIsEndedAsACrashWithItsCause() throws Exception {
        MachineSockets sockets = new MachineSockets(folder);
        AtomicInteger notes = new AtomicInteger();
        try (ServerSocketChannel server = sockets.listen(sockets.monitor());
                MachineRun run = new MachineRun("desk", sockets, false, notes::incrementAndGet)) {
            try (SocketChannel qemu = server.accept()) {
                BufferedReader commands = new BufferedReader(Channels.newReader(qemu, StandardCharsets.UTF_8));
                say(qemu, "{\"QMP\":{}}");
                await(commands, "query-status");
                say(qemu, "{\"return\":{\"status\":\"running\"}}");
                say(qemu, "{\"event\":\"STOP\"}");
                await(commands, "query-status");
                say(qemu, "{\"return\":{\"status\":\"internal-error\"}}");
                await(commands, "quit");
                say(qemu, "{\"event\":\"SHUTDOWN\",\"data\":{\"reason\":\"host-qmp-quit\"}}");
            }

            assertThat(run.ending(null)).startsWith("KVM stopped it with an internal error");
            assertThat(run.hasShutDown(null)).isFalse();
            assertThat(notes).hasValue(1);
        }
    }

    private static void say(SocketChannel qemu, String line) throws IOException {
        qemu.write(StandardCharsets.UTF_8.encode(line + "\n"));
    }

    private static void await(BufferedReader commands, String command) {
        assertThat(commands.lines().anyMatch(line -> line.contains(command))).isTrue();
    }
}
