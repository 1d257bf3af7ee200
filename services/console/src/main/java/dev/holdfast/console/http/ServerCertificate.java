package dev.holdfast.console.http;

import dev.holdfast.view.Failure;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificate that browsers are shown. When its files are replaced, new connections get the new one. */
public final class ServerCertificate {

    private static final Logger LOG = LoggerFactory.getLogger(ServerCertificate.class);

    private final Path certificateFile;
    private final Path keyFile;
    private List<Long> modified;
    private PemIdentity identity;

    /** @throws Failure if a file cannot be used, or the key is not that of the certificate */
    public ServerCertificate(Path certificateFile, Path keyFile) {
        this.certificateFile = certificateFile;
        this.keyFile = keyFile;
        this.modified = modified();
        this.identity = PemIdentity.read(certificateFile, keyFile);
    }

    /** SHA-256, as browsers show it. */
    public String fingerprint() {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256")
                    .digest(current().chain().getFirst().getEncoded());
            return HexFormat.ofDelimiter(":").withUpperCase().formatHex(hash);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {new Keys()}, null, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has TLS", impossible);
        }
    }

    private List<Long> modified() {
        return List.of(certificateFile.toFile().lastModified(), keyFile.toFile().lastModified());
    }

    private synchronized PemIdentity current() {
        List<Long> now = modified();
        if (!now.equals(modified)) {
            modified = now;
            try {
                identity = PemIdentity.read(certificateFile, keyFile);
            } catch (Failure halfReplaced) {
                LOG.warn("The old certificate stays in use: {}", halfReplaced.getMessage());
            }
        }
        return identity;
    }

    private final class Keys extends X509ExtendedKeyManager {

        @Override
        public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
            return current().key().getAlgorithm().equals(keyType) ? keyType : null;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return current().chain().toArray(X509Certificate[]::new);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return current().key();
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return chooseEngineServerAlias(keyType, issuers, null);
        }

        @Override
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return chooseEngineServerAlias(keyType, issuers, null) == null ? null : new String[] {keyType};
        }

        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return null;
        }
    }
}
