package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Asks one server, with one connection for each request. Java's own clients cannot be told a host's address, and in a node they do not
 * find it: see {@link HostLookup}. They also try only the first address of a name, while restic tries each.
 */
final class HttpRequests {

    /** Takes an answer while it arrives. */
    interface Reader<T> {
        T read(HttpAnswer answer) throws IOException, BackupException;
    }

    /** The path is relative to the target's address. The time limit is on the whole exchange. */
    record Request(String method, String path, byte[] body, long mostAnswerBytes, Duration limit) {}

    private static final String LISTS_WITH_SIZES = "application/vnd.x.restic.rest.v2";
    /** For each address of a host but its last. */
    private static final int CONNECT_MILLIS = 3_000;

    private final TargetAddress address;
    private final URI place;
    private final SSLSocketFactory tls;
    private List<InetAddress> addresses;

    /** @param tls null for plain HTTP */
    HttpRequests(TargetAddress address, SSLSocketFactory tls) {
        this.address = address;
        this.place = URI.create(URI.create(address.place()).toASCIIString());
        this.tls = tls;
    }

    /** @throws SocketTimeoutException when the time is over */
    <T> T ask(Request request, Reader<T> reader) throws IOException, BackupException, InterruptedException {
        CompletableFuture<Void> over =
                new CompletableFuture<Void>().orTimeout(request.limit().toMillis(), TimeUnit.MILLISECONDS);
        try {
            Socket socket = secured(connect(over, request.limit()));
            OutputStream out = socket.getOutputStream();
            out.write(head(request).getBytes(StandardCharsets.US_ASCII));
            out.write(request.body());
            return reader.read(new HttpAnswer(socket.getInputStream(), request.mostAnswerBytes()));
        } catch (IOException failed) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw over.isDone() ? new SocketTimeoutException() : failed;
        } finally {
            over.complete(null);
        }
    }

    /** The socket is closed when the exchange is over. It is that of a channel, so that an interrupt ends its waiting. */
    private Socket connect(CompletableFuture<Void> over, Duration limit) throws IOException, InterruptedException {
        if (addresses == null) {
            addresses = HostLookup.addresses(place.getHost(), limit);
        }
        while (true) {
            Socket socket = SocketChannel.open().socket();
            over.whenComplete((_, _) -> close(socket));
            try {
                socket.setTcpNoDelay(true);
                socket.connect(
                        new InetSocketAddress(addresses.getFirst(), port()),
                        addresses.size() == 1 ? 0 : CONNECT_MILLIS);
                return socket;
            } catch (IOException failed) {
                if (addresses.size() == 1 || over.isDone()) {
                    throw failed;
                }
                addresses = addresses.subList(1, addresses.size());
            }
        }
    }

    /** The host's name goes to the server (SNI), and the certificate must be made for it. */
    private Socket secured(Socket socket) throws IOException {
        if (tls == null) {
            return socket;
        }
        SSLSocket secure = (SSLSocket) tls.createSocket(socket, place.getHost(), port(), true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        // By itself Java sends only a name with a dot in it.
        if (place.getHost().matches("(?i)[a-z][a-z0-9-]{0,62}")) {
            parameters.setServerNames(List.of(new SNIHostName(place.getHost())));
        }
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        return secure;
    }

    private String head(Request request) {
        return request.method() + " " + place.getRawPath() + "/" + request.path() + " HTTP/1.1\r\n"
                + "Host: " + place.getRawAuthority() + "\r\n"
                + address.basicLogin()
                        .map(login -> "Authorization: Basic " + login + "\r\n")
                        .orElse("")
                + "Accept: " + LISTS_WITH_SIZES + "\r\n"
                + (request.method().equals("POST") ? "Content-Length: " + request.body().length + "\r\n" : "")
                + "User-Agent: holdfast\r\nConnection: close\r\n\r\n";
    }

    private int port() {
        return place.getPort() >= 0 ? place.getPort() : tls == null ? 80 : 443;
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException ignored) {
            // Nothing more is read from it.
        }
    }
}
