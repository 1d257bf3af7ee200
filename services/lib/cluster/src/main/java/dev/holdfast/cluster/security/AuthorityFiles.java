package dev.holdfast.cluster.security;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.messaging.security.AccessList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.x500.X500Principal;

/** The authority and the access list as a cluster folder keeps them. */
public record AuthorityFiles(ClusterSecrets secrets) {

    /** As it was when this folder saw it last; it names the folder's authority even if the cluster has no list yet. */
    public AccessList accessList() throws IOException {
        AccessList kept = AccessList.read(AccessList.beside(secrets.authority()));
        return kept.authorities().isEmpty() ? kept.withAuthorities(List.of(Files.readString(secrets.authority())), "") : kept;
    }

    /** Keeps a list that is in force. A new key that waited for it takes the place of the old one. */
    public void keep(AccessList list) throws IOException {
        FileTree.createPrivate(secrets.folder());
        AtomicFile.replaceSecret(secrets.authority(), String.join("", list.authorities()));
        AtomicFile.replaceSecret(AccessList.beside(secrets.authority()), list.json());
        if (isKeyOfNewest(waitingKey(), list)) {
            AtomicFile.replaceSecret(secrets.authorityKey(), Files.readString(waitingKey()));
            Files.delete(waitingKey());
        }
    }

    /**
     * The authority that signs from now on. A node in this cluster folder may know of a newer one than the folder does.
     *
     * @throws IOException if its key is not here
     */
    Authority signing(ClusterConfig config) throws IOException {
        for (String node : config.nodes()) {
            AccessList ofNode = new ClusterFolder(secrets.folder().toAbsolutePath().getParent()).node(node).secrets().accessList();
            if (ofNode.version() > accessList().version()) {
                keep(ofNode);
            }
        }
        return Authority.among(accessList().authorities().getLast(), secrets.authorityKey())
                .orElseThrow(() -> new IOException(secrets.authorityKey() + " is the key of an authority that was replaced elsewhere"));
    }

    /** Whether certificates can be made here. */
    public boolean holdsKeyOf(AccessList list) throws IOException {
        return isKeyOfNewest(secrets.authorityKey(), list);
    }

    private static boolean isKeyOfNewest(Path key, AccessList list) throws IOException {
        return Files.exists(key) && Authority.among(list.authorities().getLast(), key).isPresent();
    }

    /**
     * Makes another authority. Its key waits until {@link #keep} is given a list that names it.
     *
     * @param number tells its name from those before
     * @return its certificate, PEM
     */
    public String prepare(ClusterConfig config, long number) throws IOException {
        Authority made = Authority.create("CN=authority " + number + ",O=" + config.name());
        FileTree.createPrivate(secrets.folder());
        AtomicFile.replaceSecret(waitingKey(), made.keyPem());
        return made.certificatePem();
    }

    /**
     * The certificate with which each node signs its own.
     *
     * @param nodeKeys as the settings name them; kept for 'security renew'
     */
    public Map<String, String> issuers(ClusterConfig config, Map<String, String> nodeKeys) throws IOException {
        Authority authority = signing(config);
        Map<String, String> issuers = new TreeMap<>();
        for (Map.Entry<String, String> node : nodeKeys.entrySet()) {
            FileTree.createPrivate(secrets.signingKeyOf(node.getKey()).getParent());
            AtomicFile.replaceSecret(secrets.signingKeyOf(node.getKey()), node.getValue() + "\n");
            issuers.put(node.getKey(), authority.issuerFor(Holder.issuer(config, node.getKey(), node.getValue()), node.getValue()));
        }
        return issuers;
    }

    /** Whether the nodes were told to use the newest authority, not only to trust it. */
    public static boolean isInUse(AccessList list) {
        X500Principal newest = Pem.certificates(list.authorities().getLast()).getFirst().getSubjectX500Principal();
        return list.authorities().size() == 1 || list.issuers().values().stream()
                .anyMatch(issuer -> Pem.certificates(issuer).getFirst().getIssuerX500Principal().equals(newest));
    }

    private Path waitingKey() {
        return secrets.folder().resolve("new-authority.key");
    }
}
