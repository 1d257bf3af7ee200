package dev.holdfast.operations.doctor;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.view.read.NodeHttp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Whether each node's ports answer from here, and what the node says of itself on one of them. */
public final class ReachChecks {

    private static final Duration TO_CONNECT = Duration.ofSeconds(1);
    /** It asks the tools of packages; the log is read meanwhile. */
    private static final Duration TO_LOOK = Duration.ofSeconds(7);

    private final ClusterConfig config;

    /**
     * What was found about one node.
     *
     * @param installed what it says of the programs there; empty if it says nothing, as one of an older release
     */
    record Reached(String node, boolean broker, Optional<String> quorum, Optional<String> installed, List<Check> checks) {}

    public ReachChecks(ClusterConfig config) {
        this.config = config;
    }

    Reached look(String node) {
        String address = config.addressOf(node);
        List<Integer> ports = config.isVoter(node) ? Ports.ALL : Ports.WITHOUT_BROKER;
        List<Integer> silent = ports.stream().filter(port -> !answers(address, port)).toList();
        List<Check> checks = new ArrayList<>();
        checks.add(ports(node, address, ports, silent));
        if (silent.size() == ports.size()) {
            return new Reached(node, false, Optional.empty(), Optional.empty(), checks);
        }
        try (NodeHttp http = new NodeHttp()) {
            checks.add(health(node, http.get(address, "/health")));
            // It may have a process of its own.
            Optional<String> quorum = http.get(address, "/quorum")
                    .filter(answer -> answer.status() == 200)
                    .or(() -> http.get(address, Ports.http(Set.of(ServiceName.QUORUM)), "/quorum"))
                    .filter(answer -> answer.status() == 200)
                    .map(NodeHttp.Answer::text);
            Optional<String> installed = http.get(address, "/installed", TO_LOOK)
                    .filter(answer -> answer.status() == 200)
                    .map(NodeHttp.Answer::text);
            return new Reached(
                    node, ports.contains(Ports.BROKER) && !silent.contains(Ports.BROKER), quorum, installed, checks);
        }
    }

    public Check ports(String node, String address, List<Integer> ports, List<Integer> silent) {
        String limit = "all of " + ports;
        if (silent.isEmpty()) {
            return Check.ok("ports", node, "all ports answer at " + address, limit);
        }
        if (silent.size() == ports.size()) {
            return Check.warn("ports", node, "no port answers at " + address, limit,
                    "start the node, or check the network" + (config.secure()
                            ? ". Also check its clock ('date') and its certificates ('security list'). A node does not start "
                                    + "if its clock is outside their validity period"
                            : ""));
        }
        boolean mayBeBehindSsh = silent.equals(List.of(Ports.REPLICATION)) && !(config.reach() instanceof Net);
        return mayBeBehindSsh
                ? Check.ok("ports", node, Ports.REPLICATION + " does not answer at " + address
                        + ": replication uses ssh, or this host cannot reach the port", limit)
                : Check.fail("ports", node, silent + " do not answer at " + address, limit,
                        "check the node's services and any firewall in between. The node's logs show what it is waiting for");
    }

    private static Check health(String node, Optional<NodeHttp.Answer> answer) {
        String limit = "holds its lease, guard armed";
        if (answer.isEmpty()) {
            return Check.fail("lease", node, "the node does not answer", limit, "see the node's logs/node.log");
        }
        return answer.get().status() == 200
                ? Check.ok("lease", node, answer.get().text(), limit)
                : Check.fail("lease", node, answer.get().text(), limit,
                        "see the node's logs/node.log. The node recovers by itself, unless it reports a reason why it cannot start");
    }

    private static boolean answers(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), (int) TO_CONNECT.toMillis());
            return true;
        } catch (IOException silent) {
            return false;
        }
    }
}
