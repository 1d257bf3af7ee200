package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real QEMU under the user that its VM was assigned. */
@NullMarked
class MachineUserTest {
    private static final String MACHINE =
            "machine: {accelerator: emulated, cpu: max, memory: 64MiB, disks: [{file: a.raw, size: 1MiB}]}";

    @Test
    @Timeout(120)
    void qemuRunsAsItsOwnUserAndNoOtherMachineReachesItsDiskOrMonitor(@TempDir Path node) throws Exception {
        assumeTrue(NativeCalls.effectiveUser() == 0, "only root can change the user");
        assumeTrue(QemuProgram.find().isPresent(), "QEMU is missing: apt-get install qemu-system-x86");
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwx--x--x"));
        Path live = Files.createDirectories(node.resolve("volumes/db/live"));
        MachineSockets sockets = MachineSockets.of(node.resolve("run"), "db");
        Account shared = Objects.requireNonNull(prepare("", live, sockets).account());
        MachineProgram own = prepare("user: '250000007'\n", live, sockets);
        Account account = Objects.requireNonNull(own.account());
        assertThat(List.of(shared.user(), account.user())).containsExactly(60_999L, 250_000_007L);

        Process qemu = as(account, Stream.concat(own.command().stream(), Stream.of("-S")))
                .start();
        try {
            while (qemu.isAlive() && Files.notExists(sockets.monitor())) {
                Thread.sleep(20);
            }
            try (MonitorDialog monitor = new MonitorDialog(sockets.monitor(), Duration.ofMinutes(1))) {
                monitor.ask("query-block", "{}");
            }
            assertThat(Files.getAttribute(Path.of("/proc/" + qemu.pid()), "unix:uid"))
                    .isEqualTo(250_000_007);
            Account neighbour = new Account(250_000_008, 250_000_008, List.of());
            for (Path file : List.of(live.resolve("a.raw"), sockets.monitor())) {
                assertThat(Stream.of(account, shared, neighbour).filter(each -> reaches(each, file)))
                        .containsExactly(account);
            }
        } finally {
            qemu.destroyForcibly().waitFor();
        }
    }

    private static MachineProgram prepare(String user, Path live, MachineSockets sockets) throws IOException {
        GuestSpec spec = CheckedNode.spec("db", user + MACHINE);
        MachineProgram program = MachineProgram.of(spec, live, "127.0.0.1", sockets, "test");
        new DataFolder(live, program.account()).open(false);
        new DataFolder(sockets.folder(), program.account()).open(true);
        return program;
    }

    private static boolean reaches(Account account, Path file) {
        try {
            return as(account, Stream.of("test", "-e", file.toString()))
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static ProcessBuilder as(Account account, Stream<String> command) {
        Stream<String> setpriv = Stream.concat(Stream.of("setpriv"), account.options().stream());
        return new ProcessBuilder(Stream.concat(setpriv, command).toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
