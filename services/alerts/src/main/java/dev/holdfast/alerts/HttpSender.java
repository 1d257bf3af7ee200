package dev.holdfast.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.holdfast.alerts.Receivers.Endpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/**
 * Makes one HTTP request and follows no redirect. Its errors hold no part of the URL, and so no words of the server or
 * the JDK. It sets no time limit: {@link SenderProcess} does.
 */
public final class HttpSender {

    /** Slack reads these as a mention or a disguised link. */
    private static final Pattern CHAT_MARKUP = Pattern.compile("<(?=[!@#]|\\w+:)");

    private HttpSender() {}

    /** @throws UnusableReceivers if a file that the settings name cannot be used */
    public static Outcome post(Endpoint webhook, Alert alert, Optional<String> console) {
        try {
            HttpURLConnection connection = open(webhook);
            connection.setRequestMethod("POST");
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            try (OutputStream body = connection.getOutputStream()) {
                body.write(json(alert, console).getBytes(UTF_8));
            }
            return outcome(Channel.WEBHOOK, connection.getResponseCode());
        } catch (IOException | IllegalArgumentException failed) {
            return Outcome.failed(Channel.WEBHOOK, reason(failed));
        }
    }

    /** @throws UnusableReceivers if a file that the settings name cannot be used */
    public static Outcome call(Endpoint deadManSwitch) {
        try {
            return outcome(Channel.DEAD_MAN_SWITCH, open(deadManSwitch).getResponseCode());
        } catch (IOException | IllegalArgumentException failed) {
            return Outcome.failed(Channel.DEAD_MAN_SWITCH, reason(failed));
        }
    }

    private static HttpURLConnection open(Endpoint endpoint) throws IOException {
        URI url = ReceiversYaml.url(endpoint.url());
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("User-Agent", "Holdfast");
        connection.setRequestProperty("Connection", "close");
        if (url.getUserInfo() != null) {
            String login = Base64.getEncoder().encodeToString(url.getUserInfo().getBytes(UTF_8));
            connection.setRequestProperty("Authorization", "Basic " + login);
        }
        if (connection instanceof HttpsURLConnection tls) {
            endpoint.caFile().map(Trust::only).ifPresent(tls::setSSLSocketFactory);
        }
        return connection;
    }

    private static String json(Alert alert, Optional<String> console) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField(
                    "text",
                    CHAT_MARKUP
                            .matcher(alert.title() + "\n" + alert.body(console))
                            .replaceAll("&lt;"));
            json.writeStringField("id", alert.id());
            json.writeStringField("cluster", alert.cluster());
            json.writeStringField("node", alert.node());
            json.writeStringField("state", alert.kind().name().toLowerCase(Locale.ROOT));
            json.writeArrayFieldStart("subjects");
            for (String subject : alert.subjects()) {
                json.writeString(subject);
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return text.toString();
    }

    private static Outcome outcome(Channel channel, int status) {
        return switch (status / 100) {
            case 2 -> Outcome.sent(channel);
            case 3 -> Outcome.failed(channel, "the server redirects (HTTP " + status + "). Give the final URL");
            case 4 -> Outcome.failed(channel, "the server refused it (HTTP " + status + "). Check the URL");
            case 5 -> Outcome.failed(channel, "the server has an error (HTTP " + status + ")");
            default -> Outcome.failed(channel, "the answer is not HTTP. Check the URL");
        };
    }

    private static String reason(Exception failed) {
        return switch (failed) {
            case UnknownHostException _ -> "no address found for its host. Check the URL";
            case ConnectException _, NoRouteToHostException _ ->
                "no connection to its host. Check the URL and the firewall";
            case SSLException _ -> "no TLS with its host. Check the name in the server's certificate, and caFile";
            default -> "the request failed (" + failed.getClass().getSimpleName() + "). Check the URL";
        };
    }
}
