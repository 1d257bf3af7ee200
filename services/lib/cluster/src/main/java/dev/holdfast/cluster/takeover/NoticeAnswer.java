package dev.holdfast.cluster.takeover;

import dev.holdfast.cluster.config.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What a node answers when it is asked for the notice about a cluster.
 *
 * @param isDown whether the node belongs to that cluster, and stays down without a guest
 */
public record NoticeAnswer(TakeoverNotice notice, boolean isDown) {

    /** The id of the cluster follows. */
    public static final String PATH = "/takeover/";

    private static final String DOWN = "down=true\n";
    private static final int ANSWERS_WITHIN_MS = 1_500;
    private static final int MOST_BYTES = 4_096;

    public String text() {
        return notice.text() + (isDown ? DOWN : "");
    }

    /** Empty if that host has no such notice, or does not answer. Nothing is verified here. */
    public static Optional<NoticeAnswer> ask(String host, String clusterId) {
        try {
            URI uri = URI.create("http://" + host + ":" + Ports.HTTP + PATH + clusterId);
            HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(ANSWERS_WITHIN_MS);
            request.setReadTimeout(ANSWERS_WITHIN_MS);
            request.setInstanceFollowRedirects(false);
            try (InputStream body = request.getInputStream()) {
                String text = new String(body.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
                return TakeoverNotice.parse(text).map(notice -> new NoticeAnswer(notice, text.contains(DOWN)));
            } finally {
                request.disconnect();
            }
        } catch (IOException noNotice) {
            return Optional.empty();
        }
    }
}
