package dev.holdfast.console.act;

import dev.holdfast.console.http.Request;
import dev.holdfast.core.message.Seen;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** What a person saw, as hidden fields of a form. */
final class SeenFields {

    private SeenFields() {}

    static Map<String, String> of(Seen seen) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("seen-cluster", seen.clusterId());
        if (seen.node() != null) {
            fields.put("seen-incarnation", seen.node().incarnation().toString());
            fields.put("seen-heartbeat", seen.node().sentAt().toString());
        }
        if (seen.guest() != null) {
            fields.put("seen-epoch", Long.toString(seen.guest().epoch()));
            fields.put("seen-node", Objects.toString(seen.guest().node(), ""));
            fields.put("seen-snapshot", Objects.toString(seen.guest().snapshot(), ""));
            fields.put("seen-loss", Objects.toString(seen.guest().loss(), ""));
        }
        return fields;
    }

    /** Throws what the parsers throw, and {@code NoSuchElementException} for a missing field. */
    static Seen from(Request form) {
        return new Seen(
                form.parameter("seen-cluster").orElseThrow(),
                form.parameter("seen-incarnation")
                        .map(incarnation -> new Seen.Node(
                                Incarnation.parse(incarnation),
                                Duration.parse(form.parameter("seen-heartbeat").orElseThrow())))
                        .orElse(null),
                form.parameter("seen-epoch")
                        .map(epoch -> new Seen.Guest(
                                Long.parseLong(epoch),
                                form.parameter("seen-node").orElse(null),
                                form.parameter("seen-snapshot").orElse(null),
                                form.parameter("seen-loss").map(Duration::parse).orElse(null)))
                        .orElse(null));
    }
}
