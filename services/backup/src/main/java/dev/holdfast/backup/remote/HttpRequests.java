package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.BasicHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** Asks one server, with one connection for each request. It tries each address of the server's name, as restic does. */
final class HttpRequests {

    /** Takes an answer while it arrives. */
    interface Reader<T> {
        T read(int status, InputStream body) throws IOException, BackupException;
    }

    /** The path is relative to the target's address. The time limit is on the whole exchange. */
    record Request(String method, String path, byte[] body, long mostAnswerBytes, Duration limit) {}

    private static final String LISTS_WITH_SIZES = "application/vnd.x.restic.rest.v2";
    /** For each address of a host that has several. */
    private static final Timeout CONNECT = Timeout.ofSeconds(3);

    private final TargetAddress address;
    private final URI place;
    private final SSLContext tls;
    private volatile List<InetAddress> addresses;

    /** @param tls null for plain HTTP */
    HttpRequests(TargetAddress address, SSLContext tls) {
        this.address = address;
        this.place = URI.create(URI.create(address.place()).toASCIIString());
        this.tls = tls;
    }

    /** @throws SocketTimeoutException when the time is over */
    <T> T ask(Request request, Reader<T> reader) throws IOException, BackupException, InterruptedException {
        if (addresses == null) {
            addresses = HostLookup.addresses(place.getHost(), request.limit());
        }
        FutureTask<T> exchange = new FutureTask<>(() -> exchange(request, reader));
        // An interrupt of a virtual thread closes the socket that it waits for.
        Thread.ofVirtual().start(exchange);
        try {
            return exchange.get(request.limit().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException over) {
            throw new SocketTimeoutException();
        } catch (ExecutionException failed) {
            switch (failed.getCause()) {
                case IOException cause -> throw cause;
                case BackupException cause -> throw cause;
                case Error cause -> throw cause;
                case Throwable cause -> throw new IOException(cause.getMessage(), cause);
            }
        } finally {
            exchange.cancel(true);
        }
    }

    private <T> T exchange(Request request, Reader<T> reader) throws IOException, BackupException {
        ClassicRequestBuilder message = ClassicRequestBuilder.create(request.method())
                .setUri(place + "/" + request.path())
                .addHeader("Accept", LISTS_WITH_SIZES);
        address.basicLogin().ifPresent(login -> message.addHeader("Authorization", "Basic " + login));
        if (request.method().equals("POST")) {
            message.setEntity(request.body(), null);
        }
        HttpClientContext context = HttpClientContext.create();
        CloseableHttpClient client = client();
        try {
            ClassicHttpResponse answer = client.executeOpen(null, message.build(), context);
            if (context.getEndpointDetails().getRemoteAddress() instanceof InetSocketAddress reached) {
                addresses = List.of(reached.getAddress());
            }
            InputStream body = answer.getEntity() == null
                    ? InputStream.nullInputStream()
                    : answer.getEntity().getContent();
            return reader.read(answer.getCode(), new LimitedAnswer(body, request.mostAnswerBytes()));
        } finally {
            // Closing the answer would read it to its end.
            client.close(CloseMode.IMMEDIATE);
        }
    }

    private CloseableHttpClient client() {
        DnsResolver resolver = new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String host) {
                return addresses.toArray(InetAddress[]::new);
            }
        };
        BasicHttpClientConnectionManager connection = BasicHttpClientConnectionManager.create(
                null, resolver, scheme -> scheme.equals("https") ? secured() : null, null);
        connection.setSocketConfig(
                SocketConfig.custom().setSoTimeout(Timeout.DISABLED).build());
        connection.setConnectionConfig(ConnectionConfig.custom()
                .setConnectTimeout(addresses.size() == 1 ? Timeout.DISABLED : CONNECT)
                .build());
        return HttpClients.custom()
                .setConnectionManager(connection)
                .setRoutePlanner(new DefaultRoutePlanner(null))
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setAuthenticationEnabled(false)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .setUserAgent("holdfast")
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableContentCompression()
                .disableCookieManagement()
                .build();
    }

    /** The host's name goes to the server (SNI), and the certificate must be made for it. */
    private TlsSocketStrategy secured() {
        return new DefaultClientTlsStrategy(tls, HostnameVerificationPolicy.BUILTIN, null) {
            @Override
            protected void initializeSocket(SSLSocket socket) {
                // By itself Java sends only a name with a dot in it.
                if (place.getHost().matches("(?i)[a-z][a-z0-9-]{0,62}")) {
                    SSLParameters parameters = socket.getSSLParameters();
                    parameters.setServerNames(List.of(new SNIHostName(place.getHost())));
                    socket.setSSLParameters(parameters);
                }
            }
        };
    }
}
