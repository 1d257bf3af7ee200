package dev.holdfast.guard.client;

import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.guard.protocol.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** What one incarnation asks of the guard. {@link GuardClient} documents each call. */
public interface AgentGuard extends Watchdog, AutoCloseable {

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

    Answer<Reply.Resumed> resume();

    Answer<PromiseStatus> beforeHeartbeat(Incarnation incarnation, HeartbeatNotice notice);

    Answer<Reply.Done> pauseAsks(Incarnation incarnation);

    Answer<Reply.Done> setPeers(PeerList peers);

    Answer<Reply.Done> knowPeer(String node, GuardContact contact);

    Answer<Reply.Done> giveUp(Incarnation incarnation, String why);

    Answer<Reply.Done> acknowledge(Incarnation expired);

    Answer<Reply.Done> endGuests(Incarnation incarnation, String why, Duration atMost);

    Answer<Reply.Done> disarm(Incarnation incarnation);

    @Override
    void close();
}
