package dev.holdfast.operations.registry;

import dev.holdfast.encoding.RegisteredSchemas;
import io.confluent.kafka.schemaregistry.client.rest.RestService;
import io.confluent.kafka.schemaregistry.client.security.basicauth.BasicAuthCredentialProviderFactory;
import io.confluent.kafka.schemaregistry.client.security.bearerauth.BearerAuthCredentialProviderFactory;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.oauthbearer.internals.secured.HttpJwtRetriever;
import org.apache.kafka.common.security.oauthbearer.internals.secured.JwtResponseParser;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * Gives Confluent's client its login, TLS and time limits. Left to itself, that client would ignore an unknown source
 * of credentials, and accept a trusted certificate for any host.
 */
final class ConfluentSetup {

    private static final String BASIC = "basic.auth.credentials.source";
    private static final String BEARER = "bearer.auth.credentials.source";
    private static final String USER_INFO = "basic.auth.user.info";
    private static final String TOKEN = "bearer.auth.token";
    private static final String PREFIX = "schema.registry.";
    private static final int CONNECT_WITHIN_MS = 5_000;

    private final Map<String, String> settings;
    private final int answerWithinMs;
    private final SSLSocketFactory sockets;
    private final HostnameVerifier otherNames;

    /** @throws RuntimeException if a key store or trust store cannot be used */
    ConfluentSetup(RegistryAccess access, Duration answerWithin) {
        this.settings = new HashMap<>(access.settings());
        this.answerWithinMs = (int) answerWithin.toMillis();
        Map<String, String> ssl = new HashMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(PREFIX)) {
                ssl.put(key.substring(PREFIX.length()), value);
            }
        });
        this.sockets = ssl.isEmpty() ? HttpsURLConnection.getDefaultSSLSocketFactory() : sockets(ssl);
        String check = ssl.getOrDefault(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG, "https");
        this.otherNames =
                Set.of("", "none").contains(check) ? (_, _) -> true : HttpsURLConnection.getDefaultHostnameVerifier();
    }

    private static SSLSocketFactory sockets(Map<String, String> ssl) {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(ssl));
            return factory.sslContext().getSocketFactory();
        }
    }

    /** @throws IOException if a setting is missing or wrong, or no token is issued */
    RestService connect(URI url) throws IOException {
        RestService service = new RestService(web(url.toString()).toString());
        service.setHttpConnectTimeoutMs(CONNECT_WITHIN_MS);
        service.setHttpReadTimeoutMs(answerWithinMs);
        service.setSslSocketFactory(sockets);
        service.setHostnameVerifier(otherNames);
        if (has(BASIC) && has(BEARER)) {
            throw new IOException(BASIC + " and " + BEARER + " are both set: remove one");
        } else if (has(BASIC)) {
            basicLogin(service, url);
        } else if (has(BEARER)) {
            bearerLogin(service);
        }
        return service;
    }

    private void basicLogin(RestService service, URI url) throws IOException {
        String source = settings.get(BASIC);
        if (source.equals("URL")) {
            if (url.getUserInfo() == null) {
                return;
            }
            // The client gets the URL without it, because it logs its URLs.
            settings.put(USER_INFO, url.getUserInfo());
            source = "USER_INFO";
        } else if (source.equals("USER_INFO")) {
            required(USER_INFO);
        }
        service.setBasicAuthCredentialProvider(known(
                BasicAuthCredentialProviderFactory.getBasicAuthCredentialProvider(source, settings),
                BASIC,
                "USER_INFO, URL"));
    }

    private void bearerLogin(RestService service) throws IOException {
        String source = settings.get(BEARER);
        settings.values().removeIf(String::isEmpty);
        if (source.equals("OAUTHBEARER")) {
            settings.put(TOKEN, issuedToken());
            source = "STATIC_TOKEN";
        } else if (source.equals("STATIC_TOKEN")) {
            required(TOKEN);
        }
        service.setBearerAuthCredentialProvider(known(
                BearerAuthCredentialProviderFactory.getBearerAuthCredentialProvider(source, settings),
                BEARER,
                "STATIC_TOKEN, OAUTHBEARER, CUSTOM"));
    }

    private <T> T known(T provider, String key, String builtIn) throws IOException {
        if (provider == null) {
            throw new IOException(key + " '" + settings.get(key) + "': must be " + builtIn
                    + " or the alias of an installed provider");
        }
        return provider;
    }

    /** RFC 6749, section 4.4. Confluent's own provider needs Kafka 3, and refuses a token that is no JWT. */
    private String issuedToken() throws IOException {
        String scope = has("bearer.auth.scope")
                ? "&scope=" + URLEncoder.encode(settings.get("bearer.auth.scope"), StandardCharsets.UTF_8)
                : "";
        String client = required("bearer.auth.client.id") + ":" + required("bearer.auth.client.secret");
        Map<String, String> headers = Map.of(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(client.getBytes(StandardCharsets.UTF_8)),
                "Content-Type",
                "application/x-www-form-urlencoded");
        URI issuer = web(required("bearer.auth.issuer.endpoint.url"));
        try {
            HttpURLConnection connection = (HttpURLConnection) issuer.toURL().openConnection();
            if (connection instanceof HttpsURLConnection secured) {
                secured.setSSLSocketFactory(sockets);
                secured.setHostnameVerifier(otherNames);
            }
            String form = "grant_type=client_credentials" + scope;
            return tokenIn(HttpJwtRetriever.post(connection, headers, form, CONNECT_WITHIN_MS, answerWithinMs));
        } catch (IOException | KafkaException failed) {
            throw new IOException("no token from " + issuer + ": " + RegistryClient.reason(failed), failed);
        }
    }

    private static String tokenIn(String answer) throws IOException {
        try {
            return new JwtResponseParser().parseJwt(answer);
        } catch (KafkaException _) {
            // Its message quotes the answer, which may hold other secrets.
            throw new IOException("the answer has no field 'access_token'");
        }
    }

    private static URI web(String address) throws IOException {
        String url = RegisteredSchemas.withoutLogin(address);
        if (!url.matches("(?i)https?://.+")) {
            throw new IOException("'" + url + "' must begin with http:// or https://");
        }
        return URI.create(url);
    }

    private boolean has(String key) {
        return !settings.getOrDefault(key, "").isEmpty();
    }

    private String required(String key) throws IOException {
        if (!has(key)) {
            throw new IOException(key + " is missing: add it to the file that " + RegistryAccess.VARIABLE + " names");
        }
        return settings.get(key);
    }
}
