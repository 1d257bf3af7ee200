package dev.holdfast.console.http;

import dev.holdfast.cluster.security.Pem;
import dev.holdfast.cluster.security.PemIdentity;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import io.micronaut.http.ssl.CertificateProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** The certificate that browsers are shown. When its files are replaced, new connections get the new one. */
public final class ServerCertificate implements CertificateProvider {

    /** Of this provider and of its key. It is also the password of the key store, which is only in memory. */
    static final String NAME = "console";

    private static final Logger LOG = LoggerFactory.getLogger(ServerCertificate.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final Duration SELF_SIGNED_FOR = Duration.ofDays(10 * 365);

    private final Path certificateFile;
    private final Path keyFile;
    private List<Long> modified;
    private PemIdentity identity;

    /** @throws Failure if a file cannot be used, or the key is not that of the certificate */
    public ServerCertificate(Path certificateFile, Path keyFile) {
        this.certificateFile = certificateFile;
        this.keyFile = keyFile;
        this.modified = modified();
        this.identity = read();
    }

    /** For those who have none. It is made once for these names, so that people compare its fingerprint only once. */
    public static ServerCertificate selfSigned(StateFolder state, List<String> names) {
        Path file = state.keep("self-signed.pem", () -> {
            Instant begin = Instant.now().minus(Duration.ofDays(1));
            List<String> hosts = Stream.concat(names.stream(), Stream.of("127.0.0.1"))
                    .distinct()
                    .toList();
            try {
                return PemIdentity.selfSigned("CN=Holdfast console", hosts, begin, begin.plus(SELF_SIGNED_FOR))
                        .pem();
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
        });
        return new ServerCertificate(file, file);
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

    @Override
    public String getName() {
        return NAME;
    }

    @Override
    public Publisher<KeyStore> getKeyStore() {
        return Flux.interval(LOOK_EVERY, Schedulers.boundedElastic())
                .startWith(0L)
                .map(_ -> current())
                .distinctUntilChanged()
                .map(ServerCertificate::stored);
    }

    /** Unlike PKCS #12, JKS takes a chain in any order. */
    private static KeyStore stored(PemIdentity identity) {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
            store.setKeyEntry(NAME, identity.key(), NAME.toCharArray(), chain);
            return store;
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException("every JDK has this key store", impossible);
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
                identity = read();
            } catch (Failure halfReplaced) {
                LOG.warn("The old certificate stays in use: {}", halfReplaced.getMessage());
            }
        }
        return identity;
    }

    private PemIdentity read() {
        PemIdentity read = new PemIdentity(chain(), key());
        if (!read.isPair()) {
            throw Failure.badInput("--key " + keyFile + ": this is not the key of the first certificate in "
                    + certificateFile + ". With certbot, use fullchain.pem and privkey.pem of the same folder");
        }
        return read;
    }

    private List<X509Certificate> chain() {
        try {
            return Pem.certificates(StateFolder.text(certificateFile));
        } catch (IOException unreadable) {
            throw Failure.badInput("--certificate " + certificateFile + " cannot be read: " + Reason.of(unreadable));
        } catch (IllegalArgumentException unusable) {
            throw Failure.badInput("--certificate " + certificateFile + ": it holds no certificate, or a damaged one. "
                    + "It must be a PEM file with a line BEGIN CERTIFICATE");
        }
    }

    private PrivateKey key() {
        try {
            return PemIdentity.keyIn(StateFolder.text(keyFile))
                    .orElseThrow(() -> Failure.badInput("--key " + keyFile + ": it holds no usable key. It must be a "
                            + "PEM file with a private RSA or EC key that has no passphrase"));
        } catch (IOException unreadable) {
            throw Failure.badInput("--key " + keyFile + " cannot be read: " + Reason.of(unreadable));
        }
    }
}
