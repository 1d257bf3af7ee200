package dev.holdfast.messaging.security;

import java.security.InvalidKeyException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;

/**
 * The salted passwords of the last successful logins. Deriving one takes thousands of hashes, and RFC 5802, section 5.1,
 * lets a client keep the result for as long as the server names the same salt and iteration count.
 *
 * <p>Only what a server has confirmed is kept, so wrong passwords cannot push right ones out. Used by several threads at once.
 */
final class SaltedPasswords {

    /** Beyond this number, the one that was confirmed longest ago is dropped. */
    static final int LIMIT = 64;

    private final SequencedMap<Key, byte[]> confirmed = new LinkedHashMap<>();

    /** Everything that a salted password depends on. */
    record Key(String passwordHash, String salt, int iterations) {}

    /** A salted password, and what it was derived from. */
    record Salted(Key key, byte[] value) {}

    /** The kept value, or else a new one. No lock is held while it is derived. */
    Salted of(ScramFormatter formatter, String password, byte[] salt, int iterations) throws InvalidKeyException {
        Key key = new Key(
                Sha256.hex(ScramFormatter.normalize(password)), HexFormat.of().formatHex(salt), iterations);
        byte[] kept = kept(key);
        return new Salted(key, kept != null ? kept : formatter.saltedPassword(password, salt, iterations));
    }

    /** To be called once the server's signature has proved the value right. */
    synchronized void confirm(Salted salted) {
        confirmed.putLast(salted.key(), salted.value());
        if (confirmed.size() > LIMIT) {
            confirmed.pollFirstEntry();
        }
    }

    private synchronized byte[] kept(Key key) {
        return confirmed.get(key);
    }
}
