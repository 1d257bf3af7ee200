package dev.holdfast.messaging.security;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a certificate says about the node that it belongs to. Its subject is {@code CN=SERVICE,OU=NODE,O=CLUSTER}.
 *
 * @param machine {@link #fingerprint} of the node's key, which tells a machine from the one that replaced it; empty in a
 *     certificate of the first release
 */
public record NodeCertificate(String service, String node, Optional<String> machine) {

    /** Begins the alternative name (a URI) that holds the fingerprint. */
    public static final String MACHINE = "urn:holdfast:machine:";
    /** In the place of a service: signs the certificates of a voter. Its broker may do everything, so it may sign for anybody. */
    public static final String VOTER_ISSUER = "voter-issuer";
    /** In the place of a service: signs the certificates of a node without a broker. */
    public static final String ISSUER = "issuer";

    private static final Set<String> WITHOUT_BROKER = Set.of("heartbeat", "recovery", "replication", "auditor");
    private static final Pattern SUBJECT = Pattern.compile("CN=([a-z-]+),OU=([a-z0-9-]+),O=[a-z0-9-]+");

    /** Empty for that of an authority or a user. */
    public static Optional<NodeCertificate> of(X509Certificate certificate) {
        Matcher subject = SUBJECT.matcher(certificate.getSubjectX500Principal().getName());
        return subject.matches()
                ? Optional.of(new NodeCertificate(subject.group(1), subject.group(2), machineOf(certificate)))
                : Optional.empty();
    }

    /** @param key a node's public key as the settings name it: X.509, base64 */
    public static String fingerprint(String key) {
        return Sha256.hex(Base64.getDecoder().decode(key.strip()));
    }

    private static Optional<String> machineOf(X509Certificate certificate) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .map(name -> String.valueOf(name.get(1)))
                    .filter(name -> name.startsWith(MACHINE))
                    .map(name -> name.substring(MACHINE.length()))
                    .findFirst();
        } catch (CertificateParsingException unreadable) {
            return Optional.empty();
        }
    }

    boolean maySign(NodeCertificate other) {
        return node.equals(other.node) && (service.equals(VOTER_ISSUER) || WITHOUT_BROKER.contains(other.service));
    }

    boolean isShutOutBy(AccessList list) {
        List<String> refused = list.shutOut().get(node);
        return refused != null && machine.map(refused::contains).orElse(true);
    }
}
