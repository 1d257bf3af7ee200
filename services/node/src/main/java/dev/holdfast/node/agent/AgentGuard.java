package dev.holdfast.node.agent;

import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.heartbeat.Watchdog;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** What one incarnation asks of the guard. {@link GuardClient} documents each call. */
interface AgentGuard extends Watchdog, AutoCloseable {

    /** Opens a connection to the guard. Each incarnation has its own. */
    @FunctionalInterface
    interface Connector {

        AgentGuard connect(GuardListener listener) throws IOException;
    }

    /** The kind of guard, as heartbeats name it. */
    String kind();

    Answer<Optional<WatchdogDevice>> device();

    Answer<Reply.Done> testDevice(Incarnation incarnation, boolean begins);

    Answer<GuardStatus> status();

    Answer<Reply.Done> begin(PresentIncarnation present);

    Answer<Reply.Running> running();

    void giveUp(Incarnation incarnation, String why);

    void acknowledge(Incarnation expired);

    void endGuests(Incarnation incarnation, String why, Duration atMost);

    Answer<Reply.Done> disarm(Incarnation incarnation);

    @Override
    void close();
}
