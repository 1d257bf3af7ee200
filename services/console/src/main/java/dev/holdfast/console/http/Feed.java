package dev.holdfast.console.http;

import io.micronaut.http.sse.Event;
import java.util.List;

/** The events of one stream. It is asked four times a second, never by two threads at once. */
public interface Feed {

    /** What to send now; often nothing. */
    List<Event<String>> next();

    /** Browsers end a line at a carriage return too, but Micronaut begins a new field only after a line feed. */
    static Event<String> event(String name, String data) {
        return Event.of(data.replace("\r\n", "\n").replace('\r', '\n')).name(name);
    }
}
