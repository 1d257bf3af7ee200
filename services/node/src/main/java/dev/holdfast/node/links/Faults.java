package dev.holdfast.node.links;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which directions are cut or delayed at present. Used by the relays' thread only. */
final class Faults {
    private final Map<Direction, Set<Integer>> cutPorts = new HashMap<>();
    private final Map<Direction, Duration> delays = new HashMap<>();

    void cut(Direction direction, List<Integer> ports) {
        cutPorts(direction).addAll(ports);
    }

    void heal(Direction direction, List<Integer> ports) {
        ports.forEach(cutPorts(direction)::remove);
    }

    void delay(Direction direction, Duration delay) {
        if (delay.isZero()) {
            delays.remove(direction);
        } else {
            delays.put(direction, delay);
        }
    }

    boolean isCut(Direction direction, int port) {
        return cutPorts(direction).contains(port);
    }

    boolean isAnyCut(Direction direction) {
        return !cutPorts(direction).isEmpty();
    }

    /** No TCP handshake completes unless both directions work. */
    boolean canConnect(Direction direction, int port) {
        return !isCut(direction, port) && !isCut(direction.opposite(), port);
    }

    Duration delay(Direction direction) {
        return delays.getOrDefault(direction, Duration.ZERO);
    }

    private Set<Integer> cutPorts(Direction direction) {
        return cutPorts.computeIfAbsent(direction, _ -> new HashSet<>());
    }
}
