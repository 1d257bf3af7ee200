package dev.holdfast.cluster.security;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.messaging.security.Credentials;

/** How the services of a node reach the brokers, whether they are asked who they are or not. */
public final class Access {

    private Access() {}

    /** The credentials of one service; none in a cluster without access control. */
    public static Credentials of(NodeConfig config, NodeFolder folder, ServiceName service) {
        return config.cluster().secure() ? folder.secrets().of(service) : new Credentials.None();
    }
}
