package dev.holdfast.messaging.security;

import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trusts whom the platform would trust, but says whose certificate is not valid now, and what it takes for now: the platform says
 * neither, and it may be the machine's clock that is wrong. Refuses whom the access list refuses.
 *
 * <p>A flat battery sets a clock back to before all certificates. The time is then at least that at which this machine's own
 * certificates were written, so a chain that is not valid yet by the clock is judged at that time. For a clock that is
 * years ahead, see {@link ClockJump}.
 */
final class NamingTrust extends X509ExtendedTrustManager {

    private static final Logger LOG = LoggerFactory.getLogger(NamingTrust.class);

    private final X509ExtendedTrustManager byClock;
    private final KeyStore authorities;
    private final Path jumpFile;
    private final Instant writtenAt;
    private final AccessList list;
    private final boolean betweenPeers;

    /** @param writtenAt when the newest of this machine's files of certificates was written */
    NamingTrust(KeyStore authorities, Instant writtenAt, Path jumpFile, AccessList list, boolean betweenPeers)
            throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(authorities);
        this.byClock = managerOf(factory);
        this.authorities = authorities;
        this.jumpFile = jumpFile;
        this.writtenAt = writtenAt;
        this.list = list;
        this.betweenPeers = betweenPeers;
    }

    private static X509ExtendedTrustManager managerAt(Instant time, KeyStore authorities) throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(authorities, null);
        parameters.setDate(Date.from(time));
        // As by default: the access list revokes.
        parameters.setRevocationEnabled(false);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        return managerOf(factory);
    }

    private static X509ExtendedTrustManager managerOf(TrustManagerFactory factory) throws GeneralSecurityException {
        return Arrays.stream(factory.getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("this JDK verifies no X.509 certificates"));
    }

    /** A file's time never overrules a clock that the chain agrees with: the file may be from a clock that was ahead. */
    static boolean isValidOnlyByFiles(X509Certificate[] chain, Instant now, Instant writtenAt) {
        return now.isBefore(writtenAt) && outOfDate(chain, now).isPresent() && outOfDate(chain, writtenAt).isEmpty();
    }

    /** The platform's manager that has the last word on a chain which is not refused here. */
    private X509ExtendedTrustManager platformFor(X509Certificate[] chain) throws CertificateException {
        Instant now = Instant.now();
        Instant judgedAt = isValidOnlyByFiles(chain, now, writtenAt) ? writtenAt : endWithinJump(chain, now, jumpFile).orElse(now);
        Optional<String> reason = Refusals.of(List.of(chain), list).or(() -> outOfDate(chain, judgedAt));
        if (reason.isPresent()) {
            // Kafka tells neither side more than that the handshake failed.
            LOG.warn("a connection was refused: {}", reason.get());
            throw new CertificateException(reason.get());
        }
        try {
            return judgedAt.equals(now) ? byClock : managerAt(judgedAt, authorities);
        } catch (GeneralSecurityException unusable) {
            throw new CertificateException(unusable);
        }
    }

    /** The last moment of a chain that has expired only by a recent jump of the clock. */
    static Optional<Instant> endWithinJump(X509Certificate[] chain, Instant now, Path jumpFile) {
        return Arrays.stream(chain)
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .filter(end -> end.isBefore(now) && ClockJump.recent(jumpFile, now).filter(jump -> jump.covers(end)).isPresent());
    }

    static Optional<String> outOfDate(X509Certificate[] chain, Instant now) {
        return Arrays.stream(chain)
                .filter(each -> now.isAfter(each.getNotAfter().toInstant()) || now.isBefore(each.getNotBefore().toInstant()))
                .findFirst()
                .map(each -> "the certificate of " + Refusals.nameOf(each)
                        + (now.isAfter(each.getNotAfter().toInstant())
                                ? " expired at " + each.getNotAfter().toInstant()
                                : " is valid only from " + each.getNotBefore().toInstant())
                        + "; the clock of this host shows " + now.truncatedTo(ChronoUnit.SECONDS));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        platformFor(chain).checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        // A Kafka client gives up altogether when a handshake fails, but tries the next broker after any other exception
        // (Selector.pollSelectionKeys). A machine that was shut out and still runs must not stop anybody.
        Refusals.of(List.of(chain), list).ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
        platformFor(chain).checkServerTrusted(chain, authType, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        platformFor(chain).checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        X509ExtendedTrustManager platform = platformFor(chain);
        if (betweenPeers) {
            platform.checkClientTrusted(chain, authType);
        } else {
            platform.checkServerTrusted(chain, authType, socket);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        platformFor(chain).checkClientTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        platformFor(chain).checkServerTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return byClock.getAcceptedIssuers();
    }
}
