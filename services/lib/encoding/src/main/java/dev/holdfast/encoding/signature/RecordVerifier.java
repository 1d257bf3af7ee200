package dev.holdfast.encoding.signature;

import dev.holdfast.core.message.ClusterSettings;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** Verifies what nodes signed, by the keys that the settings of a cluster name. Used by any number of threads. */
public final class RecordVerifier {

    private final String clusterId;
    private final Map<String, byte[]> keys = new HashMap<>();

    /** A key that is none counts as missing: what that node says is refused. */
    public RecordVerifier(ClusterSettings settings) {
        this.clusterId = settings.clusterId();
        settings.nodeKeys().forEach((node, key) -> parse(key).ifPresent(parsed -> keys.put(node, parsed)));
    }

    /** The point itself, which ends the key's encoding (RFC 8410, section 4). */
    private static Optional<byte[]> parse(String key) {
        try {
            byte[] encoded = Base64.getDecoder().decode(key);
            byte[] checked =
                    KeyFactory.getInstance(SignedRecord.ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded)).getEncoded();
            return Optional.of(Arrays.copyOfRange(checked, checked.length - Ed25519.PUBLIC_KEY_SIZE, checked.length));
        } catch (GeneralSecurityException | IllegalArgumentException noKey) {
            return Optional.empty();
        }
    }

    /**
     * Why a record is not of that node; empty if it is.
     *
     * @param key null if the record has none
     * @param signature null if the record has none
     */
    public Optional<String> refusal(String node, String topic, byte[] key, byte[] value, byte[] signature) {
        byte[] known = keys.get(node);
        if (known == null) {
            return Optional.of("the settings name no key of this node");
        }
        if (signature == null) {
            return Optional.of("it is not signed");
        }
        return isBy(known, SignedRecord.bytes(clusterId, topic, key, value), signature)
                ? Optional.empty()
                : Optional.of("its signature is not by this node's key");
    }

    private static boolean isBy(byte[] key, byte[] bytes, byte[] signature) {
        return signature.length == SignedRecord.LENGTH && Ed25519.verify(signature, 0, key, 0, bytes, 0, bytes.length);
    }
}
