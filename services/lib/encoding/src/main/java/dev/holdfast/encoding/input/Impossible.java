package dev.holdfast.encoding.input;

import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.ReplicaReport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * What a record cannot say, though its bytes can: something about another entity than its key names, or a clock
 * that runs backwards out of every range. Such a record must not reach the arithmetic of evidence.
 *
 * @param found what stands there
 */
record Impossible(String field, String found, String reason) {

    private static final Duration LONGEST = Duration.ofDays(100 * 365);
    private static final int LONGEST_TEXT = 4_000;

    /** The first impossible thing in the record; empty if there is none. */
    static Optional<Impossible> in(String key, Record body) {
        String named = keyOf(body);
        if (named != null && !named.equals(key)) {
            return Optional.of(new Impossible("key", "'" + key + "'", "but the record is about '" + named + "'"));
        }
        return switch (body) {
            case Heartbeat beat -> inBeat(beat);
            case Lapsed lapsed -> clock("at", lapsed.at());
            case ReadinessReport report -> clock("at", report.at()).or(() -> memory(report.memoryBytes()));
            case HostReport report -> kept("facts.mayRun", report.facts().mayRun().toString());
            case GuestReport report -> clock("at", report.at());
            case ReplicaReport.SnapshotTaken taken -> clock("snapshot.takenAt", taken.snapshot().takenAt());
            case ReplicaReport.Replicated replicated -> clock("snapshot.takenAt", replicated.snapshot().takenAt());
            case ReplicaReport.TransferUnderWay underWay -> clock("at", underWay.at());
            case ReplicaReport.DeletionReport report -> kept("failure", report.failure());
            case OperatorCommand command when command.request() instanceof OperatorCommand.RenameGuest rename -> kept("to", rename.to());
            case FenceCheck check -> clock("took", check.took())
                    .or(() -> kept("detail", check.detail()))
                    .or(() -> kept("machine", check.machine()));
            case FenceReport report when report.order() != 0 -> clock("took", report.took()).or(() -> kept("detail", report.detail()));
            case PowerOnReport report -> kept("detail", report.detail());
            default -> Optional.empty();
        };
    }

    /** The entity that the record's key must name; null if the decision maker itself answers for it. */
    private static String keyOf(Record body) {
        return switch (body) {
            case NodeMessage message -> message.node();
            case ClusterSettings settings -> "cluster";
            case RaiseRules _ -> RaiseRules.KEY;
            case OperatorCommand command -> command.request().target();
            case GuestReport report -> report.guest();
            case ReadinessReport report -> report.node();
            case HostReport report -> report.node();
            case IsoReport report -> report.node();
            case FenceReport report -> report.node();
            case FenceCheck check -> check.node();
            case PowerOnReport report -> report.node();
            case AlertReport report -> report.node();
            case ReplicaReport report -> report.guest();
            case BackupReport report -> report.guest();
            default -> null;
        };
    }

    private static Optional<Impossible> inBeat(Heartbeat beat) {
        if (beat.seq() < 1) {
            return Optional.of(new Impossible("seq", String.valueOf(beat.seq()), "beats are counted from 1"));
        }
        Optional<Impossible> own = clock("sentAt", beat.sentAt())
                .or(() -> clock("lease", beat.lease()))
                .or(() -> clock("wd", beat.wd()));
        for (Map.Entry<String, Heartbeat.Seen> seen : beat.seen().entrySet()) {
            own = own.or(() -> isClock(seen.getValue().seenAt())
                    ? Optional.empty()
                    : clock("seen[" + seen.getKey() + "].seenAt", seen.getValue().seenAt()));
        }
        return own;
    }

    private static Optional<Impossible> clock(String field, Duration reading) {
        return isClock(reading)
                ? Optional.empty()
                : Optional.of(new Impossible(field, reading.toString(), "it must be from 0 s to 100 years"));
    }

    private static Optional<Impossible> memory(long bytes) {
        return bytes >= 0 ? Optional.empty() : Optional.of(new Impossible("memoryBytes", "" + bytes, "it must not be negative"));
    }

    /** Text that goes into the state or into a decision. */
    private static Optional<Impossible> kept(String field, String text) {
        return text == null || text.length() <= LONGEST_TEXT
                ? Optional.empty()
                : Optional.of(new Impossible(field, text.length() + " characters", "it must have at most " + LONGEST_TEXT));
    }

    private static boolean isClock(Duration reading) {
        return !reading.isNegative() && reading.compareTo(LONGEST) <= 0;
    }
}
