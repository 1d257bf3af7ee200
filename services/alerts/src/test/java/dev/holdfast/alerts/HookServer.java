package dev.holdfast.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server on loopback. It answers with the status that a path begins with, as in {@code /302/s3cret}. */
final class HookServer implements AutoCloseable {

    /** What it was sent. */
    record Request(String method, String path, Headers headers, String body) {}

    final List<Request> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    HookServer() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(new Request(exchange.getRequestMethod(), path, exchange.getRequestHeaders(), body));
            exchange.getResponseHeaders().add("Location", url(200));
            exchange.sendResponseHeaders(Integer.parseInt(path.split("/")[1]), -1);
            exchange.close();
        });
        server.start();
    }

    String url(int status) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + status + "/s3cret";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
