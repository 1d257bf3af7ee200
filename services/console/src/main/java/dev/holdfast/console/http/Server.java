package dev.holdfast.console.http;

import dev.holdfast.view.Failure;
import io.micronaut.context.ApplicationContext;
import io.micronaut.http.server.exceptions.ServerStartupException;
import io.micronaut.http.server.netty.NettyEmbeddedServer;
import io.micronaut.http.ssl.CertificateProvider;
import io.micronaut.inject.qualifiers.Qualifiers;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The console's Micronaut context, and its listening socket. */
public final class Server implements AutoCloseable {

    private static final Duration REQUEST_WITHIN = Duration.ofSeconds(20);
    private static final Duration WRITE_WITHIN = Duration.ofSeconds(30);

    /** Below {@code micronaut}. They are in no file, since a node would read it too. */
    private static final Map<String, Object> SETTINGS = Map.ofEntries(
            Map.entry("server.max-request-size", Call.MOST_BODY_BYTES),
            Map.entry("server.netty.max-initial-line-length", 32_768),
            Map.entry("server.netty.max-header-size", 32_768),
            Map.entry("server.netty.request-decompression-enabled", false),
            Map.entry("server.ssl.key-name", ServerCertificate.NAME),
            Map.entry("server.ssl.key.password", ServerCertificate.NAME),
            Map.entry("server.ssl.handshake-timeout", REQUEST_WITHIN),
            // Under our referrer policy forms have "Origin: null". SecurityFilter checks where they are from.
            Map.entry("server.cors.localhost-pass-through", true),
            Map.entry("server.netty.parent.threads", 1),
            Map.entry("server.netty.parent.shutdown-quiet-period", Duration.ZERO),
            Map.entry("netty.event-loops.default.num-threads", 2),
            Map.entry("netty.event-loops.default.shutdown-quiet-period", Duration.ZERO),
            Map.entry("router.static-resources.assets.mapping", "/assets/**"),
            Map.entry("router.static-resources.assets.paths", "classpath:assets"),
            Map.entry("router.static-resources.webjars.mapping", "/webjars/**"),
            Map.entry("router.static-resources.webjars.paths", "classpath:META-INF/resources/webjars"));

    private final ApplicationContext context;
    private final NettyEmbeddedServer netty;
    private final ConnectionLimits limits;

    private Server(ApplicationContext context, ConnectionLimits limits) {
        this.context = context;
        this.netty = context.getBean(NettyEmbeddedServer.class);
        this.limits = limits;
        netty.register(limits);
    }

    /**
     * Takes the port. Browsers wait until {@link #serve} is called.
     *
     * @param shown the beans that controllers need; a controller whose beans are missing is left out
     * @throws Failure if the port is taken, or other machines could reach it without TLS
     */
    public static Server bind(Endpoint endpoint, Optional<ServerCertificate> certificate, Object... shown) {
        return bind(new ConnectionLimits(REQUEST_WITHIN, WRITE_WITHIN), endpoint, certificate, shown);
    }

    static Server bind(
            ConnectionLimits limits, Endpoint endpoint, Optional<ServerCertificate> certificate, Object... shown) {
        String address =
                endpoint.address().getHostString() + ":" + endpoint.address().getPort();
        if (certificate.isEmpty() && !endpoint.isLoopback()) {
            throw Failure.badInput("--listen " + address + ": other hosts can reach this address, and without TLS "
                    + "they could read passwords. Add --certificate and --key, or --self-signed");
        }
        Map<String, Object> settings = new HashMap<>();
        SETTINGS.forEach((name, value) -> settings.put("micronaut." + name, value));
        settings.put("micronaut.server.host", endpoint.address().getAddress().getHostAddress());
        settings.put("micronaut.server.port", endpoint.address().getPort());
        settings.put("micronaut.server.ssl.port", endpoint.address().getPort());
        settings.put("micronaut.server.ssl.enabled", certificate.isPresent());
        ApplicationContext context = ApplicationContext.builder()
                .beansPredicate(bean -> !bean.getClass().getName().startsWith("dev.holdfast.node."))
                .singletons(endpoint)
                .singletons(shown)
                .properties(settings)
                .enableDefaultPropertySources(false)
                .deduceEnvironment(false)
                .banner(false)
                .start();
        certificate.ifPresent(keys ->
                context.registerSingleton(CertificateProvider.class, keys, Qualifiers.byName(ServerCertificate.NAME)));
        Server server = new Server(context, limits);
        try {
            server.netty.start();
            return server;
        } catch (ServerStartupException taken) {
            throw Failure.failed("cannot listen on " + address + ": "
                    + taken.getCause().getMessage() + ". Choose another address or port with --listen");
        }
    }

    /** @param logins the beans of the login filter; stored sessions belong to a port, which is known only now */
    public Server serve(Object... logins) {
        Stream.of(logins).forEach(context::registerSingleton);
        limits.accept();
        return this;
    }

    public int port() {
        return netty.getPort();
    }

    /** Of the first page; it ends with a slash. */
    public URI address() {
        return URI.create(netty.getScheme() + "://"
                + context.getBean(Endpoint.class).names().getFirst() + ":" + port() + "/");
    }

    /** The port is free when this returns. */
    @Override
    public void close() {
        if (netty.isRunning()) {
            netty.stopServerOnly();
            context.close();
        }
    }
}
