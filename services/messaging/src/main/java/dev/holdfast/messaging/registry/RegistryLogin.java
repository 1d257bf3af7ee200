package dev.holdfast.messaging.registry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.encoding.RegisteredSchemas;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The headers that tell a registry who asks, from settings as Confluent's clients name them. */
final class RegistryLogin {

    private static final String BASIC = "basic.auth.credentials.source";
    private static final String BEARER = "bearer.auth.credentials.source";
    private static final Map<String, String> CLOUD_HEADERS = Map.of(
            "bearer.auth.logical.cluster", "target-sr-cluster", "bearer.auth.identity.pool.id", "Confluent-Identity-Pool-Id");

    private final URI url;
    private final Map<String, String> settings;
    private final RegistryHttp http;
    /** Fetched once: a client lives for one command. */
    private String token;

    RegistryLogin(URI url, RegistryAccess access, RegistryHttp http) {
        this.url = url;
        this.settings = access.settings();
        this.http = http;
    }

    /** @throws IOException if a setting is missing or wrong, or no token is issued */
    Map<String, String> headers() throws IOException {
        Map<String, String> headers = new HashMap<>();
        if (has(BASIC) && has(BEARER)) {
            throw new IOException(BASIC + " and " + BEARER + " are both set: remove one");
        } else if (has(BASIC)) {
            userInfo().ifPresent(user -> headers.put("Authorization", basic(user)));
        } else if (has(BEARER)) {
            token = token == null ? token() : token;
            headers.put("Authorization", "Bearer " + token);
            CLOUD_HEADERS.keySet().stream().filter(this::has).forEach(key -> headers.put(CLOUD_HEADERS.get(key), settings.get(key)));
        }
        return headers;
    }

    private Optional<String> userInfo() throws IOException {
        return switch (settings.get(BASIC)) {
            case "USER_INFO" -> Optional.of(required("basic.auth.user.info"));
            case "URL" -> Optional.ofNullable(url.getUserInfo());
            default -> throw new IOException(BASIC + " '" + settings.get(BASIC) + "': must be USER_INFO or URL");
        };
    }

    private String token() throws IOException {
        return switch (settings.get(BEARER)) {
            case "STATIC_TOKEN" -> required("bearer.auth.token");
            case "OAUTHBEARER" -> issued();
            default -> throw new IOException(BEARER + " '" + settings.get(BEARER) + "': must be STATIC_TOKEN or OAUTHBEARER");
        };
    }

    /** RFC 6749, section 4.4. */
    private String issued() throws IOException {
        String scope = has("bearer.auth.scope")
                ? "&scope=" + URLEncoder.encode(settings.get("bearer.auth.scope"), StandardCharsets.UTF_8)
                : "";
        Map<String, String> headers = Map.of(
                "Authorization", basic(required("bearer.auth.client.id") + ":" + required("bearer.auth.client.secret")),
                "Content-Type", "application/x-www-form-urlencoded", "Accept", "application/json");
        String issuer = RegisteredSchemas.withoutLogin(required("bearer.auth.issuer.endpoint.url"));
        try {
            JsonNode answer = http.ask("POST", URI.create(issuer), headers, "grant_type=client_credentials" + scope);
            return RegistryHttp.field(answer, "access_token").asText();
        } catch (IOException | IllegalArgumentException failed) {
            throw new IOException("no token from " + issuer + ": " + failed.getMessage(), failed);
        }
    }

    private static String basic(String userInfo) {
        return "Basic " + Base64.getEncoder().encodeToString(userInfo.getBytes(StandardCharsets.UTF_8));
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
