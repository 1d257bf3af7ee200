package dev.holdfast.console.page;

import dev.holdfast.core.health.Finding;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.overview.GuestLines;
import dev.holdfast.view.overview.GuestPlace;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.LastOutages;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A guest in a list.
 *
 * @param node null if it is bound to none
 * @param copyTrouble late or paused; empty if neither
 * @param loss what the loss of its node would cost now; null if it does not run, or has no copy of this run
 * @param lastOutage empty if there is none among the newest events
 * @param backup null if it has no {@code backup:}
 */
public record GuestRow(
        String name,
        State state,
        String node,
        boolean runs,
        List<Copy> copies,
        String copyTrouble,
        Duration loss,
        String mirror,
        String lastOutage,
        BackupLine backup) {

    private static final State ON_PROMISES = new State("warn", "runs on promises", "ran on promises");

    /** The guard has just said so, also on a page that is old otherwise. */
    private static final State BY_ITS_GUARD = new State("warn", ON_PROMISES.now(), ON_PROMISES.now());

    /**
     * The newest snapshot on another node.
     *
     * @param age null if its clock cannot be compared
     */
    public record Copy(String node, Duration age) {}

    static GuestRow of(GuestState guest, Situation situation) {
        Overview overview = situation.overview();
        String node = GuestPlace.of(guest).node();
        List<Copy> copies = guest.replicas().entrySet().stream()
                .filter(copy -> !copy.getKey().equals(node) && guest.isTarget(copy.getKey()))
                .map(copy -> new Copy(
                        copy.getKey(),
                        overview.age(copy.getValue()).map(situation::counted).orElse(null)))
                .toList();
        LastOutages.Outage outage =
                LastOutages.Outage.real(overview.lastOutages().get(guest.name()));
        return new GuestRow(
                guest.name(),
                situation.promised().guests().contains(guest.name())
                        ? BY_ITS_GUARD
                        : state(guest, situation).in(situation),
                node,
                guest.phase() instanceof GuestPhase.Running,
                copies,
                copyTrouble(guest, situation),
                overview.recoveryPoint(guest).map(situation::counted).orElse(null),
                overview.isMirrored(guest) ? guest.mirror().node() : null,
                outage == null
                        ? ""
                        : Times.age(Objects.requireNonNullElse(
                                outage.silent(), outage.recovered().outage())),
                situation
                        .backups()
                        .of(guest.name())
                        .map(backups -> BackupLine.of(backups, situation))
                        .orElse(null));
    }

    /** Only its own node probes a guest, and a silent node reports nothing. */
    public static boolean answers(Overview overview, GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running running
                && running.answering()
                && overview.state().node(running.runner().node()).isLive()
                && GuestLines.cutOff(overview, guest).isEmpty();
    }

    private static String copyTrouble(GuestState guest, Situation situation) {
        if (guest.replication().isPaused()) {
            return "paused";
        }
        if (GuestFindings.lacksMirror(guest)) {
            return "no mirror";
        }
        return situation.hasCopyTrouble(guest.name()) ? "late" : "";
    }

    private static State state(GuestState guest, Situation situation) {
        if (answers(situation.overview(), guest)) {
            return new State("ok", guest.openMigration().isPresent() ? "answers, migrating" : "answers", "answered");
        }
        if (situation.overview().isOnPromises(guest)) {
            return ON_PROMISES;
        }
        boolean fails = situation.findings(guest.name()).stream()
                .anyMatch(found -> found.area() == Finding.Area.GUEST && found.fails());
        String tone = fails ? "bad" : guest.isWanted() ? "warn" : "off";
        if (guest.phase() instanceof GuestPhase.Running running) {
            if (!situation.state().node(running.runner().node()).isLive()) {
                return State.of(tone, "not heard of");
            }
            String unproven = guest.awaitsProbeAfterMigration() ? "migrated, awaits its probe" : "starting";
            return State.of(tone, running.answering() ? "cut off" : fails ? "not answering" : unproven);
        }
        return State.of(
                tone,
                switch (GuestPlace.of(guest).phase()) {
                    case "waiting", "idle" -> "down";
                    case "promoting", "promoted" -> "starting";
                    case "error" -> "in error";
                    case String phase -> phase;
                });
    }
}
