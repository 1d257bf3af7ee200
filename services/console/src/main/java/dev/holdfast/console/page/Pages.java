package dev.holdfast.console.page;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.act.Acts;
import dev.holdfast.console.history.Moment;
import dev.holdfast.console.history.Past;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Response;
import dev.holdfast.console.http.Route;
import dev.holdfast.console.http.Templates;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.Notice;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The pages of one cluster, and their stream. */
public final class Pages {

    /** Streams that ask within the same period share what was worked out for the first of them. */
    private static final long PERIOD_MILLIS = 200;

    private final String cluster;
    private final List<Notice> notices;
    private final Readings readings;
    private final Past past;
    private final Acts acts;
    private Shared shared;

    private record Shared(long period, Situation situation, Map<View, Screen> screens) {}

    /** All that a screen depends on beside the cluster. Without access control only the token tells people apart. */
    private record View(Address address, String name, Role role, String token) {}

    public Pages(ClusterConfig cluster, Readings readings, Past past, Acts acts) {
        this.cluster = cluster.name();
        this.notices = Notice.ofAccess(cluster).stream().toList();
        this.readings = readings;
        this.past = past;
        this.acts = acts;
    }

    public List<Route> routes() {
        return Stream.concat(
                        Address.PATHS.stream().map(path -> Route.get(path, request -> page(path, request))),
                        Stream.of(Route.get("/stream", this::stream)))
                .toList();
    }

    private Response page(String path, Request request) {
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
                path.equals("/guest") ? "/guests" : path,
                address.at());
        String template = switch (path) {
            case "/" -> "overview";
            case "/guest" -> "guest";
            case "/node" -> "node";
            default -> "list";
        };
        Map<String, Object> parameters =
                Map.of("frame", frame, "address", address, "screen", screen, "notices", notices);
        return Response.html(
                isMissing(address, situation) ? 404 : 200, Templates.render("page/" + template + ".jte", parameters));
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

    private Response stream(Request request) {
        Address address = Address.of(request.parameter("of").orElse("/"), request);
        if (address.at() != null) {
            throw Failure.badInput("The past has no updates. Leave out at.");
        }
        Visitor visitor = request.visitor();
        View view = new View(address, visitor.name(), visitor.role(), visitor.token());
        return new Response.Stream(new Updates(() -> {
            Shared now = shared();
            return now.screens()
                    .computeIfAbsent(
                            view,
                            _ -> new Sections(address, new Buttons(acts, now.situation(), visitor), past).screen(null));
        }));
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
