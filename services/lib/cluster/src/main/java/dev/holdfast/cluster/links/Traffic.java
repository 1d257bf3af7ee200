package dev.holdfast.cluster.links;

import dev.holdfast.cluster.config.Ports;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A class of ports that the links can cut alone. */
public enum Traffic {
    KAFKA(Ports.BROKER, Ports.CONTROLLER),
    CONTROLLER(Ports.CONTROLLER),
    GUARD(Ports.GUARD),
    REPLICATION(Ports.REPLICATION);

    private final List<Integer> ports;

    Traffic(Integer... ports) {
        this.ports = List.of(ports);
    }

    /** @throws IllegalArgumentException if no class has that {@link #word} */
    public static Traffic named(String word) {
        return Arrays.stream(values())
                .filter(traffic -> traffic.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "traffic = '" + word + "': must be kafka, controller, guard or replication"));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public List<Integer> ports() {
        return ports;
    }
}
