package dev.holdfast.guard.client;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.host.clock.TimeLeft;
import java.time.Duration;

/** What a node's heart asks of the guard. Both calls answer with the time left until the guard expires. */
public interface Watchdog {

    /** See {@link GuardClient#arm}. */
    Answer<Duration> arm(Incarnation incarnation, TimeLeft lease, Duration wd);

    /** See {@link GuardClient#feed}. */
    Answer<Duration> feed(Incarnation incarnation, TimeLeft lease, Duration wd);
}
