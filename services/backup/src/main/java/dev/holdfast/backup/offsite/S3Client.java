package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.cluster.security.Pem;
import dev.holdfast.cluster.security.TrustedCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends signed requests to the server of the copy's file. It uses no proxy and follows no redirect.
 *
 * <p>Debian's rclone knows no locks, its curl signs some queries wrongly, and an SDK would be on the class path of every node.
 */
final class S3Client implements AutoCloseable {

    /** The path begins with the bucket, and needs no escaping. */
    record Request(String method, String path, Map<String, String> query, Map<String, String> headers, Content body) {}

    private static final int ATTEMPTS = 4;
    private static final int MOST_ANSWER_BYTES = 8 << 20;
    private static final Duration SMALL_REQUEST = Duration.ofMinutes(1);
    private static final long LEAST_BYTES_A_SECOND = 16 * 1024;

    private final S3Signature signature;
    private final String server;
    private final HttpClient http;

    S3Client(CopyPlace place) throws IOException {
        URI address = URI.create(place.address());
        String scheme = address.getScheme().toLowerCase(Locale.ROOT);
        boolean isUsualPort = address.getPort() < 0 || address.getPort() == (scheme.equals("https") ? 443 : 80);
        this.server = scheme + "://" + address.getHost() + (isUsualPort ? "" : ":" + address.getPort());
        this.signature = new S3Signature(place);
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(Duration.ofSeconds(15));
        try {
            if (place.certificate() != null) {
                builder.sslContext(TrustedCertificates.only(Pem.certificates(place.certificate())));
            }
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the certificate in the copy's file cannot be used", unusable);
        }
        this.http = builder.build();
    }

    S3Answer send(Request request) throws IOException {
        return send(request, _ -> inMemory(), request.body().size());
    }

    /** A good answer of at most so many bytes goes into the file. */
    S3Answer download(Request request, Path file, long bytes) throws IOException {
        BodyHandler<byte[]> handler = answer -> answer.statusCode() == 200
                ? BodySubscribers.limiting(
                        BodySubscribers.mapping(
                                BodySubscribers.ofFile(
                                        file,
                                        StandardOpenOption.CREATE,
                                        StandardOpenOption.WRITE,
                                        StandardOpenOption.TRUNCATE_EXISTING),
                                _ -> new byte[0]),
                        bytes)
                : inMemory();
        return send(request, handler, bytes);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }

    private static BodySubscriber<byte[]> inMemory() {
        return BodySubscribers.limiting(BodySubscribers.ofByteArray(), MOST_ANSWER_BYTES);
    }

    private S3Answer send(Request request, BodyHandler<byte[]> handler, long bytes) throws IOException {
        Duration limit = SMALL_REQUEST.plusSeconds(bytes / LEAST_BYTES_A_SECOND);
        try {
            for (int attempt = 1; ; attempt++) {
                CompletableFuture<HttpResponse<byte[]>> sent = http.sendAsync(signed(request), handler);
                try {
                    HttpResponse<byte[]> got = sent.get(limit.toSeconds(), TimeUnit.SECONDS);
                    S3Answer answer = new S3Answer(got.statusCode(), got.headers(), got.body());
                    if (!answer.isPassing() || attempt == ATTEMPTS) {
                        return answer;
                    }
                } catch (ExecutionException | TimeoutException failed) {
                    if (attempt == ATTEMPTS || failed.getCause() instanceof SSLHandshakeException) {
                        throw explained(failed, limit);
                    }
                } finally {
                    sent.cancel(true);
                }
                Thread.sleep(Duration.ofSeconds((long) attempt * attempt));
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("it was interrupted");
        }
    }

    private HttpRequest signed(Request request) {
        URI uri = URI.create(
                server + request.path() + (request.query().isEmpty() ? "" : "?" + S3Signature.query(request.query())));
        Content body = request.body();
        Map<String, String> headers = new HashMap<>(request.headers());
        if (request.method().equals("PUT")) {
            // S3 demands it of whatever sets a lock.
            headers.put(
                    "content-md5",
                    Base64.getEncoder().encodeToString(HexFormat.of().parseHex(body.md5())));
        }
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri)
                .method(
                        request.method(),
                        body.size() == 0
                                ? BodyPublishers.noBody()
                                : BodyPublishers.fromPublisher(
                                        BodyPublishers.ofInputStream(() -> open(body)), body.size()));
        signature
                .signed(request.method(), uri, headers, body.sha256(), Instant.now())
                .forEach(builder::header);
        return builder.build();
    }

    private static InputStream open(Content body) {
        try {
            return body.source().open();
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    private IOException explained(Exception failure, Duration limit) {
        String why = switch (failure.getCause()) {
            case null -> "did not finish a request in " + limit.toSeconds() + " s. Check the line";
            case SSLException tls ->
                "cannot be reached by TLS (" + tls.getMessage() + "). Check address and certificate";
            case ConnectException _ -> "cannot be reached. Check the address, DNS and the firewall";
            case Throwable other ->
                "did not finish a request (" + other.getMessage() + "). Check the line, and this host's disk";
        };
        return new IOException(server + " " + why, failure);
    }
}
