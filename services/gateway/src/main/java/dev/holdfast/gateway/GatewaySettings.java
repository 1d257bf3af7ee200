package dev.holdfast.gateway;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.security.Program;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the gateway gets from its node.
 *
 * @param data the cluster's folder on this host
 * @param clients with the rights of an administrator
 * @param state the cluster as this node last read it; empty before it has
 * @param programs the accounts in force, by name
 */
public record GatewaySettings(
        ClusterConfig cluster,
        Path data,
        ClientSettings clients,
        Codecs codecs,
        Supplier<Optional<ClusterState>> state,
        Supplier<Map<String, Program>> programs) {}
