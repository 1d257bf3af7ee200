package dev.holdfast.cluster.wire;

import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Clients for the routes of nodes, which answer without TLS. */
public final class PlainHttp {

    /** Anybody on a node's host can answer in its place while its process is down. */
    private static final int MOST_BYTES = 1 << 20;

    private PlainHttp() {}

    /** For the short answers that nodes ask each other for. A longer one fails. */
    public static HttpResponse.BodyHandler<String> shortText() {
        return HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MOST_BYTES);
    }

    /** It starts faster than a default client, which reads every certificate of the Java runtime's trust store. */
    public static HttpClient client(Duration connectTimeout) {
        try {
            SSLContext trustingNobody = SSLContext.getInstance("TLS");
            trustingNobody.init(new KeyManager[0], new TrustManager[0], null);
            return HttpClient.newBuilder()
                    .connectTimeout(connectTimeout)
                    .sslContext(trustingNobody)
                    .build();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has TLS", impossible);
        }
    }
}
