package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Main;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.guard.Endpoint;
import dev.holdfast.guard.GuardMain;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.Markers;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.lab.guest.ShopDatabase;
import dev.holdfast.node.NodeMain;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A cluster as administrators have it, on {@link LabMachines}: the package under systemd, access control, the default timing, a bridge
 * for guests and a {@link LabVault}. Each node has a disk that can lose its power, a with ext4 and the others with XFS.
 *
 * <p>The test's own process is the client, so it needs a network namespace of its own.
 */
final class LabNodes implements VisibleMachines {

    private static final List<String> NODES = LabMachines.VOTERS;
    private static final Map<String, Role> PROGRAMS = Map.of(
            Main.class.getName() + " node run",
            Role.SUPERVISOR,
            GuardMain.class.getName(),
            Role.GUARD,
            NodeMain.class.getName(),
            Role.NODE);

    private final LabMachines lab = new LabMachines();
    private final LabDisks disks;
    private final Path folder;

    private LabNodes(Path folder) {
        this.folder = folder;
        this.disks = new LabDisks(lab, folder);
    }

    /** @param folder gets the operator's folder, the guests' evidence, and the images of the disks with the nodes' logs */
    static LabNodes create(Path folder) throws IOException {
        LoopFileSystem.assumePossible();
        Assumptions.assumeTrue(
                Command.of("ip", "-4", "route").run().output().isBlank(),
                "needs a network namespace of its own; run it with 'infra/ci/junit --own-network'");
        LabNodes nodes = new LabNodes(folder);
        try {
            nodes.switchOn();
            nodes.install();
            return nodes;
        } catch (IOException | RuntimeException | AssertionError failed) {
            nodes.close();
            throw failed;
        }
    }

    private void switchOn() throws IOException {
        lab.plugIn();
        assertThat(Command.of("ip", "address", "add", "10.0.2.9/24", "dev", "eth1")
                        .run()
                        .succeeded())
                .as("the client has an address on the guests' bridge")
                .isTrue();
        Files.createDirectories(evidence());
        for (String node : NODES) {
            disks.add(node);
            lab.mount(node, evidence(), evidenceSeenByGuests());
            lab.on(node);
            new LabDatabase(lab).makeBridge(node);
        }
        lab.mount(LabVault.MACHINE, Files.createDirectories(data()), "/root/cluster");
        lab.on(LabVault.MACHINE);
    }

    private void install() throws IOException {
        lab.install(LabMachines.PACKAGE_WITH_JAVA, NODES.toArray(String[]::new));
        LabVault vault = new LabVault(lab);
        vault.install();
        lab.initCluster(LabVault.MACHINE, "--secure");
        vault.tellNodes();
        // An administrator's files are on the disk long before the first power cut.
        NODES.forEach(node -> lab.run(node, "sync --file-system /var/lib/holdfast"));
    }

    LabMachines lab() {
        return lab;
    }

    private boolean isOn(String node) {
        return !lab.pids(node).isEmpty();
    }

    @Override
    public ClusterConfig config() {
        return ClusterFile.read(data());
    }

    @Override
    public Path data() {
        return folder.resolve("data");
    }

    @Override
    public void bringUp(Duration within, Consumer<String> progress) {
        NODES.forEach(this::start);
        new BringUp(config(), new ClusterFolder(data()), progress).run(within);
    }

    @Override
    public void start(String node) {
        if (isOn(node)) {
            systemctl("start --no-block", node);
        } else {
            lab.on(node);
        }
    }

    void systemctl(String verb, String node) {
        lab.run(node, "systemctl " + verb + " holdfast@" + node);
    }

    @Override
    public void kill(String... nodes) {
        Stream.of(nodes).forEach(lab::off);
    }

    /** A machine loses its links before its processes end. */
    @Override
    public void silenceAndKill(String node) {
        kill(node);
    }

    /** Unlike {@link #kill}, this also loses what their kernels had not written yet. */
    void cutPower(String... nodes) {
        disks.cutPower(nodes);
    }

    void hangDisk(String node, Duration length) {
        disks.hang(node, length);
    }

    /** Clients still reach the node and its guests. */
    @Override
    public void cutOff(String node) {
        for (String other : NODES) {
            if (!other.equals(node)) {
                cut(node, other);
                cut(other, node);
            }
        }
    }

    @Override
    public void cut(String from, String to) {
        runIfOn(to, "iptables -A " + dropFrom(from));
    }

    @Override
    public void cut(String from, String to, Traffic traffic) {
        forEachRule(from, to, traffic, "iptables -C $rule 2> /dev/null || iptables -A $rule");
    }

    @Override
    public void heal(String from, String to, Traffic traffic) {
        forEachRule(from, to, traffic, "! iptables -C $rule 2> /dev/null || iptables -D $rule");
    }

    @Override
    public void heal() {
        NODES.forEach(node -> runIfOn(node, "iptables -F INPUT"));
    }

    /**
     * Waits until each broker knows of the connections that its clients closed during a cut. TCP repeats that news at doubling
     * intervals, so it can arrive as long after the repair as the cut lasted. Until then, the broker holds both old and new sockets.
     */
    void awaitClosedConnections() {
        String toKafka =
                Traffic.KAFKA.ports().stream().map(port -> "dport = :" + port).collect(Collectors.joining(" or "));
        String list = "ss --tcp --numeric --no-header state fin-wait-1 '( " + toKafka + " )'";
        for (String node : NODES) {
            lab.run(node, "while closing=$(%s) || exit; [ -n \"$closing\" ]; do sleep 0.5; done".formatted(list));
        }
    }

    private void forEachRule(String from, String to, Traffic traffic, String command) {
        String protocol = traffic == Traffic.GUARD ? "udp" : "tcp";
        List<String> rules = new ArrayList<>();
        for (int port : traffic.ports()) {
            for (String end : List.of("dport", "sport")) {
                rules.add("'%s -p %s --%s %d'".formatted(dropFrom(from), protocol, end, port));
            }
        }
        runIfOn(to, "for rule in %s; do %s || exit; done".formatted(String.join(" ", rules), command));
    }

    /** Guards talk in every network that they share, so in that of the guests too. */
    private static String dropFrom(String node) {
        return "INPUT -j DROP -s " + LabMachines.address(node) + "," + LabDatabase.addressOnBridge(node);
    }

    private void runIfOn(String node, String line) {
        if (isOn(node)) {
            lab.run(node, line);
        }
    }

    @Override
    public List<NodeProcess> processes(String node) {
        return lab.pids(node).stream()
                .flatMap(pid -> ProcessIdentity.of(pid).stream())
                // A child that is just being forked looks like its parent.
                .sorted(Comparator.comparing(ProcessIdentity::startTicks))
                .map(process -> identify(node, process))
                .toList();
    }

    /** The processes of that node that have this main class. */
    List<ProcessIdentity> running(String node, Class<?> program) {
        return processes(node).stream()
                .map(NodeProcess::identity)
                .filter(process -> commandLine(process).contains(program.getName()))
                .toList();
    }

    private static NodeProcess identify(String node, ProcessIdentity process) {
        Optional<String> guest = Markers.guestOf(process.pid());
        if (guest.isPresent()) {
            return new NodeProcess(node, process, Role.GUEST, guest.get());
        }
        String commandLine = commandLine(process);
        Role role = PROGRAMS.keySet().stream()
                .filter(commandLine::contains)
                .map(PROGRAMS::get)
                .findFirst()
                .orElse(Role.OTHER);
        return new NodeProcess(node, process, role, null);
    }

    private static String commandLine(ProcessIdentity process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .replace('\0', ' ');
        } catch (IOException ended) {
            return "";
        }
    }

    @Override
    public GuardClient connectToGuard(String node) throws IOException {
        NodeProcess guard = processes(node, Role.GUARD).stream()
                .findFirst()
                .orElseThrow(() -> new IOException("node " + node + " has no guard"));
        Path run = disks.mountPoint(node).resolve(node).resolve("run");
        Path socket = Path.of("/proc/" + guard.pid() + "/root" + Endpoint.read(run));
        return GuardClient.connect(run, socket, "test", new GuardListener() {});
    }

    @Override
    public String guestAddress() {
        return null;
    }

    @Override
    public String addressSeenByClients(String node) {
        return LabMachines.address(node);
    }

    @Override
    public String classPathOfGuests() {
        return ShopDatabase.classPath();
    }

    @Override
    public String evidenceSeenByGuests() {
        return evidence().toString();
    }

    @Override
    public Path evidence() {
        return folder.resolve("evidence");
    }

    @Override
    public void close() {
        try {
            lab.close();
        } finally {
            disks.close();
        }
    }
}
