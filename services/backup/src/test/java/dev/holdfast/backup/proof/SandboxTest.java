package dev.holdfast.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.process.Markers;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.SmallJvm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real copies in real sandboxes. */
@Tag("long")
class SandboxTest {

    /** Prints each thing of the node that it reaches, and answers if there is none. */
    private static final String NEIGHBOUR = """
            #!/bin/bash
            here=${0%/*}
            reach() {
              (exec 3<>"/dev/tcp/127.0.0.1/$1") && echo port
              perl -MIO::Socket::UNIX -e 'IO::Socket::UNIX->new($ARGV[0]) or exit 1' "$here/socket" && echo socket
              touch "$here/written" && echo folder
              cat "$here/cluster/key" && echo cluster
              [ -e "$2/shop.log" ] && echo evidence
              true
            }
            reach "$@" 2>/dev/null | grep . && exit 1
            set -e
            echo "second run" >>"$2/shop.log"
            [ "$(cat /proc/self/oom_score_adj)/$HOLDFAST_EPOCH/$HOLDFAST_MACHINE" = 1000/0/ ]
            [ "$(wc -l </proc/net/route)" -le 1 ]
            [ ! -r /etc/shadow ]
            [ ! -w /proc/sys/kernel/core_pattern ]
            [ -z "$(find /dev -type b -o -name kvm -o -name tun)" ]
            touch /tmp/own /run/own /dev/shm/own ready
            exec sleep 1000
            """;

    @TempDir
    private Path folder;

    private ProofNode node;

    @BeforeEach
    void makeNode() throws IOException, InterruptedException {
        ProofNode.assumeSandbox();
        node = new ProofNode(folder);
    }

    @Test
    void aWebServerAnswersAtItsOwnAddressAndNothingIsLeft() throws Exception {
        Files.writeString(node.data.resolve("index.html"), "open");

        Proof proof = node.prove(ProofNode.spec("""
                name: files
                command: ["${java}", -XX:TieredStopAtLevel=1, -m, jdk.httpserver, -b, "${address}", -p, "${port}", -d, "${volume}"]
                address: 10.77.0.50/24
                interface: eth0
                port: 80
                probe: {kind: http, path: /index.html}
                """));

        assertThat(proof.detail()).startsWith("The copy answered the HTTP probe on port 80");
        assertThat(proof)
                .extracting(Proof::verdict, Proof::backup, Proof::target, Proof::node, Proof::dataAt, Proof::bytes)
                .containsExactly(Verdict.PROVEN, ProofNode.ID, "vault", "a", ProofNode.DATA_AT, 1000L);
        assertThat(proof).hasNoNullFieldsOrProperties();
        assertThat(node.entrusted).hasSize(1);
        node.assertNothingIsLeft();
        assertThat(Files.readString(Path.of("/proc/net/fib_trie"))).doesNotContain("10.77.0.50");
    }

    @Test
    void theCopyReachesNoPortSocketFolderOrEvidenceOfTheOriginal() throws Exception {
        Path app = open(Files.createDirectory(folder.resolve("app")));
        node = new ProofNode(app);
        open(Files.writeString(open(node.cluster).resolve("key"), ""));
        Path program = open(Files.writeString(app.resolve("run"), NEIGHBOUR));
        Path evidence = open(Files.createDirectory(folder.resolve("evidence")));
        Path log = open(Files.writeString(evidence.resolve("shop.log"), "first run\n"));
        try (ServerSocket original = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(app.resolve("socket")));
            open(app.resolve("socket"));
            List<String> command = List.of(program.toString(), "" + original.getLocalPort(), evidence.toString());

            Proof proof =
                    node.prove(ProofNode.spec("""
                    name: shop
                    command: ["%s"]
                    port: %d
                    probe: {kind: command, command: [test, -e, "${volume}/ready"]}
                    """.formatted(String.join("\", \"", command), original.getLocalPort())));

            assertThat(proof.verdict()).as(proof.detail()).isEqualTo(Verdict.PROVEN);
            assertThat(log).hasContent("first run");
            assertThat(app.resolve("written")).doesNotExist();
            assertThat(new ProcessBuilder(command).start().inputReader().lines())
                    .as("the same outside a sandbox")
                    .containsExactly("port", "socket", "folder", "cluster", "evidence");
        }
    }

    @Test
    void aCopyThatEndsFailsWithItsLastLinesAndWithoutItsSecrets() throws Exception {
        GuestSpec spec = ProofNode.script(
                """
                seq 100000
                echo "table is broken, said $KEY and $PASSWORD ($${#KEY})"
                mkdir -p closed/inner && chmod 0 closed
                exit 3
                """, "environment: {KEY: 'secret-file:%s', PASSWORD: written-here}\n".formatted(secret()));

        Proof proof = node.prove(spec);

        assertThat(proof.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(proof.detail())
                .isEqualTo("The copy ended with status 3 before it answered. Its last output: "
                        + "99997 | 99998 | 99999 | 100000 | table is broken, said (masked) and (masked) (14)");
        node.assertNothingIsLeft();
    }

    @Test
    void aSecretFromAFileOfTheVolumeIsMaskedToo() throws Exception {
        Files.setPosixFilePermissions(
                Files.writeString(node.data.resolve("key"), "kept-in-the-volume\n"),
                PosixFilePermissions.fromString("rw-------"));

        Proof proof = node.prove(
                ProofNode.script("echo \"refused $KEY\"; exit 3", "environment: {KEY: 'secret-file:${volume}/key'}\n"));

        assertThat(proof.detail()).endsWith("Its last output: refused (masked)");
    }

    @Test
    void aCopyThatNeverAnswersFails() throws Exception {
        Proof proof = node.prove(ProofNode.spec("""
                name: shop
                command: [sleep, "1000"]
                port: 8080
                probe: {kind: tcp, startWithin: 1s}
                """));

        assertThat(proof.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(proof.detail()).isEqualTo("The copy did not answer within 1 s. The probe said: Connection refused.");
        assertThat(proof.answerTook()).isNull();
        node.assertNothingIsLeft();
    }

    @Test
    void aCopyThatRefusesItsProbeFails() throws Exception {
        Proof proof = node.prove(ProofNode.spec("""
                name: shop
                command: [sleep, "1000"]
                port: 8080
                probe: {kind: command, command: [sh, -c, "echo no such table; exit 77"], startWithin: 1s}
                """));

        assertThat(proof.verdict()).isEqualTo(Verdict.FAILED);
    }

    @Test
    void aRunningCopyYieldsToItsNode() throws Exception {
        node.progress = (step, done, total) -> {
            if (step.startsWith("waiting")) {
                node.reasonToYield = "node a starts a guest";
            }
        };

        Proof proof = node.prove(ProofNode.script("setsid env -i sleep 1000 & sleep 1000", ""));

        assertThat(proof)
                .extracting(Proof::verdict, Proof::detail)
                .containsExactly(Verdict.NOT_PROVEN, "because node a starts a guest");
        node.assertNothingIsLeft();
    }

    @Test
    void theWholeCopyEndsWithTheProcessThatTheGuardKills() throws Exception {
        node.progress = (step, done, total) -> {
            if (step.startsWith("waiting")) {
                node.entrusted.forEach(ProcessHandle::destroyForcibly);
            }
        };

        Proof proof = node.prove(ProofNode.script("sleep 1000", ""));

        assertThat(proof.verdict()).isEqualTo(Verdict.NOT_PROVEN);
        assertThat(proof.detail()).contains("ended from outside");
        node.assertNothingIsLeft();
    }

    @Test
    void aCopyThatTakesMoreMemoryThanIsSpareIsEnded() throws Exception {
        node.spareMemory = 160L << 20;

        Proof proof = node.prove(ProofNode.script("head -c 170M /dev/zero >/tmp/full; sleep 1000", ""));

        assertThat(proof.verdict()).isEqualTo(Verdict.NOT_PROVEN);
        assertThat(proof.detail()).contains("memory");
        node.assertNothingIsLeft();
    }

    @Test
    void theCopyDiesWithItsNodeAndTheNextSweepLeavesNothing() throws Exception {
        Process other = otherNode(List.of(), "setsid env -i sleep 1000 & sleep 1000");
        try {
            assertThat(other.inputReader().lines().anyMatch(line -> line.startsWith("waiting")))
                    .isTrue();
            List<ProcessHandle> copy = other.descendants().toList();
            assertThat(copy)
                    .anyMatch(process -> process.info().command().orElse("").endsWith("/sleep"));
            assertThat(copy)
                    .noneMatch(process -> Markers.valueOf((int) process.pid(), Markers.MACHINE)
                            .isPresent());
            List<ProcessIdentity> all = copy.stream()
                    .flatMap(process -> ProcessIdentity.of((int) process.pid()).stream())
                    .toList();

            other.destroyForcibly().waitFor();

            for (int look = 0; look < 3000 && all.stream().anyMatch(ProcessIdentity::isAlive); look++) {
                Thread.sleep(10);
            }
            assertThat(all).noneMatch(ProcessIdentity::isAlive);
            assertThat(node.proofs).isNotEmptyDirectory();
            node.prover().sweep();
            node.assertNothingIsLeft();
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void aSweepEndsTheProcessesOfItsOwnCopiesAlone() throws Exception {
        Workspace workspace = new Workspace(node.proofs, "a");
        workspace.create();
        Process own = new ProcessBuilder("env", Markers.PROOF + "=" + workspace.marker(), "sh", "-c", "echo; read -r _")
                .start();
        String othersMarker = new Workspace(node.proofs, "b").marker();
        Process others =
                new ProcessBuilder("env", Markers.PROOF + "=" + othersMarker, "sh", "-c", "echo; read -r _").start();
        try {
            own.inputReader().readLine();
            others.inputReader().readLine();

            node.prover().sweep();

            assertThat(own.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(others.isAlive()).isTrue();
        } finally {
            own.destroyForcibly();
            others.destroyForcibly();
        }
    }

    @Test
    void aNodeThatIsNotRootProvesInAUserNamespace() throws Exception {
        List<String> asUser = List.of("setpriv", "--reuid", "60998", "--regid", "60998", "--clear-groups");
        Assumptions.assumeTrue(
                NativeCalls.effectiveUser() == 0, "the other tests show it where they do not run as root");
        Assumptions.assumeTrue(
                ProofNode.run(Stream.concat(asUser.stream(), Stream.of("unshare", "-rn", "true"))
                                .toArray(String[]::new))
                        == 0,
                "this machine allows its users no namespaces");
        // The class path may lie in a folder that is closed to other users.
        FileView view = new FileView(new NamedPaths(Set.of(), Set.of()), SandboxCommand.runtime(), List.of());
        List<String> before =
                new ArrayList<>(List.of("bwrap", "--dev-bind", "/proc", "/proc", "--dev", "/dev", "--cap-add", "ALL"));
        before.addAll(view.arguments());
        before.addAll(List.of(
                "--dir",
                folder.getParent().toString(),
                "--bind",
                folder.toString(),
                folder.toString(),
                "--chdir",
                "/"));
        before.addAll(asUser);
        ProofNode.run("chown", "-R", "60998", folder.toString());

        Process other = otherNode(
                before, "mkdir -p closed/inner && chmod 0 closed && ! touch /etc/x /x && touch ready; sleep 1000");

        assertThat(other.inputReader().lines().toList()).last().asString().startsWith("PROVEN");
        node.assertNothingIsLeft();
    }

    private Process otherNode(List<String> before, String script) throws IOException {
        List<String> command = new ArrayList<>(before);
        command.addAll(SmallJvm.command(
                Path.of(System.getProperty("java.home")),
                System.getProperty("java.class.path"),
                ProofNode.class,
                List.of(folder.toString(), script)));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private Path secret() throws IOException {
        Path file = Files.writeString(node.cluster.resolve("key"), "kept-in-a-file\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    /** So that only the sandbox stands between the copy and it. */
    private static Path open(Path path) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxrwxrwx"));
    }
}
