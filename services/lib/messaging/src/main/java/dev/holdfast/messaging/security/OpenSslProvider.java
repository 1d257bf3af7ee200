package dev.holdfast.messaging.security;

import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets TLS take its cipher from the host's OpenSSL. A node runs without Java's optimising compiler, and Java's own cipher then cannot
 * fill a link of 1 Gbit/s. The bytes on the wire are the same, so the other side need not know.
 */
public final class OpenSslProvider extends Provider {
    static final String CIPHER = "ChaCha20-Poly1305";

    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(OpenSslProvider.class);

    OpenSslProvider() {
        super("HoldfastOpenSSL", "1", CIPHER + " of libcrypto");
        putService(new Service(this, "Cipher", CIPHER, OpenSslCipher.class.getName(), null, null) {
            @Override
            public Object newInstance(Object unused) {
                return new OpenSslCipher();
            }
        });
    }

    /** For connections that are made from now on. Without OpenSSL 3, Java's own cipher stays. */
    public static void install() {
        try {
            OpenSslProvider provider = new OpenSslProvider();
            // Fails here, and not in a connection, if the library cannot be used.
            Cipher trial = Cipher.getInstance(CIPHER, provider);
            trial.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(new byte[LibCrypto.KEY_BYTES], "ChaCha20"),
                    new IvParameterSpec(new byte[LibCrypto.NONCE_BYTES]));
            trial.doFinal();
            Security.insertProviderAt(provider, 1);
        } catch (GeneralSecurityException | RuntimeException | LinkageError unusable) {
            LOG.warn(
                    "Mirrors, migrations and copies are slow, because OpenSSL 3 (package libssl3) cannot be used",
                    unusable);
        }
    }
}
