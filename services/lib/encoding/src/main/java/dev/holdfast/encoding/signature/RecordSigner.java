package dev.holdfast.encoding.signature;

import java.security.PrivateKey;
import java.security.interfaces.EdECPrivateKey;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Signs in the name of one node. Used by any number of threads. The signatures are those of the JDK, byte for byte;
 * Bouncy Castle makes and verifies them in a fraction of its time, and every heartbeat needs both.
 *
 * @param clusterId of the only cluster in which the signatures hold
 * @param key the node's own, for Ed25519
 */
public record RecordSigner(String clusterId, PrivateKey key) {

    /** @throws IllegalArgumentException if the key is none for Ed25519 */
    public RecordSigner {
        if (!(key instanceof EdECPrivateKey edwards && edwards.getParams().getName().equals(SignedRecord.ALGORITHM))) {
            throw new IllegalArgumentException("the node's key is for " + key.getAlgorithm() + "; it must be for Ed25519");
        }
        // Loading the library takes up to half a second, which the first heartbeat must not wait for.
        Ed25519.precompute();
    }

    /**
     * The signature of a record.
     *
     * @param recordKey null if it has none
     */
    public byte[] sign(String topic, byte[] recordKey, byte[] value) {
        byte[] secret = ((EdECPrivateKey) key).getBytes().orElseThrow();
        byte[] bytes = SignedRecord.bytes(clusterId, topic, recordKey, value);
        byte[] signature = new byte[SignedRecord.LENGTH];
        Ed25519.sign(secret, 0, bytes, 0, bytes.length, signature, 0);
        return signature;
    }

    /** Says nothing of the key. */
    @Override
    public String toString() {
        return "RecordSigner[" + clusterId + "]";
    }
}
