package dev.holdfast.console.manage;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.act.Acts;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.console.page.Frame;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.terminal.Viewer;
import dev.holdfast.view.read.ClusterAccess;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.HashMap;
import java.util.Map;

/** The pages with the screen, the serial line, the usage and the log of a guest. */
@Controller(produces = MediaType.ALL, consumes = MediaType.ALL)
@Requires(bean = Jobs.class)
@ExecuteOn(TaskExecutors.BLOCKING)
final class ViewController {

    /** xterm.js writes style elements, and noVNC draws its pointer from data. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; "
                    + "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    private final String cluster;
    private final Readings readings;
    private final Acts acts;

    ViewController(ClusterConfig cluster, Readings readings, Acts acts) {
        this.cluster = cluster.name();
        this.readings = readings;
        this.acts = acts;
    }

    /** Takes the name of a visitor who has none. */
    @Post("/view")
    HttpResponse<String> introduce(@RequestAttribute Request request) {
        acts.nameOf(request);
        return Responses.seeOther(Link.to(
                "/view",
                "of",
                ViewKind.of(request).word(),
                "guest",
                request.parameter("guest").orElse("")));
    }

    @Get("/view")
    HttpResponse<String> show(@RequestAttribute Request request) {
        ViewKind kind = ViewKind.of(request);
        String guest = request.parameter("guest").orElse("");
        Reading reading = readings.now();
        if (reading.overview() == null || !reading.overview().state().guests().containsKey(guest)) {
            throw new Refusal(404, "The console knows no guest of that name.");
        }
        Map<String, Object> page = new HashMap<>(Map.of(
                "frame",
                new Frame(cluster, kind.label() + " of " + guest, request.visitor()),
                "guest",
                guest,
                "kind",
                kind));
        String who = acts.nameOf(request);
        if (who.isEmpty()) {
            return Responses.page("manage/introduce.jte", page);
        }
        if (kind == ViewKind.SCREEN || kind == ViewKind.SERIAL) {
            return Responses.page("manage/viewer.jte", page).header("Content-Security-Policy", POLICY);
        }
        try (ClusterAccess access = request.visitor().connect()) {
            Viewer viewer = new Viewer(new Operator(access, who, "", Jobs.PATIENCE), guest);
            page.put(
                    "content",
                    kind == ViewKind.LOG ? reading.secrets().masked(viewer.log()) : UsageChart.of(viewer.usage()));
            return Responses.page("manage/" + kind.word() + ".jte", page);
        }
    }
}
