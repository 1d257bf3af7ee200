package dev.holdfast.console.sites;

import dev.holdfast.console.http.EventStreams;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import dev.holdfast.console.page.Frame;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.RequestAttribute;
import io.micronaut.http.sse.Event;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.Map;
import org.reactivestreams.Publisher;

/** The page of all sites, and its stream. It only reads. */
@Controller(produces = MediaType.ALL)
@Requires(bean = Sites.class)
@ExecuteOn(TaskExecutors.BLOCKING)
final class SitesController {

    private final Sites sites;
    private final EventStreams streams;

    SitesController(Sites sites, EventStreams streams) {
        this.sites = sites;
        this.streams = streams;
    }

    @Get
    HttpResponse<String> page(@RequestAttribute Request request) {
        AllSites all = sites.now();
        Frame frame = new Frame("", all.title(), request.visitor()).updatedBy("/stream");
        return Responses.page("sites/page.jte", Map.of("frame", frame, "sites", all));
    }

    @Get(uri = "/stream", produces = MediaType.TEXT_EVENT_STREAM)
    HttpResponse<Publisher<Event<String>>> stream(@RequestAttribute Request request) {
        return streams.open(new SitesFeed(sites::now, System::nanoTime), request.visitor());
    }
}
