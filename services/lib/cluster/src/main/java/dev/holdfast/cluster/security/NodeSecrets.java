package dev.holdfast.cluster.security;

import dev.holdfast.encoding.signature.RecordSigner;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a node proves with who it is; empty in a cluster without access control.
 *
 * @param folder {@code NODE/security}
 */
public record NodeSecrets(Path folder) {

    /** Whom it trusts: certificates, PEM. */
    public Path authority() {
        return folder.resolve("authority.pem");
    }

    /** Private key and certificate of one of its services, PEM. May be replaced while the node runs. */
    public Path identity(ServiceName service) {
        return identity(service.toString());
    }

    Path identity(String name) {
        return folder.resolve(name + ".pem");
    }

    /** The certificate of its {@link #signingKey}, with which it renews the others; missing under an authority of the first release. */
    public Path issuer() {
        return identity("issuer");
    }

    /** When the newest authority begins: a clock that shows less is wrong. The earliest of all times without access control. */
    public Instant validFrom() {
        try {
            return Authority.certificates(authority()).stream()
                    .map(each -> each.getNotBefore().toInstant())
                    .reduce(Instant.MIN, (one, other) -> one.isAfter(other) ? one : other);
        } catch (IOException none) {
            return Instant.MIN;
        }
    }

    public AccessList accessList() throws IOException {
        return AccessList.read(AccessList.beside(authority()));
    }

    /** Who root on the node is to the brokers. On a voter root has the broker's certificate anyway. */
    static String localUser(boolean isVoter) {
        return isVoter ? ServiceName.ADMINISTRATOR.toString() : ClusterSecrets.AUDITOR;
    }

    /** How the command line logs in on this node; empty if the node has no issuer, or this user may not read its folder. */
    public Optional<Credentials.Certificate> localLogin(boolean isVoter) {
        return Optional.of(identity(localUser(isVoter)))
                .filter(Files::isReadable)
                .map(identity -> new Credentials.Certificate(identity, authority()));
    }

    /** Private key that its records are signed with: Ed25519, PKCS #8, PEM. */
    public Path signingKey() {
        return folder.resolve("node.key");
    }

    /** The keys of people's second factors, and what was used of them; only on a voter. */
    public Path factors() {
        return folder.resolve("factors");
    }

    /** How one of its services proves to the brokers who it is. */
    public Credentials of(ServiceName service) {
        return new Credentials.Certificate(identity(service), authority());
    }

    /** When the certificate of each service that has one here ends, by the service's name. What cannot be read is left out. */
    public Map<String, Instant> certificates() {
        Map<String, Instant> ends = new TreeMap<>();
        for (ServiceName service : ServiceName.values()) {
            if (Files.exists(identity(service))) {
                try {
                    ends.put(service.toString(), Authority.certificate(identity(service)).getNotAfter().toInstant());
                } catch (IOException unusable) {
                    // Being replaced, or no certificate: whoever uses it says so.
                }
            }
        }
        return ends;
    }

    /** @throws IOException if the key cannot be read or is none */
    public RecordSigner signer(String clusterId) throws IOException {
        try {
            byte[] encoded = Pem.decode(Files.readString(signingKey()), Pem.PRIVATE_KEY);
            return new RecordSigner(
                    clusterId, KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(encoded)));
        } catch (GeneralSecurityException | IllegalArgumentException noKey) {
            throw new IOException(signingKey() + " contains no valid Ed25519 private key: " + noKey.getMessage(), noKey);
        }
    }
}
