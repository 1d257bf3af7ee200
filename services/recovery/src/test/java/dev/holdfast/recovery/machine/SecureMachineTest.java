package dev.holdfast.recovery.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.SerialShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real machine with Secure Boot and a TPM, emulated. */
@Tag("long")
class SecureMachineTest {
    private static final String UUID = "3f2a9c1e-7b4d-4e0a-9c55-0d1e2f3a4b5c";
    private static final String GENERATION = "0b0c7a52-9d1e-4f3a-8b6c-5d4e3f2a1b0c";
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final GuestSpec SPEC = GuestSpec.builder()
            .set(GuestSpec::name, "office")
            .set(GuestSpec::port, 80)
            .set(GuestSpec::probe, ProbeSpec.Http.builder().build())
            .set(
                    GuestSpec::machine,
                    MachineSpec.builder()
                            .set(MachineSpec::memoryBytes, 384L << 20)
                            .set(MachineSpec::cpu, "max")
                            .set(MachineSpec::accelerator, MachineSpec.Accelerator.EMULATED)
                            .set(MachineSpec::os, MachineSpec.Os.WINDOWS)
                            .set(MachineSpec::firmware, MachineSpec.Firmware.UEFI)
                            .set(MachineSpec::secureBoot, true)
                            .set(MachineSpec::tpm, true)
                            .set(MachineSpec::uuid, UUID)
                            .set(MachineSpec::serial, "LIC, 42")
                            .set(
                                    MachineSpec::disks,
                                    List.of(MachineDisk.builder()
                                            .set(MachineDisk::file, "system.raw")
                                            .set(MachineDisk::serial, "WD-7,1")
                                            .build()))
                            .build())
            .build();

    @TempDir
    private Path folder;

    private Process qemu;
    private MachineSockets sockets;
    private SerialShell shell;

    @BeforeAll
    static void needsSwtpm() {
        Assumptions.assumeTrue(SearchPath.here().has("swtpm"), "swtpm is not installed; infra/ci/prepare installs it");
    }

    @AfterEach
    void pullPlug() throws IOException {
        if (qemu != null) {
            qemu.destroyForcibly().onExit().join();
        }
        if (shell != null) {
            shell.close();
        }
    }

    @Test
    void whatItSealedBeforeItWasKilledIsUnsealedByItsCopy() throws Exception {
        boot(MachineRunTest.image("--signed"), "a");
        shell.await("ready, power button");
        assertThat(shell.run(
                        "cat /sys/class/dmi/id/product_uuid /sys/class/dmi/id/product_serial /sys/block/vda/serial"))
                .containsSubsequence(UUID, "LIC, 42", "WD-7,1");
        assertThat(shell.run("tail -c 1 /sys/firmware/efi/efivars/SecureBoot-* | xxd -p"))
                .isEqualTo("01");
        try (MonitorDialog monitor = new MonitorDialog(sockets.people(), PATIENCE)) {
            assertThat(monitor.ask("query-vm-generation-id", "{}").text("guid")).contains(GENERATION);
        }
        shell.seal("the clinic's key");
        ProcessHandle swtpm = qemu.children().findFirst().orElseThrow();

        pullPlug();
        assertThat(Command.of(
                                "timeout",
                                "60",
                                "sh",
                                "-c",
                                "while grep -qs . /proc/$0/cmdline; do sleep 0.1; done",
                                "" + swtpm.pid())
                        .run()
                        .succeeded())
                .as("swtpm ends with QEMU")
                .isTrue();
        copy(folder.resolve("a"), folder.resolve("b"));
        start("b");
        shell.await("ready, power button");

        assertThat(shell.unseal()).isEqualTo("the clinic's key");
    }

    @Test
    @Tag("release")
    void whatIsNotSignedDoesNotBoot() throws Exception {
        boot(MachineRunTest.image(), "a");

        assertThat(shell.await("Access Denied")).doesNotContain("ready, power button");
    }

    private void boot(Path image, String node) throws Exception {
        copy(image, Files.createDirectories(folder.resolve(node)).resolve("system.raw"));
        start(node);
    }

    private void start(String node) throws Exception {
        sockets = MachineSockets.of(folder.resolve("run-" + node), SPEC.name());
        MachineProgram program = MachineProgram.of(
                SPEC, folder.resolve(node), "127.0.0.1", sockets, "test", Lookups.fresh(), GENERATION);
        Path said = folder.resolve("qemu.log");
        qemu = new ProcessBuilder(program.command())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        // QEMU makes this one after that of the serial line.
        while (qemu.isAlive() && !Files.exists(sockets.screen())) {
            Thread.sleep(20);
        }
        assertThat(qemu.isAlive()).as(Files.readString(said)).isTrue();
        shell = new SerialShell(sockets.serial(), PATIENCE);
    }

    private static void copy(Path from, Path to) throws IOException {
        assertThat(Command.of("cp", "-a", "--sparse=always", from.toString(), to.toString())
                        .run()
                        .succeeded())
                .isTrue();
    }
}
