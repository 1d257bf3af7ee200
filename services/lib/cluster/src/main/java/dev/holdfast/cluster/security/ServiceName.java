package dev.holdfast.cluster.security;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;


/** Whoever has a certificate. The brokers know it by that name, whatever its node; infra/acls.yaml says what it may do. */
public enum ServiceName {
    BROKER,
    HEARTBEAT,
    RECOVERY,
    REPLICATION,
    QUORUM,
    /** No service of a node: whoever makes topics and access rules. */
    ADMINISTRATOR;

    /** What a node consists of. */
    public static final Set<ServiceName> OF_NODE =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(ADMINISTRATOR)));

    /**
     * Services of a node by their names.
     *
     * @return all of them if none is named
     * @throws IllegalArgumentException if there is no service of that name
     */
    public static Set<ServiceName> ofNode(Collection<String> names) {
        if (names.isEmpty()) {
            return OF_NODE;
        }
        return names.stream()
                .map(name -> OF_NODE.stream()
                        .filter(service -> service.toString().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "service: '" + name + "' must be one of " + OF_NODE.stream().map(ServiceName::toString).toList())))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** As in the subject of its certificate. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
