package dev.holdfast.cluster.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.messaging.security.NodeCertificate;
import java.util.List;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * Whom a certificate is for.
 *
 * @param subject as in RFC 2253, the name of the service first
 * @param names its alternative names, a host name first
 */
public record Holder(String subject, List<GeneralName> names, boolean isServer) {

    static Holder user(ClusterConfig config, String user) {
        return new Holder("CN=" + user + ",O=" + config.name(), List.of(), false);
    }

    /**
     * Each has its node's host name: where there is none, the JDK holds the service's name against the issuer's constraint
     * ({@code NameConstraintsExtension.verify}).
     *
     * @param machine {@link NodeCertificate#fingerprint} of the node's key
     */
    static Holder service(ClusterConfig config, String node, String service, String machine) {
        return new Holder(
                "CN=" + service + ",OU=" + node + ",O=" + config.name(),
                List.of(new GeneralName(GeneralName.dNSName, config.hostOf(node)),
                        new GeneralName(GeneralName.uniformResourceIdentifier, NodeCertificate.MACHINE + machine)),
                service.equals(ServiceName.BROKER.toString()));
    }

    /** @param nodeKey X.509, base64 */
    public static Holder issuer(ClusterConfig config, String node, String nodeKey) {
        String name = config.isVoter(node) ? NodeCertificate.VOTER_ISSUER : NodeCertificate.ISSUER;
        return service(config, node, name, NodeCertificate.fingerprint(nodeKey));
    }
}
