package dev.holdfast.cluster.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.NodeCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * What the folder of a cluster holds for whoever administers and operates it: the authority that signs certificates, the
 * administrator's own, and the passwords of the others. Nothing of it is needed on a node.
 *
 * @param folder {@code CLUSTER/security}
 */
public record ClusterSecrets(Path folder) {

    /** Reads everything, asks for changes; may not write what only nodes or the decision maker write. */
    public static final String OPERATOR = "operator";

    /** Reads everything, writes nothing. */
    public static final String AUDITOR = "auditor";

    /** Known to the brokers by name and password. */
    public static final List<String> USERS = List.of(OPERATOR, AUDITOR);

    private static final int PASSWORD_BYTES = 24;
    private static final List<ServiceName> OF_VOTERS = List.of(
            ServiceName.BROKER, ServiceName.HEARTBEAT, ServiceName.RECOVERY, ServiceName.REPLICATION, ServiceName.QUORUM);
    private static final List<ServiceName> OF_OTHERS =
            List.of(ServiceName.HEARTBEAT, ServiceName.RECOVERY, ServiceName.REPLICATION);

    /** Certificate of the authority, PEM; everybody trusts it. */
    public Path authority() {
        return folder.resolve("authority.pem");
    }

    Path authorityKey() {
        return folder.resolve("authority.key");
    }

    /** The administrator's private key and certificate, PEM; missing in a copy for operators. */
    public Path administratorIdentity() {
        return folder.resolve(ServiceName.ADMINISTRATOR + ".pem");
    }

    /** Holds nothing but the password. */
    public Path passwordOf(String user) {
        return folder.resolve(user + ".password");
    }

    /** Holds what 'login' got for a code. */
    public Path ticketOf(String user) {
        return folder.resolve(user + ".ticket");
    }

    /** Holds all that a program needs to connect, until a person has copied it. */
    public Path folderOfProgram(String name) {
        return folder.resolve("programs").resolve(name);
    }

    /** Public key of a node's signatures, as the settings name it: X.509, base64. */
    public Path signingKeyOf(String node) {
        return folder.resolve("nodes").resolve(node + ".pub");
    }

    /** The administrator, if this is the folder in which the cluster was made; empty in a copy for operators. */
    public Optional<Credentials> administrator() {
        return Files.exists(administratorIdentity())
                ? Optional.of(new Credentials.Certificate(administratorIdentity(), authority()))
                : Optional.empty();
    }

    /** The services of a node that have certificates. */
    public static List<ServiceName> servicesOf(ClusterConfig config, String node) {
        return config.isVoter(node) ? OF_VOTERS : OF_OTHERS;
    }

    /** Makes authority, administrator and passwords of a new cluster. @throws IOException also if there are some already */
    public void create(ClusterConfig config) throws IOException {
        if (Files.exists(authorityKey())) {
            throw new IOException(authorityKey() + " already exists");
        }
        FileTree.createPrivate(folder);
        FileTree.createPrivate(folder.resolve("nodes"));
        Authority made = Authority.create("CN=authority,O=" + config.name());
        new AuthorityFiles(this).keep(AccessList.NONE.withAuthorities(List.of(made.certificatePem()), "").withEncryptedCopies());
        AtomicFile.replaceSecret(authorityKey(), made.keyPem());
        issueAdministrator(config, Authority.VALID);
        for (String user : USERS) {
            AtomicFile.replaceSecret(passwordOf(user), newPassword());
        }
    }

    /**
     * Gives a node all it needs: certificates for its services, and the key of its signatures if it has none yet.
     *
     * @throws IOException if the authority's key is not here, or the node's folder cannot be written
     */
    public void equip(NodeSecrets node, ClusterConfig config, String name) throws IOException {
        FileTree.createPrivate(node.folder());
        if (!Files.exists(node.signingKey())) {
            if (!Files.exists(waitingKey(name))) {
                makeSigningKey(name);
            }
            AtomicFile.replaceSecret(node.signingKey(), Files.readString(waitingKey(name)));
            Files.delete(waitingKey(name));
        }
        AccessList list = new AuthorityFiles(this).accessList();
        AtomicFile.replaceSecret(AccessList.beside(node.authority()), list.json());
        issue(node, config, name, Authority.VALID);
        new OwnCertificates(config, name, node).renew(list, Instant.now(), true);
    }

    /**
     * Gives a node's services new certificates, which they use from their next connection on.
     *
     * @param valid from now on; negative for certificates that have expired already, as for a test
     * @throws IOException if the authority's key is not here, or the node's folder cannot be written
     */
    public void issue(NodeSecrets node, ClusterConfig config, String name, Duration valid) throws IOException {
        FileTree.createPrivate(node.folder());
        Authority authority = new AuthorityFiles(this).signing(config);
        String key = Files.readString(signingKeyOf(name));
        AtomicFile.replaceSecret(node.authority(), Files.readString(authority()));
        if (authority.allowsIssuers()) {
            AtomicFile.replaceSecret(node.issuer(), authority.issuerFor(Holder.issuer(config, name, key), key));
        }
        for (ServiceName service : servicesOf(config, name)) {
            Holder holder = Holder.service(config, name, service.toString(), NodeCertificate.fingerprint(key));
            AtomicFile.replaceSecret(node.identity(service), authority.issue(holder, valid));
        }
    }

    /** Gives the administrator a new certificate. @throws IOException if the authority's key is not here */
    public void issueAdministrator(ClusterConfig config, Duration valid) throws IOException {
        issueUser(config, ServiceName.ADMINISTRATOR.toString(), administratorIdentity(), valid);
    }

    /**
     * A certificate by which a user is known as by the password, for programs that cannot use that.
     *
     * @param file where key and certificate are written, PEM, readable by its owner alone
     * @throws IOException if the authority's key is not here, or the file cannot be written
     */
    public void issueUser(ClusterConfig config, String user, Path file, Duration valid) throws IOException {
        String made = new AuthorityFiles(this).signing(config).issue(Holder.user(config, user), valid);
        // Without its key: whoever has lost the file still finds the serial number to revoke.
        FileTree.createPrivate(issued());
        AtomicFile.replaceSecret(issued().resolve(Pem.certificates(made).getFirst().getSerialNumber().toString(16) + ".crt"),
                Pem.encode(Pem.CERTIFICATE, Pem.decode(made, Pem.CERTIFICATE)));
        AtomicFile.replaceSecret(file.toAbsolutePath(), made);
    }

    /** Holds the certificates that were made for users. */
    public Path issued() {
        return folder.resolve("issued");
    }

    /** A new password, not written anywhere. */
    public static String newPassword() {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    }

    /** Writes a password that the brokers know by now. */
    public void keepPassword(String user, String password) throws IOException {
        FileTree.createPrivate(folder);
        AtomicFile.replaceSecret(passwordOf(user), password);
    }

    /** Made before the node has a folder, so that the settings can name it before the node writes anything. */
    private Path waitingKey(String node) {
        return folder.resolve("nodes").resolve(node + ".key");
    }

    /**
     * Makes the key of a machine's signatures, in the place of any that its node had; {@link #equip} gives it to the node.
     */
    public void makeSigningKey(String name) throws IOException {
        try {
            KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            FileTree.createPrivate(folder.resolve("nodes"));
            AtomicFile.replaceSecret(waitingKey(name), Pem.encode(Pem.PRIVATE_KEY, pair.getPrivate().getEncoded()));
            AtomicFile.replaceSecret(
                    signingKeyOf(name), Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()) + "\n");
        } catch (GeneralSecurityException impossible) {
            throw new IOException("this JDK cannot create Ed25519 keys: " + impossible.getMessage(), impossible);
        }
    }
}
