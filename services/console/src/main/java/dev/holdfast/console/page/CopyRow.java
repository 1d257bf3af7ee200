package dev.holdfast.console.page;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.overview.CopyLine;
import dev.holdfast.view.overview.CopyLines;
import dev.holdfast.view.overview.TransfersUnderWay;
import java.time.Duration;
import java.util.List;

/**
 * The copy of one guest on one node.
 *
 * @param owner null if the guest never ran
 * @param age null if there is no copy, or its clock cannot be compared
 * @param note what went wrong; empty for nothing
 * @param mirror of the mirror on that node; null if it holds none
 */
public record CopyRow(
        String guest,
        String owner,
        String target,
        State state,
        Duration age,
        Duration interval,
        String note,
        State mirror) {

    static List<CopyLine> lines(List<GuestState> guests, Situation situation) {
        return CopyLine.of(situation.overview(), guests, TransfersUnderWay.of(List.of()));
    }

    static CopyRow of(CopyLine line, Situation situation) {
        GuestState guest = line.guest();
        return new CopyRow(
                guest.name(),
                line.owner(),
                line.target(),
                state(line, situation).in(situation),
                line.age().map(situation::counted).orElse(null),
                guest.spec().replication().interval(),
                situation.masked(CopyLines.note(line)),
                line.mirror().map(mirror -> state(mirror, guest, situation)).orElse(null));
    }

    private static State state(Mirror mirror, GuestState guest, Situation situation) {
        if (situation.overview().isMirrored(guest)) {
            return new State("ok", "mirror, has every write", "mirror was in sync").in(situation);
        }
        return switch (mirror.stage()) {
            case SYNCING -> new State("warn", "mirror is syncing", "mirror was syncing").in(situation);
            case LOST, OFF -> new State("warn", "mirror is lost", "mirror was lost").in(situation);
            case IN_SYNC -> new State("warn", "mirror was in sync", "mirror was in sync");
        };
    }

    public String id() {
        return "row-copy-" + guest + "_" + target;
    }

    private static State state(CopyLine line, Situation situation) {
        GuestState guest = line.guest();
        if (guest.replication().isPaused()) {
            return State.of("warn", "paused");
        }
        if (!situation.state().node(line.target()).isLive()) {
            return new State("warn", "node is away", "node was away");
        }
        if (line.snapshot() == null) {
            return State.of(guest.isWanted() ? "warn" : "off", "missing");
        }
        if (!(guest.phase() instanceof GuestPhase.Running running)) {
            return State.of("off", "kept");
        }
        if (line.snapshot().epoch() != running.runner().epoch()
                || !situation.state().node(line.owner()).isLive()) {
            return State.of("warn", "behind");
        }
        // A finding is about all copies of a guest. One that is younger than the interval is not its cause.
        boolean isDue = line.age()
                .filter(age -> age.compareTo(guest.spec().replication().interval()) <= 0)
                .isEmpty();
        return isDue && situation.hasCopyTrouble(guest.name()) ? State.of("warn", "late") : State.of("ok", "on time");
    }
}
