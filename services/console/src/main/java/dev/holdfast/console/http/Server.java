package dev.holdfast.console.http;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** The listening socket. Each request has a virtual thread, so a browser that stalls holds up nobody else. */
public final class Server implements AutoCloseable {

    /** The JDK reads these once, when the first server of the process is made. Times are seconds. */
    private static final Map<String, String> LIMITS = Map.of(
            "jdk.httpserver.maxConnections", "500",
            "sun.net.httpserver.maxReqTime", "20",
            "sun.net.httpserver.maxReqHeaderSize", "32768",
            "sun.net.httpserver.nodelay", "true");

    private static final Duration WRITE_WITHIN = Duration.ofSeconds(30);
    private static final int BACKLOG = 128;

    private final Endpoint endpoint;
    private final HttpServer http;
    private final Duration writeWithin;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Thread.ofVirtual().factory());
    private boolean isStarted;

    private Server(Endpoint endpoint, HttpServer http, Duration writeWithin) {
        this.endpoint = endpoint;
        this.http = http;
        this.writeWithin = writeWithin;
        timer.setRemoveOnCancelPolicy(true);
        http.setExecutor(threads);
    }

    /** Serves the routes on a free port of loopback, and takes everybody for this visitor. There is no login. */
    public static Server forVisitor(List<Route> routes, Visitor visitor) {
        return bind(Endpoint.of("127.0.0.1:0", List.of()), Optional.empty())
                .serve("holdfast", routes, (_, behind) -> behind.apply(visitor));
    }

    /**
     * Takes the port. Browsers wait until {@link #serve} is called.
     *
     * @throws Failure if the port is taken, or other machines could reach it without TLS
     */
    public static Server bind(Endpoint endpoint, Optional<ServerCertificate> certificate) {
        return bind(endpoint, certificate, WRITE_WITHIN);
    }

    static Server bind(Endpoint endpoint, Optional<ServerCertificate> certificate, Duration writeWithin) {
        String address =
                endpoint.address().getHostString() + ":" + endpoint.address().getPort();
        if (certificate.isEmpty() && !endpoint.isLoopback()) {
            throw Failure.badInput("--listen " + address + ": other machines can reach this address, and without TLS "
                    + "they could read passwords. Add --certificate and --key, or --self-signed");
        }
        LIMITS.forEach(System.getProperties()::putIfAbsent);
        try {
            if (certificate.isEmpty()) {
                return new Server(endpoint, HttpServer.create(endpoint.address(), BACKLOG), writeWithin);
            }
            HttpsServer https = HttpsServer.create(endpoint.address(), BACKLOG);
            https.setHttpsConfigurator(new HttpsConfigurator(certificate.get().context()));
            return new Server(endpoint, https, writeWithin);
        } catch (IOException taken) {
            throw Failure.failed("cannot listen on " + address + ": " + taken.getMessage()
                    + ". Choose another address or port with --listen");
        }
    }

    /** @param cluster the name on error pages */
    public Server serve(String cluster, List<Route> routes, Gate gate) {
        Router router = new Router(endpoint, cluster, routes, gate);
        http.createContext("/", exchange -> router.handle(exchange, new Reply(exchange, timer, writeWithin)));
        http.start();
        isStarted = true;
        return this;
    }

    public int port() {
        return http.getAddress().getPort();
    }

    /** Of the first page; it ends with a slash. */
    public URI address() {
        return URI.create((http instanceof HttpsServer ? "https" : "http") + "://"
                + endpoint.names().getFirst() + ":" + port() + "/");
    }

    @Override
    public void close() {
        if (!isStarted) {
            // Only the JDK's running dispatcher gives the port back.
            http.start();
            isStarted = true;
        }
        threads.shutdownNow();
        http.stop(0);
        timer.shutdownNow();
    }
}
