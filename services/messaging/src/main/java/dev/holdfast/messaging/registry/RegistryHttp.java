package dev.holdfast.messaging.registry;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** One request with an answer in JSON, to a registry or to the issuer of its tokens. */
final class RegistryHttp {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PREFIX = "schema.registry.";
    private static final int CONNECT_WITHIN_MS = 5_000;
    private static final int LONGEST_ANSWER = 4 << 20;

    /** An answer that is none of the API's, such as a page. */
    static final class ForeignAnswer extends IOException {

        ForeignAnswer(int status) {
            super("the answer (HTTP " + status + ") is not from a schema registry");
        }
    }

    private final Duration answerWithin;
    private final Optional<SSLSocketFactory> tls;
    private final boolean checksNames;

    /** @throws RuntimeException if a key store or trust store cannot be used */
    RegistryHttp(RegistryAccess access, Duration answerWithin) {
        Map<String, String> ssl = new HashMap<>();
        access.settings().forEach((key, value) -> {
            if (key.startsWith(PREFIX)) {
                ssl.put(key.substring(PREFIX.length()), value);
            }
        });
        this.answerWithin = answerWithin;
        this.tls = ssl.isEmpty() ? Optional.empty() : Optional.of(sockets(ssl));
        this.checksNames = !Set.of("", "none").contains(ssl.getOrDefault(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG, "https"));
    }

    /** The settings are Kafka's, and so is what reads them. */
    private static SSLSocketFactory sockets(Map<String, String> ssl) {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(ssl));
            return factory.sslContext().getSocketFactory();
        }
    }

    /**
     * @param body null for none
     * @throws IOException also if the request is refused, with the reason that was given
     */
    JsonNode ask(String method, URI url, Map<String, String> headers, String body) throws IOException {
        HttpURLConnection connection = open(url);
        connection.setRequestMethod(method);
        headers.forEach(connection::setRequestProperty);
        if (body != null) {
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            JsonNode answer = JSON.readTree(in == null ? new byte[0] : in.readNBytes(LONGEST_ANSWER));
            if (status >= 300) {
                throw new IOException(
                        answer.path("message").asText("refused") + "; error code: " + answer.path("error_code").asInt(status));
            }
            return answer;
        } catch (JacksonException noJson) {
            throw new ForeignAnswer(status);
        }
    }

    /** @throws IOException if the answer lacks it */
    static JsonNode field(JsonNode answer, String name) throws IOException {
        if (!answer.hasNonNull(name)) {
            throw new IOException("the answer has no field '" + name + "'");
        }
        return answer.get(name);
    }

    private HttpURLConnection open(URI url) throws IOException {
        if (!url.isAbsolute() || !(url.toURL().openConnection() instanceof HttpURLConnection connection)) {
            throw new IOException("'" + url + "' must begin with http:// or https://");
        }
        connection.setConnectTimeout(CONNECT_WITHIN_MS);
        connection.setReadTimeout((int) answerWithin.toMillis());
        if (connection instanceof HttpsURLConnection secured) {
            tls.ifPresent(secured::setSSLSocketFactory);
            if (!checksNames) {
                secured.setHostnameVerifier((_, _) -> true);
            }
        }
        return connection;
    }
}
