package dev.holdfast.simulator.world.log;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.message.Message;

/** What was decided, as nodes read it. */
public record Published(Event event) implements Message {

    @Override
    public String summary() {
        return event.summary();
    }
}
