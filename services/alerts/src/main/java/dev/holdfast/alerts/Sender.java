package dev.holdfast.alerts;

import java.time.Duration;

/** Sends one message on one channel, and waits for that. */
@FunctionalInterface
interface Sender {

    Outcome send(Channel channel, Alert alert, Duration within) throws InterruptedException;
}
