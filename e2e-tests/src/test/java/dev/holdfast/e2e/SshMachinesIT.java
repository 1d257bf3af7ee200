package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.ReplicationKey;
import dev.holdfast.guard.supervisor.PidFile;
import dev.holdfast.host.process.Markers;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ProcessTable;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three folders that init made, each with a supervisor in the foreground and a loopback address of its own. Their replication goes
 * through sshd: set up as the manual says, with one sshd for the three of them.
 */
@Tag("release")
class SshMachinesIT {

    private static final Path SSHD = Path.of("/usr/sbin/sshd");
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String GUEST_FILE = "../infra/examples/web-server.yaml";
    private static final String GUEST = "files";
    private static final int GUEST_PORT = 8080;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration GONE_WITHIN = Duration.ofSeconds(90);

    private final Map<String, Process> supervisors = new LinkedHashMap<>();
    private Path data;
    private ClusterFolder folder;

    @TempDir
    Path ssh;

    private Process sshd;

    @BeforeAll
    static void needsSshd() {
        assumeTrue(Files.isExecutable(SSHD), "machines that replicate over ssh are not tested: " + SSHD
                + " is missing: infra/ci/prepare, or apt-get install openssh-server");
    }

    @BeforeEach
    void makeCluster() throws Exception {
        SharedMachines.end();
        data = Path.of("target", "e2e", "machines-" + System.nanoTime()).toAbsolutePath();
        folder = new ClusterFolder(data);
        Files.createDirectories(data);
        holdfast("init", "--profile", "fast", "--address", "a=" + address("a"), "--address", "b=" + address("b"),
                "--address", "c=" + address("c"));
        replicateOverSsh();
    }

    @Test
    void aGuestComesBackOnAnotherMachineAndTheLostOneReturns() throws Exception {
        NODES.forEach(this::start);
        holdfast("up", "--timeout", "5m");
        holdfast("guest", "add", GUEST_FILE, "--timeout", "2m");
        String owner = awaitAnswerOfAnyBut(null);
        awaitReplicasOfAllBut(owner);

        supervisors.get(owner).destroyForcibly().waitFor();

        awaitAnswerOfAnyBut(owner);
        assertThat(answers(owner)).isFalse();
        start(owner);
        holdfast("up", "--timeout", "5m");
        holdfast("replay");
        holdfast("node", "stop", folder.node(owner).root().toString());
        for (Process supervisor : supervisors.values()) {
            supervisor.destroy();
        }
        for (String node : NODES) {
            Process supervisor = supervisors.get(node);
            assertThat(supervisor.waitFor(GONE_WITHIN.toSeconds(), TimeUnit.SECONDS)).as(node + " stopped").isTrue();
            assertThat(supervisor.exitValue()).as("exit code of " + node).isZero();
            assertThat(processesOf(node)).as("left of " + node).isEmpty();
        }
    }

    @AfterEach
    void leaveNoProcessBehind() {
        if (sshd != null) {
            sshd.descendants().forEach(ProcessHandle::destroyForcibly);
            sshd.destroyForcibly().onExit().join();
        }
        supervisors.values().forEach(Process::destroyForcibly);
        for (String node : NODES) {
            assertThat(Waiting.until(() -> killed(node), GONE_WITHIN)).as("everything of " + node + " is gone").isTrue();
        }
    }

    /** Each run has addresses of its own, none of them a cluster's of one host. */
    private static String address(String node) {
        long pid = ProcessHandle.current().pid();
        return "127.%d.%d.%d".formatted(100 + pid % 100, 1 + pid / 100 % 250, 11 + NODES.indexOf(node));
    }

    private void start(String node) {
        try {
            supervisors.put(node, new ProcessBuilder(DemoRun.holdfast("node", "run", folder.node(node).root().toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(data.resolve(node + ".out").toFile()))
                    .start());
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private void holdfast(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--data", data.toString()));
        int code = Holdfast.commandLine()
                .setOut(new PrintWriter(System.out, true))
                .setErr(new PrintWriter(System.out, true))
                .execute(all.toArray(String[]::new));
        assertThat(code).as(String.join(" ", all)).isZero();
    }

    /** A guest without a replica comes back only with its node. */
    private void awaitReplicasOfAllBut(String owner) {
        Set<String> others = NODES.stream().filter(node -> !node.equals(owner)).collect(Collectors.toSet());
        try (ClusterAccess access = ClusterAccess.to(ClusterFile.read(data), new ClusterFolder(data))) {
            StateReader log = new StateReader(access);
            assertThat(Waiting.until(() -> log.read()
                            .map(present -> present.state().guests().get(GUEST))
                            .filter(guest -> guest.replicas().keySet().containsAll(others))
                            .isPresent(), PATIENCE))
                    .as("replicas of the guest on " + others).isTrue();
        }
    }

    private static String awaitAnswerOfAnyBut(String node) {
        List<String> others = NODES.stream().filter(each -> !each.equals(node)).toList();
        assertThat(Waiting.until(() -> others.stream().anyMatch(SshMachinesIT::answers), PATIENCE))
                .as("the guest answers on one of " + others).isTrue();
        return others.stream().filter(SshMachinesIT::answers).findFirst().orElseThrow();
    }

    private static boolean answers(String node) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + address(node) + ":" + GUEST_PORT + "/").toURL().openConnection();
            connection.setConnectTimeout(1_000);
            connection.setReadTimeout(5_000);
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notYet) {
            return false;
        }
    }

    private boolean killed(String node) {
        List<ProcessIdentity> left = processesOf(node);
        left.forEach(ProcessIdentity::kill);
        return left.isEmpty();
    }

    /** Guard, node and guests: what could outlive a supervisor. */
    private List<ProcessIdentity> processesOf(String node) {
        try {
            String machine = MachineIdentity.read(folder.node(node).identity()).machineId().toString();
            List<ProcessIdentity> found = new ArrayList<>(ProcessTable.read().all().stream()
                    .filter(ProcessEntry::isAlive)
                    .filter(entry -> Markers.guestOn(machine, entry.pid()).isPresent())
                    .map(ProcessEntry::identity)
                    .toList());
            for (String role : List.of("guard", "node")) {
                Optional<ProcessIdentity> filed = new PidFile(folder.node(node).run(), role).read();
                filed.filter(ProcessIdentity::isAlive).ifPresent(found::add);
            }
            return found;
        } catch (IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    private void replicateOverSsh() throws Exception {
        int port = startSshd();
        String user = System.getProperty("user.name");
        StringBuilder authorized = new StringBuilder();
        StringBuilder known = new StringBuilder();
        for (String node : NODES) {
            NodeFolder each = folder.node(node);
            holdfast("node", "ssh-key", each.root().toString(), "--host-key", hostKey() + ".pub");
            ReplicationKey key = ReplicationKey.of(ConfigFile.readNode(each.nodeYaml()), each);
            authorized.append(key.authorizedKeysLine()).append('\n');
            known.append(key.knownHostsLine(Path.of(hostKey() + ".pub"))).append('\n');
        }
        Files.writeString(ssh.resolve("authorized-keys"), authorized);
        for (String node : NODES) {
            Files.writeString(folder.node(node).knownHosts(), known);
            Files.writeString(folder.node(node).nodeYaml(),
                    "\nreplication: {transport: ssh, user: %s, port: %d, bytesPerSecond: 100000000}\n"
                            .formatted(user, port),
                    StandardOpenOption.APPEND);
        }
    }

    private int startSshd() throws IOException, InterruptedException {
        new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", hostKey().toString())
                .inheritIO()
                .start()
                .waitFor();
        if (System.getProperty("user.name").equals("root")) {
            // Its service would make it; as root it insists.
            Files.createDirectories(Path.of("/run/sshd"));
        }
        int port = freePort();
        String listen = NODES.stream().map(node -> "ListenAddress " + address(node)).collect(Collectors.joining("\n"));
        Files.writeString(ssh.resolve("config"), """
                Port %d
                %s
                HostKey %s
                AuthorizedKeysFile %s
                PidFile none
                UsePAM no
                StrictModes no
                PasswordAuthentication no
                KbdInteractiveAuthentication no
                """.formatted(port, listen, hostKey(), ssh.resolve("authorized-keys")));
        sshd = new ProcessBuilder(SSHD.toString(), "-D", "-e", "-f", ssh.resolve("config").toString())
                .redirectErrorStream(true)
                .redirectOutput(ssh.resolve("log").toFile())
                .start();
        return port;
    }

    private Path hostKey() {
        return ssh.resolve("host-key");
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByName(address("a")), 0));
            return socket.getLocalPort();
        }
    }
}
