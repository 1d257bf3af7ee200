package dev.holdfast.cluster.config;

import dev.holdfast.cluster.security.ServiceName;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Ports of a node, the same on every node: nodes differ by address, never by port. */
public final class Ports {
    /** Kafka clients and replication between brokers. */
    public static final int BROKER = 19092;
    /** KRaft quorum. */
    public static final int CONTROLLER = 19093;
    /** Bulk transfer of guest volumes. */
    public static final int REPLICATION = 19094;
    /** Read-only schema registry and health. */
    public static final int HTTP = 19095;

    /** Kafka clients of operators and auditors, in a cluster with access control. */
    public static final int USERS = 19096;

    /** Kafka clients with certificates that come through a forwarded port, as from the host of docker-compose.yml. Usually closed. */
    public static final int FORWARDED = 19087;

    /** Requests of people with names of their own, and of nodes, on the voters of a cluster with access control. */
    public static final int REQUESTS = 19091;
    /** Screens, serial lines and logs of guests; open only while a viewer is expected. */
    public static final int VIEWERS = 19089;

    /** Promises between guards; the only UDP port. */
    public static final int GUARD = 19088;

    /** Every TCP port of a node that others use; all of them are relayed between nodes. */
    public static final List<Integer> ALL = List.of(BROKER, CONTROLLER, REPLICATION, HTTP);

    private static final Map<ServiceName, Integer> APART =
            Map.of(ServiceName.RECOVERY, 19097, ServiceName.REPLICATION, 19098, ServiceName.QUORUM, 19099);

    /** Those of a node that is no voter. */
    public static final List<Integer> WITHOUT_BROKER = List.of(REPLICATION, HTTP);

    /** Health and metrics of a process that runs some of a node's services: {@link #HTTP} where heartbeat is. */
    public static int http(Set<ServiceName> services) {
        return services.contains(ServiceName.HEARTBEAT)
                ? HTTP
                : APART.entrySet().stream()
                        .filter(each -> services.contains(each.getKey()))
                        .mapToInt(Map.Entry::getValue)
                        .min()
                        .orElse(HTTP);
    }

    private Ports() {
    }
}
