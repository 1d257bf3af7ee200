package dev.holdfast.guard.protocol;

import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.promise.ServicesState;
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
    }

    static PromiseStatus status(WireIn in) {
        GuardReport report = new GuardReport(
                in.map(() -> heard(in)),
                in.flag(),
                in.map(() -> new PeerPaths(in.number(), in.list(in::text))),
                in.flag() ? contact(in) : null);
        return new PromiseStatus(report, in.duration(), in.duration(), in.flag());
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
