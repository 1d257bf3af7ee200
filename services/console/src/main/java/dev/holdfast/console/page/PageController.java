package dev.holdfast.console.page;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.act.Acts;
import dev.holdfast.console.history.Moment;
import dev.holdfast.console.history.Past;
import dev.holdfast.console.http.EventStreams;
import dev.holdfast.console.http.Feed;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.Notice;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.http.sse.Event;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.reactivestreams.Publisher;

/** The pages of one cluster, and their stream. */
@Controller(produces = MediaType.ALL)
@Requires(bean = Past.class)
@ExecuteOn(TaskExecutors.BLOCKING)
public final class PageController {

    /** Streams that ask within the same period share what was worked out for the first of them. */
    private static final long PERIOD_MILLIS = 200;

    private final String cluster;
    private final List<Notice> notices;
    private final Readings readings;
    private final Past past;
    private final Acts acts;
    private final EventStreams streams;
    private Shared shared;

    private record Shared(long period, Situation situation, Map<View, Screen> screens) {}

    /** All that a screen depends on beside the cluster. Without access control only the token tells people apart. */
    private record View(Address address, String name, Role role, String token) {}

    public PageController(ClusterConfig cluster, Readings readings, Past past, Acts acts, EventStreams streams) {
        this.cluster = cluster.name();
        this.notices = Notice.ofAccess(cluster).stream().toList();
        this.readings = readings;
        this.past = past;
        this.acts = acts;
        this.streams = streams;
    }

    @Get
    HttpResponse<String> overview(@RequestAttribute Request request) {
        return page("/", "overview", request);
    }

    @Get("/guest")
    HttpResponse<String> guest(@RequestAttribute Request request) {
        return page("/guest", "guest", request);
    }

    @Get("/node")
    HttpResponse<String> node(@RequestAttribute Request request) {
        return page("/node", "node", request);
    }

    @Get("/isos")
    HttpResponse<String> isos(@RequestAttribute Request request) {
        return page("/isos", "isos", request);
    }

    @Get(uris = {"/guests", "/copies", "/events"})
    HttpResponse<String> list(@RequestAttribute Request request) {
        return page(request.path().replaceFirst("/$", ""), "list", request);
    }

    @Get(uri = "/stream", produces = MediaType.TEXT_EVENT_STREAM)
    HttpResponse<Publisher<Event<String>>> stream(@RequestAttribute Request request) {
        return streams.open(updates(request), request.visitor());
    }

    private HttpResponse<String> page(String path, String template, Request request) {
        Address address = Address.of(path, request);
        Moment moment = address.at() == null ? null : past.at(address.scope().at());
        Reading reading = readings.now();
        Situation situation = moment == null ? Situation.of(reading) : Situation.of(moment, reading.secrets());
        Screen screen = new Sections(address, new Buttons(acts, situation, request.visitor()), past).screen(moment);
        Frame frame = new Frame(
                cluster,
                title(address, situation),
                request.visitor(),
                moment == null ? address.stream() : null,
                path.equals("/guest") || path.equals("/isos") ? "/guests" : path,
                address.at());
        Map<String, Object> parameters = Map.of(
                "frame", frame, "address", address, "screen", screen, "notices", notices, "who", acts.nameOf(request));
        return Responses.page("page/" + template + ".jte", parameters)
                .status(isMissing(address, situation) ? 404 : 200);
    }

    private static String title(Address address, Situation situation) {
        return situation.isPast() ? "As of " + Times.whole(situation.at()) : address.title(Verdict.of(situation));
    }

    private static boolean isMissing(Address address, Situation situation) {
        return situation.isRead()
                && switch (address.path()) {
                    case "/guest" -> !situation.state().guests().containsKey(address.name());
                    case "/node" ->
                        situation.overview().nodes().stream()
                                .noneMatch(node -> node.name().equals(address.name()));
                    default -> false;
                };
    }

    /** What the stream of that request sends. */
    public Feed updates(Request request) {
        Address address = Address.of(request.parameter("of").orElse("/"), request);
        if (address.at() != null) {
            throw Failure.badInput("The past has no updates. Leave out at.");
        }
        Visitor visitor = request.visitor();
        View view = new View(address, visitor.name(), visitor.role(), visitor.token());
        return new Updates(() -> {
            Shared now = shared();
            return now.screens()
                    .computeIfAbsent(
                            view,
                            _ -> new Sections(address, new Buttons(acts, now.situation(), visitor), past).screen(null));
        });
    }

    private synchronized Shared shared() {
        Reading reading = readings.now();
        long period = reading.at().toEpochMilli() / PERIOD_MILLIS;
        if (shared == null || shared.period() != period) {
            shared = new Shared(period, Situation.of(reading), new ConcurrentHashMap<>());
        }
        return shared;
    }
}
