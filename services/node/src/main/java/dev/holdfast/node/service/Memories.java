package dev.holdfast.node.service;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.qemu.monitor.MemoryFolder;
import dev.holdfast.recovery.MemoryMoves;
import dev.holdfast.replication.Owner;
import dev.holdfast.replication.RoutedMemory;
import dev.holdfast.replication.transfer.MemoryTaker;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Optional;

/** How virtual machines take their memory along, to this node and from it. */
@Singleton
final class Memories {

    private final AgentFacts facts;
    private final Routes routes;
    private final DecisionWatch log;
    private final MemoryFolder folder;

    Memories(AgentFacts facts, NodeFolder folder, Routes routes, DecisionWatch log) {
        this.facts = facts;
        this.routes = routes;
        this.log = log;
        this.folder = new MemoryFolder(folder.memories());
    }

    /** For recovery, which saves and restores them. */
    MemoryMoves moves(Incarnation incarnation) {
        RoutedMemory way = way(incarnation);
        return new MemoryMoves(folder, (node, label, bytes) -> routes.bandwidth().isLimited()
                ? Optional.of("this node has a bandwidth limit")
                : way.refusal(node, label, bytes));
    }

    /** For replication, which sends them. */
    RoutedMemory way(Incarnation incarnation) {
        return new RoutedMemory(
                new Owner(facts.node(), incarnation), folder, routes::to, routes.connectLimit(), routes.stallLimit(),
                node -> Optional.ofNullable(log.nodes().get(node)).map(NodeState::incarnation));
    }

    /** For replication, which receives them. */
    MemoryTaker taker() {
        return new MemoryTaker(folder, Memories::host);
    }

    private static String host() {
        try {
            Optional<QemuProgram> qemu = QemuProgram.find();
            return qemu.isPresent() ? qemu.get().likeness() : null;
        } catch (IOException unknown) {
            return null;
        }
    }
}
