package dev.holdfast.node.agent;

import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.host.clock.TimeLeft;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The guard process of this machine, reached over its socket. */
record ConnectedGuard(GuardClient client) implements AgentGuard {

    /** Connects to the guard whose endpoint is named in that run folder. */
    static Connector at(Path runFolder) {
        return listener -> new ConnectedGuard(GuardClient.connect(runFolder, "heartbeat", listener));
    }

    @Override
    public String kind() {
        return client.guard().kind();
    }

    @Override
    public Answer<Optional<WatchdogDevice>> device() {
        return client.device();
    }

    @Override
    public Answer<Reply.Done> testDevice(Incarnation incarnation, boolean begins) {
        return client.testDevice(incarnation, begins);
    }

    @Override
    public Answer<GuardStatus> status() {
        return client.status();
    }

    @Override
    public Answer<Reply.Done> begin(PresentIncarnation present) {
        return client.begin(present);
    }

    @Override
    public Answer<Duration> arm(Incarnation incarnation, TimeLeft lease, Duration wd) {
        return client.arm(incarnation, lease, wd);
    }

    @Override
    public Answer<Duration> feed(Incarnation incarnation, TimeLeft lease, Duration wd) {
        return client.feed(incarnation, lease, wd);
    }

    @Override
    public Answer<Reply.Running> running() {
        return client.running();
    }

    @Override
    public void giveUp(Incarnation incarnation, String why) {
        client.giveUp(incarnation, why);
    }

    @Override
    public void acknowledge(Incarnation expired) {
        client.acknowledge(expired);
    }

    @Override
    public void endGuests(Incarnation incarnation, String why, Duration atMost) {
        client.endGuests(incarnation, why, atMost);
    }

    @Override
    public Answer<Reply.Done> disarm(Incarnation incarnation) {
        return client.disarm(incarnation);
    }

    @Override
    public void close() {
        client.close();
    }
}
