package dev.holdfast.console.http;

import io.micronaut.context.annotation.Replaces;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.server.netty.ssl.ServerSslBuilder;
import io.micronaut.http.ssl.ServerSslConfiguration;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Gives Micronaut the JDK's TLS with the console's certificate, in the place of a key store that is read once. */
@Singleton
@Requires(bean = ServerCertificate.class)
@Replaces(ServerSslBuilder.class)
final class ServerTls implements ServerSslBuilder {

    private final ServerSslConfiguration configuration;
    private final SSLContext context;

    ServerTls(ServerSslConfiguration configuration, ServerCertificate certificate) {
        this.configuration = configuration;
        this.context = certificate.context();
    }

    @Override
    public ServerSslConfiguration getSslConfiguration() {
        return configuration;
    }

    @Override
    public Optional<SslContext> build() {
        List<String> ciphers = List.of(context.getDefaultSSLParameters().getCipherSuites());
        return Optional.of(new JdkSslContext(
                context, false, ciphers, IdentityCipherSuiteFilter.INSTANCE, null, ClientAuth.NONE, null, false));
    }
}
