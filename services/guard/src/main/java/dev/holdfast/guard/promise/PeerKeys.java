package dev.holdfast.guard.promise;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs and verifies datagrams. A guard makes its key at its start, and learns the others' from their heartbeats. No certificate and no
 * date is involved, so nothing here fails together with Kafka's TLS. Used by one thread.
 */
final class PeerKeys {
    private static final String CURVE = "X25519";
    private static final String HMAC = "HmacSHA256";

    /** A datagram that the guard of that node has written. */
    record Verified(String node, Datagram datagram) {}

    /**
     * Each direction has its own key.
     *
     * @param newest for asks and for answers on each path, when the newest ask was sent: an older or repeated datagram is dropped
     */
    private record Peer(String node, long id, String key, Mac to, Mac from, Map<Integer, Duration> newest) {}

    private final String cluster;
    private final String node;
    private final KeyPair own;
    private final long ownId;
    private final Map<String, Peer> byNode = new HashMap<>();

    PeerKeys(String cluster, String node) throws GeneralSecurityException {
        this.cluster = cluster;
        this.node = node;
        this.own = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
        this.ownId = idOf(own.getPublic().getEncoded());
    }

    String publicKey() {
        return Base64.getEncoder().encodeToString(own.getPublic().getEncoded());
    }

    /** @throws IllegalArgumentException if the key is no base64 */
    void know(String other, String key) throws GeneralSecurityException {
        if (byNode.containsKey(other) && byNode.get(other).key().equals(key)) {
            return;
        }
        byte[] encoded = Base64.getDecoder().decode(key);
        KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
        agreement.init(own.getPrivate());
        agreement.doPhase(KeyFactory.getInstance(CURVE).generatePublic(new X509EncodedKeySpec(encoded)), true);
        byte[] secret = agreement.generateSecret();
        byNode.put(
                other,
                new Peer(
                        other,
                        idOf(encoded),
                        key,
                        derive(secret, node, other),
                        derive(secret, other, node),
                        new HashMap<>()));
    }

    void keepOnly(Set<String> nodes) {
        byNode.keySet().retainAll(nodes);
    }

    /** Empty while the key of that node's guard is not known. */
    Optional<ByteBuffer> sign(String other, Datagram datagram) {
        return Optional.ofNullable(byNode.get(other)).map(peer -> datagram.write(ownId, peer.to()));
    }

    /** Empty for anything but a new datagram of a known guard. A node may announce another's key, so an id may name several. */
    Optional<Verified> verify(ByteBuffer bytes) {
        return byNode.values().stream()
                .filter(peer -> Datagram.hasValidSize(bytes) && peer.id() == Datagram.senderOf(bytes))
                .flatMap(peer -> Datagram.read(bytes.duplicate(), peer.from())
                        .filter(datagram -> isNew(peer, datagram))
                        .map(datagram -> new Verified(peer.node(), datagram))
                        .stream())
                .findFirst();
    }

    private static boolean isNew(Peer peer, Datagram datagram) {
        int series = datagram.path()
                + Datagram.MOST_PATHS
                        * switch (datagram.kind()) {
                            case ASK -> 0;
                            case YES, NO -> 1;
                            case SERVING -> 2;
                        };
        Duration newest = peer.newest().get(series);
        if (newest != null && newest.compareTo(datagram.ask().sentAt()) >= 0) {
            return false;
        }
        peer.newest().put(series, datagram.ask().sentAt());
        return true;
    }

    private Mac derive(byte[] secret, String from, String to) throws GeneralSecurityException {
        String use = String.join("\n", "holdfast promises", cluster, from, to);
        return mac(mac(secret).doFinal(use.getBytes(StandardCharsets.UTF_8)));
    }

    private static Mac mac(byte[] key) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(HMAC);
        mac.init(new SecretKeySpec(key, HMAC));
        return mac;
    }

    /** The encoding ends with the key itself. */
    private static long idOf(byte[] encoded) {
        return ByteBuffer.wrap(encoded).getLong(encoded.length - Long.BYTES);
    }
}
