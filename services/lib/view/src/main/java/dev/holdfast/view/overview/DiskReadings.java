package dev.holdfast.view.overview;

import dev.holdfast.core.message.ReplicaReport.TransferUnderWay;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.Notice;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Says how long a machine that has started stays without a copy, because its node reads its disks whole. */
public final class DiskReadings {

    private DiskReadings() {}

    /** @param reports asked only while a machine waits for the first replica of its run */
    public static List<Notice> notices(Overview overview, Supplier<TransfersUnderWay> reports) {
        List<GuestState> waiting =
                overview.guests().stream().filter(DiskReadings::lacksReplica).toList();
        if (waiting.isEmpty()) {
            return List.of();
        }
        TransfersUnderWay transfers = reports.get();
        return waiting.stream()
                .flatMap(guest -> transfers
                        .to(guest.name(), guest.lastWriter().node())
                        .filter(reading ->
                                reading.snapshot().epoch() == guest.lastWriter().epoch())
                        .stream())
                .filter(reading -> reading.bytes() > 0 && CopyLine.isAlive(overview, reading))
                .map(DiskReadings::notice)
                .toList();
    }

    private static boolean lacksReplica(GuestState guest) {
        return guest.spec().machine() != null
                && guest.phase() instanceof GuestPhase.Running running
                && guest.replicas().values().stream()
                        .noneMatch(copy -> copy.epoch() >= running.runner().epoch());
    }

    private static Notice notice(TransferUnderWay reading) {
        double share = (double) (reading.total() - reading.bytes()) / reading.bytes();
        Duration left = Duration.ofSeconds(Math.max(1, Math.round(reading.took().toMillis() * share / 1000)));
        return new Notice(
                "reading",
                "%s reads the disks of %s whole (%s of %s), which takes about %s more. Until then only %1$s has its new writes"
                        .formatted(
                                reading.node(),
                                reading.guest(),
                                Size.of(reading.bytes()),
                                Size.of(reading.total()),
                                Span.of(left)),
                "let " + reading.guest() + " run; a restart begins the reading again");
    }
}
