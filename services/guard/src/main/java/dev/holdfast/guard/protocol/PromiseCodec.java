package dev.holdfast.guard.protocol;

import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The values of promises as fields of a frame. */
final class PromiseCodec {
    private PromiseCodec() {}

    static void write(HeartbeatNotice notice, WireOut out) {
        PromiseTimes times = notice.times();
        out.number(notice.seq()).number(notice.ackedSeq()).duration(notice.lease());
        out.duration(times.span()).duration(times.duration()).duration(times.interval());
        out.duration(times.wd());
    }

    static HeartbeatNotice notice(WireIn in) {
        return new HeartbeatNotice(
                in.longNumber(),
                in.longNumber(),
                in.duration(),
                new PromiseTimes(in.duration(), in.duration(), in.duration(), in.duration()));
    }

    static void write(PeerList peers, WireOut out) {
        out.text(peers.cluster()).number(peers.port()).text(peers.address()).texts(peers.networks());
        out.texts(peers.addresses()).texts(peers.voters()).texts(peers.refused());
    }

    static PeerList peers(WireIn in) {
        return new PeerList(
                in.text(),
                in.number(),
                in.text(),
                in.list(in::text),
                in.map(in::text),
                in.list(in::text),
                Set.copyOf(in.list(in::text)));
    }

    static void write(GuardContact contact, WireOut out) {
        out.text(contact.key()).texts(contact.addresses());
    }

    static GuardContact contact(WireIn in) {
        return new GuardContact(in.text(), in.list(in::text));
    }

    static void write(PromiseStatus status, WireOut out) {
        GuardReport report = status.report();
        out.number(report.heard().size());
        report.heard().forEach((node, guard) -> write(guard, out.text(node)));
        out.flag(report.covered()).number(report.paths().size());
        report.paths()
                .forEach((node, paths) -> out.text(node).number(paths.working()).texts(paths.lost()));
        out.flag(report.contact() != null);
        if (report.contact() != null) {
            write(report.contact(), out);
        }
        out.duration(status.left()).duration(status.unacknowledged()).flag(status.onPromises());
        // At the end, because a guard of release 0.4 sends none of it.
        report.heard().forEach((node, guard) -> {
            if (guard.serving() != null) {
                out.text(node)
                        .duration(guard.serving().since())
                        .number(guard.serving().epochs().size());
                guard.serving().epochs().forEach(epoch -> out.number(epoch.longValue()));
            }
        });
    }

    static PromiseStatus status(WireIn in) {
        Map<String, HeardGuard> heard = new HashMap<>(in.map(() -> heard(in)));
        boolean isCovered = in.flag();
        Map<String, PeerPaths> paths = in.map(() -> new PeerPaths(in.number(), in.list(in::text)));
        GuardContact contact = in.flag() ? contact(in) : null;
        Duration left = in.duration();
        Duration unacknowledged = in.duration();
        boolean isOnPromises = in.flag();
        while (in.remaining() > 0) {
            String node = in.text();
            Duration since = in.duration();
            ServingRuns serving = new ServingRuns(in.list(in::longNumber), since);
            heard.computeIfPresent(node, (_, guard) -> guard.withGuests(serving, List.of()));
        }
        return new PromiseStatus(new GuardReport(heard, isCovered, paths, contact), left, unacknowledged, isOnPromises);
    }

    private static void write(HeardGuard guard, WireOut out) {
        out.flag(guard.promised())
                .duration(guard.unheard())
                .tag(guard.services().ordinal());
        out.incarnationOrNull(guard.incarnation()).flag(guard.clock() != null);
        if (guard.clock() != null) {
            out.duration(guard.clock());
        }
    }

    private static HeardGuard heard(WireIn in) {
        return new HeardGuard(
                in.flag(),
                in.duration(),
                in.constant(ServicesState.values()),
                in.incarnationOrNull(),
                in.flag() ? in.duration() : null);
    }
}
