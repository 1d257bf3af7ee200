package dev.holdfast.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.qemu.command.QemuProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small real machine, emulated. */
@Tag("long")
class MachineProofTest {

    @TempDir
    private Path folder;

    private ProofNode node;

    @BeforeEach
    void makeNode() throws IOException, InterruptedException {
        ProofNode.assumeSandbox();
        Assumptions.assumeTrue(
                QemuProgram.find().isPresent(),
                "QEMU is not installed; infra/ci/prepare installs it (apt-get install qemu-system-x86)");
        node = new ProofNode(folder);
    }

    @Test
    void aMachineWithItsOwnUserOnABridgeAnswersAtItsOwnAddress() throws Exception {
        Assumptions.assumeTrue(Files.isWritable(Path.of("/dev/net/tun")), "this user cannot open /dev/net/tun");
        RunAs assigned = RunAs.builder().set(RunAs::user, "250999999").build();
        assertProven(machine("memory: 160MiB, network: [{bridge: br0}]", "http").with(GuestSpec::runAs, assigned));
    }

    @Test
    @Tag("release")
    void aMachineWithUefiAndATpmAnswersAtAForwardedPort() throws Exception {
        assertProven(machine("memory: 256MiB, firmware: uefi, tpm: true, network: [{forward: {80: 80}}]", "http")
                .with(GuestSpec::address, "10.77.0.50"));
    }

    @Test
    @Tag("release")
    void aMachineWithoutANetworkAnswersByItsAgent() throws Exception {
        assertProven(machine("memory: 160MiB, agent: true", "agent"));
    }

    @Test
    void aDiskThatIsALinkToAFileOfTheNodeFails() throws Exception {
        Files.createSymbolicLink(node.data.resolve("system.raw"), Path.of("/etc/passwd"));

        Proof proof = node.prove(machine("memory: 160MiB, agent: true", "agent"));

        assertThat(proof.detail()).contains("system.raw is not a file in the guest's data folder");
        assertThat(proof.verdict()).isEqualTo(Verdict.FAILED);
    }

    @Test
    void aDiskThatTheBackupLacksIsNotMadeAnew() throws Exception {
        Proof proof = node.prove(ProofNode.spec("""
                name: shop
                machine: {cpu: max, accelerator: emulated, memory: 160MiB, agent: true, disks: [{file: data.raw, size: 1GiB}]}
                port: 80
                probe: {kind: agent, startWithin: 1s}
                """));

        assertThat(proof.detail()).isEqualTo("The restored machine lacks a disk: data.raw is not in the backup");
        assertThat(proof.verdict()).isEqualTo(Verdict.FAILED);
    }

    private void assertProven(GuestSpec spec) throws IOException, InterruptedException {
        Process making = new ProcessBuilder("../../infra/ci/vm-image")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> made = making.inputReader().lines().toList();
        Assumptions.assumeTrue(making.waitFor() == 0, "infra/ci/vm-image made no machine; what it said is above");
        assertThat(ProofNode.run("cp", "--sparse=always", made.getLast(), node.data + "/system.raw"))
                .isZero();

        Proof proof = node.prove(spec);

        assertThat(proof.verdict()).as(proof.detail()).isEqualTo(Verdict.PROVEN);
        node.assertNothingIsLeft();
    }

    /** With the disc that it was installed from, which is long gone. */
    private static GuestSpec machine(String more, String probe) {
        return ProofNode.spec("""
                name: shop
                machine: {cpu: max, accelerator: emulated, %s,
                  disks: [{file: system.raw}, {file: /srv/iso/gone.iso, kind: cdrom}]}
                address: 10.0.2.15
                port: 80
                probe: {kind: %s, startWithin: 2m}
                """.formatted(more, probe));
    }
}
