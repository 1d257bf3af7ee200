package dev.holdfast.console.page;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.act.Acts;
import dev.holdfast.console.history.EmptyPast;
import dev.holdfast.console.history.Moment;
import dev.holdfast.console.history.Past;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Response;
import dev.holdfast.console.http.Route;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.messaging.security.Role;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The pages of the sample cluster, asked without a server. */
final class Site {

    private final List<Route> routes;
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
        routes = new Pages(config, readings, past, new Acts(config, readings)).routes();
    }

    Site as(Role other) {
        role = other;
        return this;
    }

    void becomes(Reading next) {
        reading = next;
    }

    Response get(String path, String... namesAndValues) {
        Map<String, String> parameters = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            parameters.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        Route route = routes.stream()
                .filter(each -> each.path().equals(path))
                .findFirst()
                .orElseThrow();
        return route.answer().apply(new Request(path, parameters, SampleReadings.visitor(role)));
    }

    String page(String path, String... namesAndValues) {
        return new String(((Response.Content) get(path, namesAndValues)).body(), StandardCharsets.UTF_8);
    }

    Response.Feed stream(String... namesAndValues) {
        return ((Response.Stream) get("/stream", namesAndValues)).feed();
    }

    /** Every page, and what its stream sends first. */
    List<String> everything() {
        List<String> answers = new ArrayList<>();
        for (String path : Address.PATHS) {
            String name = path.equals("/node") ? "a" : "billing";
            answers.add(page(path, "name", name));
            stream("of", path, "name", name).next().forEach(event -> answers.add(event.data()));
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
