package dev.holdfast.console.http;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.sse.Event;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** The open streams of server-sent events. Each lasts until the browser leaves or the session ends. */
@Singleton
public final class EventStreams {

    static final int MOST_STREAMS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(EventStreams.class);
    private static final Duration ASK_EVERY = Duration.ofMillis(250);
    private static final Event<String> RETRY = Event.of("").retry(Duration.ofSeconds(1));

    private final Semaphore free = new Semaphore(MOST_STREAMS);

    /** @throws Refusal if too many are open */
    public HttpResponse<Publisher<Event<String>>> open(Feed feed, Visitor visitor) {
        if (free.availablePermits() == 0) {
            throw new Refusal(503, MOST_STREAMS + " pages are open, which is the limit. Close some.");
        }
        // The feed is not asked while the browser is behind, so nothing piles up.
        Flux<Event<String>> events = Flux.interval(Duration.ZERO, ASK_EVERY, Schedulers.boundedElastic())
                .takeWhile(_ -> !visitor.hasLeft())
                .onBackpressureDrop()
                .concatMap(_ -> Flux.fromIterable(feed.next()), 0)
                .doOnError(bug -> LOG.error("A stream failed", bug));
        // Counted from the subscription, since the answer to a HEAD has none.
        Publisher<Event<String>> counted = Flux.defer(
                () -> free.tryAcquire() ? events.startWith(RETRY).doFinally(_ -> free.release()) : Flux.just(RETRY));
        return HttpResponse.ok(counted).contentType(MediaType.TEXT_EVENT_STREAM_TYPE);
    }
}
