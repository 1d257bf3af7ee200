package dev.holdfast.cluster.security;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** TLS 1.3 between two sides that know each other by their public keys alone. */
public final class PinnedTls {

    private static final String PROTOCOL = "TLSv1.3";
    private static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

    private final SSLContext context;

    /** @param accepted is asked with the {@link #pin} of the other side's key */
    public PinnedTls(KeyPair own, Predicate<String> accepted) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    "own",
                    own.getPrivate(),
                    new char[0],
                    PemIdentity.selfSigned("CN=holdfast", own, Instant.EPOCH, NO_END)
                            .chain()
                            .toArray(X509Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            context = SSLContext.getInstance(PROTOCOL);
            context.init(keys.getKeyManagers(), new TrustManager[] {new PinnedKey(accepted)}, null);
        } catch (GeneralSecurityException missing) {
            throw new IOException("this Java runtime has no TLS 1.3 with Ed25519: " + missing.getMessage(), missing);
        }
    }

    public static KeyPair newKey() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime has no Ed25519", missing);
        }
    }

    /** SHA-256 of the key, in hexadecimal. */
    public static String pin(PublicKey key) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java runtime has SHA-256", missing);
        }
    }

    /** A client may learn only at its first read that it was refused. */
    public SSLSocket handshake(Socket plain, boolean asClient) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(plain, plain.getInetAddress().getHostAddress(), plain.getPort(), true);
        socket.setUseClientMode(asClient);
        socket.setNeedClientAuth(true);
        socket.setEnabledProtocols(new String[] {PROTOCOL});
        socket.startHandshake();
        return socket;
    }

    private record PinnedKey(Predicate<String> accepted) implements X509TrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (!accepted.test(pin(chain[0].getPublicKey()))) {
                throw new CertificateException("the other side has another key");
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
