package dev.holdfast.guard.protocol;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.disk.DeviceActivity;
import dev.holdfast.host.process.ProcessIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What a service asks of the guard; each is answered by one {@link Reply} or {@link Reply.Refused}. */
public sealed interface Request {

    /**
     * The first request on a connection.
     *
     * @param version protocol version of the client
     * @param role who this is, for the guard's log: heartbeat, recovery, replication, node
     * @param process the calling process, killed if it does not come back after an expiry of what it armed
     */
    record Hello(int version, String role, ProcessIdentity process) implements Request {}

    /** Arms for a newer incarnation and feeds once; this connection is from now on the one whose end is a lapse. */
    record Arm(Incarnation incarnation, TimeLeft lease, Duration wd) implements Request {}

    /** Puts the guard's deadline off to now + {@code wd}, or the end of the lease if that is sooner. */
    record Feed(Incarnation incarnation, TimeLeft lease, Duration wd) implements Request {}

    /** Recovery is able to carry out commands. */
    record CheckIn(Incarnation incarnation) implements Request {}

    /** The services know that their lease is gone: expire now rather than at the deadline. */
    record GiveUp(Incarnation incarnation, String why) implements Request {}

    /** The services have noticed the expiry and will come back as a newer incarnation. */
    record Acknowledge(Incarnation incarnation) implements Request {}

    /** The clean end of an incarnation; only without guests. */
    record Disarm(Incarnation incarnation) implements Request {}

    record Start(StartOrder order) implements Request {}

    /** SIGTERM to the main process, after {@code grace} SIGKILL to everything; answered when all are proven dead. */
    record Stop(String guest, long epoch, Duration grace) implements Request {}

    record ListGuests() implements Request {}

    /** Brings every process of the guest to a stand for at most {@code atMost} (up to 2 s). */
    record Freeze(String guest, Duration atMost) implements Request {}

    record Thaw(String guest) implements Request {}

    /** Names a process that must die together with the guests, such as one that receives a replica. */
    record AddHelper(ProcessIdentity process) implements Request {}

    /** Takes back {@link AddHelper}. */
    record RemoveHelper(ProcessIdentity process) implements Request {}

    record AskStatus() implements Request {}

    /** Only of a guard whose kind is {@link Reply.Welcome#WITH_DEVICE}: one of an older release does not know it. */
    record AskDevice() implements Request {}

    /** Begins or ends a test in which feeds do not reach the watchdog device, and no guest starts. */
    record TestDevice(Incarnation incarnation, boolean begins) implements Request {}

    /** An incarnation begins: said before its first beat, on the connection that will arm for it. */
    record Begin(PresentIncarnation present) implements Request {}

    record AskPresent() implements Request {}

    /** All guests that run or may be starting under the incarnation, with the epoch of each. */
    record MayRun(Incarnation incarnation, Map<String, Long> guests) implements Request {
        public MayRun {
            guests = Map.copyOf(guests);
        }
    }

    record AskRunning() implements Request {}

    /** Keeps that epoch as over while the present incarnation lasts. The answer is the greatest one, so 0 only asks. */
    record KeepFloor(String guest, long epoch) implements Request {}

    /** The leading roles of the service on this connection. They count for {@link #COUNT_FOR}, or until it ends. */
    record HoldRoles(NodeRoles roles) implements Request {
        public static final Duration COUNT_FOR = Duration.ofSeconds(5);
    }

    /** The node is being stopped: recovery is told to end all guests; answered when it has. No guest starts any more. */
    record EndGuests(Incarnation incarnation, String why) implements Request {}

    /** Recovery has ended all guests, and the log knows. */
    record GuestsEnded(Incarnation incarnation) implements Request {}

    /**
     * A heartbeat is about to be sent. From the first one on the guard holds the lease itself: it feeds itself, asks for promises, and
     * outlives the connection that armed it.
     */
    record BeforeHeartbeat(Incarnation incarnation, HeartbeatNotice notice) implements Request {}

    /** This connection takes the place of the one that armed, which has ended. */
    record Resume() implements Request {}

    record SetPeers(PeerList peers) implements Request {}

    /** A heartbeat of that node has said how its guard is reached. */
    record KnowPeer(String node, GuardContact contact) implements Request {}

    /** The node sends no heartbeats on purpose, so the guard asks for no promises until the next one. */
    record PauseAsks(Incarnation incarnation) implements Request {}

    record AskPromises() implements Request {}

    /**
     * The disks of the guests, for the time when the services are away.
     *
     * @param areFolders whether their names are folders to write to, and no devices
     * @param limit for how long one may complete nothing
     */
    record WatchDisks(List<DeviceActivity> disks, boolean areFolders, Duration limit) implements Request {
        public WatchDisks {
            disks = List.copyOf(disks);
        }
    }
}
