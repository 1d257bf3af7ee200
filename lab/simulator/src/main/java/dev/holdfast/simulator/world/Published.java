package dev.holdfast.simulator.world;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.message.Message;

/** What was decided, as nodes read it. */
record Published(Event event) implements Message {

    @Override
    public String summary() {
        return event.summary();
    }
}
