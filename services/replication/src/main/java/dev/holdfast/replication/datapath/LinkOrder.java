package dev.holdfast.replication.datapath;

import dev.holdfast.core.mirror.MirrorState;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.replication.transfer.Hello;
import dev.holdfast.replication.transfer.Tunnel;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/** A link to make, from that incarnation of this node. */
public record LinkOrder(String node, String incarnation, Target target, MirrorRoute route) implements Serializable {
    /** A {@link MirrorState.Link}, in the form in which it travels. */
    public record Target(String node, String incarnation, long generation) implements Serializable {
        public static Target of(MirrorState.Link link) {
            return new Target(link.node(), link.incarnation().toString(), link.generation());
        }

        public MirrorState.Link link() {
            return new MirrorState.Link(node, Incarnation.parse(incarnation), generation);
        }
    }

    Tunnel.Request request(DataPath.Run run) {
        Hello hello = new Hello(
                run.guest(),
                run.epoch(),
                node,
                Incarnation.parse(incarnation),
                target.node(),
                Incarnation.parse(target.incarnation()),
                "",
                List.of(),
                Optional.empty(),
                run.volume());
        return new Tunnel.Request(hello, Tunnel.Kind.MIRROR, target.generation());
    }
}
