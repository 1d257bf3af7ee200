package dev.holdfast.lab.power;

import dev.holdfast.cluster.security.FenceSecrets;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A BMC for each node of a cluster on this host, and the steps of docs/fencing.md that put them to use. */
public final class Bmcs implements AutoCloseable {

    /** What a person is told where they are missing. */
    public static final String INSTALL =
            "needs ipmi_sim, ipmitool and fence_ipmilan: apt install openipmi ipmitool fence-agents";

    private static final String SECRET = "bmc";
    /** IPMI 1.5 allows 16 bytes, and so does ipmi_sim. */
    private static final int PASSWORD_LENGTH = 13;

    private final LocalCluster cluster;
    private final Path folder;
    private final String password = UUID.randomUUID().toString().substring(0, PASSWORD_LENGTH);
    private final Map<String, Bmc> byNode = new LinkedHashMap<>();

    private Bmcs(LocalCluster cluster) {
        this.cluster = cluster;
        this.folder = cluster.folder().root().resolve("bmcs");
    }

    public static boolean areInstalled() {
        return Stream.of("/usr/bin/ipmi_sim", "/usr/bin/ipmitool", "/usr/sbin/fence_ipmilan")
                .allMatch(program -> Files.isExecutable(Path.of(program)));
    }

    /**
     * Starts them, and gives each node their password.
     *
     * @param delay what a BMC takes to switch the power off
     */
    public static Bmcs start(LocalCluster cluster, Duration delay) {
        Bmcs bmcs = new Bmcs(cluster);
        try {
            for (String node : cluster.config().nodes()) {
                bmcs.byNode.put(node, new Bmc(cluster, node, bmcs.folder.resolve(node), bmcs.password, delay));
                bmcs.of(node).plugIn();
                FenceSecrets.of(cluster.folder().node(node)).write(SECRET, bmcs.password);
            }
            return bmcs;
        } catch (IOException failed) {
            bmcs.close();
            throw Failure.failed("the BMCs cannot be set up in " + bmcs.folder + ": " + failed.getMessage(), failed);
        }
    }

    public Bmc of(String node) {
        return byNode.get(node);
    }

    public String password() {
        return password;
    }

    /** How often a BMC switched off a node that was running. */
    public int cutsOfRunningNodes() {
        return (int) byNode.values().stream()
                .flatMap(bmc -> bmc.chassis().cuts().stream())
                .filter(Chassis.Cut::wasRunning)
                .count();
    }

    /** The level "bmc" that leads to the BMC of that node, as one line of YAML. */
    public String level(String node) {
        // ipmi_sim knows cipher suite 3 only.
        String options = "ip: %s, ipport: %d, username: %s, lanplus: 1, cipher: 3"
                .formatted(of(node).address(), Bmc.PORT, Bmc.USER);
        return "{name: bmc, agent: fence_ipmilan, options: {%s}, secrets: {password: %s}}".formatted(options, SECRET);
    }

    /**
     * Writes a fencing.yaml.
     *
     * @param powerOnAfter as the file says it
     * @param wiring for each node, the node whose BMC the file names
     */
    public Path file(String powerOnAfter, UnaryOperator<String> wiring) {
        StringBuilder text = new StringBuilder("powerOnAfter: " + powerOnAfter + "\nnodes:\n");
        byNode.keySet().forEach(node -> text.append("  " + node + ": [" + level(wiring.apply(node)) + "]\n"));
        try {
            return Files.writeString(folder.resolve("fencing.yaml"), text);
        } catch (IOException failed) {
            throw Failure.failed("fencing.yaml cannot be written to " + folder + ": " + failed.getMessage(), failed);
        }
    }

    /**
     * Sets power fencing and tests the level of each node. A fenced node stays off until {@link Chassis#pressButton}.
     *
     * @param afterTest called when a node has passed, before the next is tested
     */
    public void putToUse(Consumer<String> afterTest) {
        LocalCommand.run(cluster, "fence", "set", file("never", node -> node).toString());
        for (String node : byNode.keySet()) {
            LocalCommand.run(cluster, "fence", "test", node);
            afterTest.accept(node);
        }
        LocalCommand.run(cluster, "fence", "check");
    }

    @Override
    public void close() {
        byNode.values().forEach(Bmc::close);
    }
}
