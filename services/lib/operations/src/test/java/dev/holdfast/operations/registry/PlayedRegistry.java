package dev.holdfast.operations.registry;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;

/** As much of a registry as registering takes, with ids or refusals of the test's choice. */
final class PlayedRegistry implements AutoCloseable {

    static {
        // Or each answer waits 40 ms for an acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger registrations = new AtomicInteger();

    private volatile String credentials = "";

    private PlayedRegistry(IntUnaryOperator statusOfNth, IntUnaryOperator idOfNth) throws IOException {
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            credentials = exchange.getRequestHeaders().getOrDefault("Authorization", List.of("none")).getFirst();
            int status = statusOfNth.applyAsInt(requests.incrementAndGet());
            boolean registers = exchange.getRequestMethod().equals("POST");
            String answer = status != 200
                    ? "{\"error_code\":" + status + ",\"message\":\"not today\"}"
                    : registers
                            ? "{\"access_token\":\"issued\",\"id\":" + idOfNth.applyAsInt(registrations.getAndIncrement()) + "}"
                            : "{\"compatibility\":\"BACKWARD\"}";
            byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    /** Gives the n-th schema that is registered, counted from 0, the id that the function says. */
    static PlayedRegistry giving(IntUnaryOperator idOfNth) throws IOException {
        return new PlayedRegistry(_ -> 200, idOfNth);
    }

    /** Answers everything with that status. */
    static PlayedRegistry refusing(int status) throws IOException {
        return new PlayedRegistry(_ -> status, nth -> nth);
    }

    /** Answers every fifth request with that status, and gives ids from 100 on. */
    static PlayedRegistry refusingEveryFifth(int status) throws IOException {
        return new PlayedRegistry(nth -> nth % 5 == 0 ? status : 200, nth -> 100 + nth);
    }

    int requests() {
        return requests.get();
    }

    /** What the last request said of who asks. */
    String credentials() {
        return credentials;
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
