package dev.holdfast.guard.protocol;

import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.host.process.ProcessIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What the guard says: answers to requests, and news that it sends to every connection. */
public sealed interface Reply {

    /** It was not done, and why. */
    record Refused(Refusal reason, String detail) implements Reply {}

    /** It was done. */
    record Done() implements Reply {}

    /**
     * Answer to {@link Request.Hello}.
     *
     * @param version protocol version of the guard
     * @param node name of the node it guards
     * @param machine machine id of the node
     * @param guard the guard's own process
     * @param kind kind of guard, {@value #KIND} or {@value #WITH_DEVICE}
     */
    record Welcome(int version, String node, String machine, ProcessIdentity guard, String kind) implements Reply {
        public static final String KIND = "process";
        public static final String WITH_DEVICE = "device";
    }

    /** The watchdog device that the guard feeds. */
    record Device(WatchdogDevice device) implements Reply {}

    /** Armed or fed; {@code left} is the time until the guard expires unless it is fed again. */
    record Fed(Duration left) implements Reply {}

    /** The command runs as this process. */
    record Started(ProcessIdentity process) implements Reply {}

    /** The guest's main process ended thus and everything of the guest is proven dead. */
    record Stopped(Exit exit) implements Reply {}

    record Guests(List<GuestView> guests) implements Reply {
        public Guests {
            guests = List.copyOf(guests);
        }
    }

    /** All of the guest's processes stand still, {@code processes} of them. */
    record Frozen(int processes) implements Reply {}

    record Status(GuardStatus status) implements Reply {}

    /** The incarnation that is present; null between two. */
    record Present(PresentIncarnation present) implements Reply {}

    /**
     * What heartbeats name of the other services.
     *
     * @param guests that may run under the present incarnation, with the epoch of each
     * @param roles null unless broker and quorum service have both named theirs lately, and from an older guard
     */
    record Running(Map<String, Long> guests, NodeRoles roles) implements Reply {
        public Running {
            guests = Map.copyOf(guests);
        }
    }

    record Promises(PromiseStatus status) implements Reply {}

    /** The incarnation goes on, after the heartbeat with that number. */
    record Resumed(PresentIncarnation present, long lastSeq) implements Reply {}

    /** @param epoch the greatest that is kept as over for the guest; 0 for none */
    record Floor(long epoch) implements Reply {}

    /** News, sent to every connection without being asked for. */
    sealed interface News extends Reply {}

    /** The guard expired just now; guests are being killed. */
    record Expiring(Incarnation incarnation, Lapse cause, String detail) implements News {}

    /** Everything that was guarded is proven dead. {@code killed} are the processes it took. */
    record Expired(Incarnation incarnation, Lapse cause, String detail, List<ProcessIdentity> killed)
            implements News {
        public Expired {
            killed = List.copyOf(killed);
        }
    }

    /**
     * A guest's main process ended and everything of the guest is proven dead.
     *
     * @param leftovers how many other processes of the guest had to be killed
     * @param asked whether a stop or an expiry caused it
     */
    record GuestExited(
            String guest, long epoch, Incarnation incarnation, Exit exit, int leftovers, boolean asked)
            implements News {}

    /** Another incarnation is present now, or none: then null. */
    record PresentChanged(PresentIncarnation present) implements News {}

    /** The node is being stopped: recovery is to end all guests of that incarnation and to say so when it has. */
    record GuestsToEnd(Incarnation incarnation, String why) implements News {}

    /** A frozen guest runs on; {@code overdue} if the guard did it because nobody else had in time. */
    record Thawed(String guest, boolean overdue) implements News {}
}
