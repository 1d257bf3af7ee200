package dev.holdfast.console.page;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.act.Acts;
import dev.holdfast.console.history.EmptyPast;
import dev.holdfast.console.history.Moment;
import dev.holdfast.console.history.Past;
import dev.holdfast.console.http.EventStreams;
import dev.holdfast.console.http.Feed;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.messaging.security.Role;
import io.micronaut.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The pages of the sample cluster, asked without a server. */
final class Site {

    private final PageController pages;
    private Reading reading;
    private Role role = Role.ADMINISTRATE;

    /** Its past is always the moment at which billing waits. */
    Site(Reading first) {
        this(first, SampleReadings.CONFIG);
    }

    Site(Reading first, ClusterConfig config) {
        reading = first;
        Past past = new EmptyPast() {
            @Override
            public Moment at(Instant moment) {
                Reading then = SampleReadings.guestWaits();
                return new Moment(moment, then.overview(), 1, then.events(), null, null);
            }
        };
        Readings readings = () -> reading;
        pages = new PageController(config, readings, past, new Acts(), new EventStreams());
    }

    Site as(Role other) {
        role = other;
        return this;
    }

    void becomes(Reading next) {
        reading = next;
    }

    HttpResponse<String> get(String path, String... namesAndValues) {
        Request request = request(path, namesAndValues);
        return switch (path) {
            case "/" -> pages.overview(request);
            case "/guest" -> pages.guest(request);
            case "/node" -> pages.node(request);
            case "/isos" -> pages.isos(request);
            default -> pages.list(request);
        };
    }

    private Request request(String path, String... namesAndValues) {
        Map<String, String> parameters = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            parameters.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new Request(path, parameters, SampleReadings.visitor(role));
    }

    String page(String path, String... namesAndValues) {
        return get(path, namesAndValues).body();
    }

    Feed stream(String... namesAndValues) {
        return pages.updates(request("/stream", namesAndValues));
    }

    /** Every page, and what its stream sends first. */
    List<String> everything() {
        List<String> answers = new ArrayList<>();
        for (String path : Address.PATHS) {
            String name = path.equals("/node") ? "a" : "billing";
            answers.add(page(path, "name", name));
            stream("of", path, "name", name).next().forEach(event -> answers.add(event.getData()));
        }
        return answers;
    }

    /** What a person reads while the page gets its updates. */
    static String text(String html) {
        return html.replaceAll("<span class=\"was\">[^<]*</span>", "")
                .replaceAll("<[^>]*>", " ")
                .replaceAll("\\s+", " ");
    }

    /** The first group of every match. */
    static List<String> all(String pattern, String html) {
        return Pattern.compile(pattern)
                .matcher(html)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
