package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.setup.local.ForegroundNode;
import dev.holdfast.setup.node.GuestsWish;
import dev.holdfast.view.Failure;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What a machine says about itself first.
 *
 * @param node the name that it has or wants
 * @param clusterId of the node that it has; empty if it has none
 * @param running whether that node runs
 * @param wish whether its new node is to take guests
 */
public record Greeting(Kind kind, String node, String address, String clusterId, boolean running, GuestsWish wish) {

    /** Grows when the steps or the files that travel change their meaning. Release 0.3 refuses this one. */
    private static final String PROTOCOL = "2";
    /** Of release 0.4 without a wish, and of 0.3, which lacks that field. */
    private static final String EARLIER_PROTOCOL = "1";

    public enum Kind {
        /** A new machine that suggests its host name. */
        UNNAMED,
        /** A new machine with --node. */
        NAMED,
        /** A new machine with --replace. */
        REPLACEMENT,
        /** It has a node without access control. */
        OPEN_NODE,
        /** It has a node with access control. */
        SECURE_NODE
    }

    public Greeting(Kind kind, String node, String address, String clusterId, boolean running) {
        this(kind, node, address, clusterId, running, GuestsWish.UNSAID);
    }

    public Greeting with(GuestsWish other) {
        return new Greeting(kind, node, address, clusterId, running, other);
    }

    /** @param node null for the host name */
    public static Greeting ofNew(String node, String address) {
        return node == null
                ? new Greeting(Kind.UNNAMED, LocalNetwork.hostName(), address, "", false)
                : new Greeting(Kind.NAMED, node, address, "", false);
    }

    /** Of the node on this machine. */
    public static Greeting of(NodeConfig here) {
        boolean running = ForegroundNode.open(UnitFolder.FOLDER.node(here.node()), List.of()).isOn();
        Kind kind = here.cluster().secure() ? Kind.SECURE_NODE : Kind.OPEN_NODE;
        return new Greeting(kind, here.node(), here.address(), here.cluster().clusterId(), running);
    }

    static Greeting read(Map<String, String> fields) {
        boolean isKnown = PROTOCOL.equals(fields.get("protocol")) || EARLIER_PROTOCOL.equals(fields.get("protocol"));
        if (!isKnown || !fields.containsKey("wish")) {
            throw Failure.failed("the two hosts have different releases of Holdfast. Install the same package on both");
        }
        return new Greeting(Kind.valueOf(fields.get("kind")), fields.get("node"), fields.get("address"), fields.get("clusterId"),
                Boolean.parseBoolean(fields.get("running")), GuestsWish.valueOf(fields.get("wish")));
    }

    Map<String, String> fields() {
        return Map.of("protocol", PROTOCOL, "kind", kind.name(), "node", node, "address", address, "clusterId", clusterId,
                "running", String.valueOf(running), "wish", wish.name());
    }

    /** The name of its new node. A host name that is taken or unusable gives way to the first free letter. */
    String nameBeside(Collection<String> taken) {
        if (!clusterId.isEmpty()) {
            throw Failure.failed("this host has node " + node + " already. After a takeover, add --keep-volumes. Otherwise, to reuse it: "
                    + MachineCheck.reset(node));
        }
        boolean usable = node.matches("[a-z][a-z0-9-]{0,29}") && !Set.of("links", "security", "localhost").contains(node);
        if (usable && !taken.contains(node)) {
            return node;
        }
        return IntStream.rangeClosed('a', 'z').mapToObj(Character::toString)
                .filter(letter -> kind == Kind.UNNAMED && !taken.contains(letter))
                .findFirst()
                .orElseThrow(() -> Failure.badInput("--node '" + node + "': " + (usable
                        ? "that name is taken. Choose another"
                        : "must start with a small letter, have at most 30 small letters, digits and dashes, and not be links, "
                                + "security or localhost")));
    }
}
