package dev.holdfast.e2e;

import dev.holdfast.host.process.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Machines of infra/ci/machines: namespaces with systemd as their first process. Their names are a, b, c, d and client. Each has
 * eth0 in 10.77.0.0/24 and eth1 in 10.88.0.0/24.
 */
final class LabMachines implements AutoCloseable {

    /** The package without a Java runtime. */
    static final Path PACKAGE = Path.of("..", "infra", "debian", "target", "holdfast.deb");

    static final Path PACKAGE_WITH_JAVA = PACKAGE.resolveSibling("holdfast_amd64.deb");

    static final List<String> VOTERS = List.of("a", "b", "c");

    /** Patterns of a code and of the line that holds it. */
    static final String CODE = "([0-9A-Z]{4}-){5}[0-9A-Z]{4}";
    static final String JOIN = "holdfast join \\S+ " + CODE;

    /** Asks for the URL behind it until there is an answer. */
    static final String CURL = "curl -fs -m 2 --retry 200 --retry-delay 1 --retry-all-errors ";

    private static final Path SCRIPT = Path.of("..", "infra", "ci", "machines").toAbsolutePath().normalize();
    private static final Map<String, Integer> LAST_BYTE = Map.of("a", 11, "b", 12, "c", 13, "d", 14, "client", 9);

    private final Path folder = Path.of("/var/tmp", "holdfast-machines-" + UUID.randomUUID());
    private final Thread removal = new Thread(() -> control("gone"), "end-of-lab-machines");

    private final String root;

    /** Switches these machines on. */
    LabMachines(String... names) {
        this("", List.of(names));
    }

    /** @param root their root file system; empty for that of this host */
    LabMachines(String root, List<String> names) {
        this.root = root;
        SharedMachines.end();
        Runtime.getRuntime().addShutdownHook(removal);
        control("make");
        names.forEach(this::on);
    }

    static boolean arePossible() {
        return Files.isExecutable(Path.of("/usr/lib/systemd/systemd"))
                && NeedsDocker.Condition.answers("sh", "-c", "unshare --net ip link && findmnt -t cgroup2 && dpkg --version");
    }

    /** Its address on eth0. */
    static String address(String machine) {
        return "10.77.0." + LAST_BYTE.get(machine);
    }

    void install(Path deb, String... machines) {
        Stream.of(machines).forEach(machine -> copy(deb, machine, "/tmp/holdfast.deb"));
        Stream.of(machines).map(machine -> start(machine, "dpkg --force-unsafe-io -i /tmp/holdfast.deb && rm /tmp/holdfast.deb"))
                .toList().forEach(each -> each.await(0));
    }

    /** Makes a cluster of a, b and c with 'init' and starts it. Its folder is ~/cluster on the given machine. */
    void initCluster(String machine, String options) {
        run(machine, "holdfast init --data cluster --address a=10.77.0.11 --address b=10.77.0.12 --address c=10.77.0.13 " + options);
        for (String node : VOTERS) {
            // These machines share the host's disk, which may be well filled.
            run(machine, "echo 'diskWarnsAt: 100' >> cluster/" + node + "/node.yaml");
            String move = "\"$0\" run $1 tar -C cluster -c --remove-files $2 | \"$0\" run $2 tar -C /var/lib/holdfast -x";
            new LabProcess("move " + node, command(List.of("sh", "-c", move, SCRIPT.toString(), machine, node))).await(0);
            run(node, "systemctl enable --now --no-block holdfast@" + node);
        }
        run(machine, "holdfast up --data cluster --timeout 6m");
    }

    /** Runs a command that prints a 'join' line, and that line with the options on the others. All must succeed. */
    void pair(String machine, String line, String options, String... others) {
        LabProcess inviting = start(machine, line);
        String join = inviting.awaitOutput(JOIN) + " " + options;
        Stream.of(others).map(other -> start(other, join)).toList().forEach(joining -> joining.await(0));
        inviting.await(0);
    }

    /** Runs a line of bash as root in /root. It must succeed. Returns all that it printed. */
    String run(String machine, String line) {
        return start(machine, line).await(0);
    }

    boolean succeeds(String machine, String line) {
        return start(machine, line).exitCode() == 0;
    }

    /** As {@link #run}, without waiting. */
    LabProcess start(String machine, String line) {
        return new LabProcess(machine + "# " + line, script("run", machine, "bash", "-c", line));
    }

    void copy(Path file, String machine, String target) {
        new LabProcess("copy to " + machine + ":" + target,
                script("run", machine, "sh", "-c", "cat > \"$0\"", target).redirectInput(file.toFile())).await(0);
    }

    void write(String machine, String target, String text) {
        control("run", machine, "sh", "-c", "printf %s \"$1\" > \"$0\"", target, text);
    }

    /** Cuts the power. */
    void off(String machine) {
        control("off", machine);
    }

    /** Stops all their processes at once. Only {@link #off} may follow. */
    void freeze(List<String> machines) {
        control(Stream.concat(Stream.of("freeze"), machines.stream()).toArray(String[]::new));
    }

    /** From its next boot on, the machine has that folder of this host at the path. */
    void mount(String machine, Path folder, String path) {
        control("mount", machine, folder.toString(), path);
    }

    /** Makes this process the client. It must have a network namespace of its own. */
    void plugIn() {
        control("plug");
    }

    /** Its processes, as this host numbers them. None if it is off. */
    List<Integer> pids(String machine) {
        return Command.of("env", "MACHINES=" + folder, SCRIPT.toString(), "pids", machine).attempt()
                .output().lines().map(Integer::valueOf).toList();
    }

    /** Boots it. Enabled units start. */
    void on(String machine) {
        control("on", machine);
    }

    /** Cuts the power and destroys the disk: {@link #on} then boots a fresh machine with the same addresses. */
    void wipe(String machine) {
        control("wipe", machine);
    }

    void cable(String machine, String card, boolean pluggedIn) {
        control("cable", machine, card, pluggedIn ? "up" : "down");
    }

    /** Joins two machines by a cable of their own, between two new cards. */
    void wire(String one, String card, String other, String otherCard) {
        control("wire", one, card, other, otherCard);
    }

    /** Prints the end of each node's logs, and removes the machines. */
    @Override
    public void close() {
        new LabProcess("logs", command(List.of("sh", "-c", "tail -n 60 \"$MACHINES\"/*/disk/var/lib/holdfast/*/logs/node.log 2> /dev/null; true"))).await(0);
        control("gone");
        Runtime.getRuntime().removeShutdownHook(removal);
    }

    private void control(String... arguments) {
        new LabProcess("machines " + String.join(" ", arguments), script(arguments)).await(0);
    }

    private ProcessBuilder script(String... arguments) {
        return command(Stream.concat(Stream.of(SCRIPT.toString()), Stream.of(arguments)).toList());
    }

    private ProcessBuilder command(List<String> words) {
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().put("MACHINES", folder.toString());
        command.environment().put("MACHINES_ROOT", root);
        return command;
    }
}
