package dev.holdfast.simulator.invariant;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Judges one cold start without one machine, during which nothing else goes wrong. */
public final class ColdStartInTime extends Invariant {

    private static final Duration WITHIN = Duration.ofSeconds(60);

    private final String absent;
    private final Duration wait;
    /** The wait as the fastest tolerated clock counts it. */
    private final Duration shortestWait;
    /** Guests that have to run again, each with the node that it ran on. */
    private final Map<String, String> awaited = new TreeMap<>();
    /** Those whose strict rules were not met on their node. They may leave it, which loses nothing. */
    private final Set<String> misplaced = new TreeSet<>();
    /** Those that may restart from their mirror. */
    private final Set<String> mirrored = new TreeSet<>();
    /** When a guest with an order or a strict rule last had to wait. */
    private final Map<String, Duration> excused = new TreeMap<>();

    /** @param before the state when the power went */
    public ColdStartInTime(ClusterState before, String absent) {
        this.absent = absent;
        this.wait = before.settings().coldStartWait();
        this.shortestWait = Duration.ofNanos((long) (wait.toNanos() / (1 + before.settings().timing().rho())));
        for (GuestState guest : before.guests().values()) {
            if (guest.phase() instanceof GuestPhase.Running running && canReturn(before, guest, running.runner().node())) {
                awaited.put(guest.name(), running.runner().node());
                guest.completeMirror().ifPresent(_ -> mirrored.add(guest.name()));
                if (isMisplaced(new PlacementModel(before), guest, running.runner().node())) {
                    misplaced.add(guest.name());
                }
            }
        }
    }

    private static boolean isMisplaced(PlacementModel model, GuestState guest, String node) {
        return model.hasStrictRule(guest) && (model.isReserved(guest, node) || model.group(guest).stream()
                .filter(member -> member.isWanted() || !member.runners().isEmpty())
                .anyMatch(member -> !model.takes(member, node) || member.move() != null || !member.hasNewestVolumeOn(node)));
    }

    @Override
    public String sentence() {
        return "after a cold start a guest whose last writer is back runs there within 60 s; "
                + "any other is promoted only after coldStartWait, and runs within 60 s of that";
    }

    /** Not those that may rightly wait for a person, or are to move anyway. */
    private boolean canReturn(ClusterState state, GuestState guest, String writer) {
        boolean hasReplica = guest.replicas().keySet().stream()
                .anyMatch(node -> !node.equals(writer) && state.isNode(node) && state.node(node).takesGuests());
        return state.plans().underWay() == null && guest.openMigration().isEmpty() && guest.isWanted()
                && guest.move() == null && !guest.lossAccepted() && state.node(writer).takesGuests()
                && (!writer.equals(absent) || hasReplica && guest.spec().lossLimit() == null);
    }

    /** @param elapsed since the log takes records again */
    public void look(ClusterState state, Collection<Run> running, Duration elapsed) {
        PlacementModel model = new PlacementModel(state);
        new TreeMap<>(awaited).forEach((name, writer) -> {
            GuestState guest = state.guests().get(name);
            boolean isBack = !writer.equals(absent);
            if (guest.volumes().mirrorTried()) {
                mirrored.add(name);
            }
            boolean promoted = guest.phase() instanceof GuestPhase.Promoting || guest.phase() instanceof GuestPhase.Promoted
                    || guest.runners().stream().anyMatch(runner -> !runner.node().equals(writer));
            // It follows a partner with its last increment, or restarts from its mirror once the wait is over. A node that does not vote
            // may be back before any voter has shown the cold start.
            if (guest.move() != null && model.hasStrictRule(guest)) {
                misplaced.add(name);
            }
            boolean losesNothing = misplaced.contains(name)
                    || mirrored.contains(name) && (elapsed.compareTo(shortestWait) >= 0 || !state.isVoter(writer));
            if (promoted && !(isBack && losesNothing) && (isBack || elapsed.compareTo(shortestWait) < 0)) {
                fail(name + " of " + writer + " is promoted " + elapsed.toMillis() + " ms into a cold start without " + absent);
            }
            Duration within = guest.spec().after().isEmpty() ? WITHIN : WITHIN.plus(guest.spec().afterLimit());
            Duration due = isBack ? within : wait.plus(within);
            if (model.isBound(guest) && guest.runners().isEmpty() && WaitsAreJustified.freeNode(state, guest).isEmpty()) {
                excused.put(name, elapsed);
                if (elapsed.compareTo(due) > 0) {
                    awaited.remove(name);
                }
            }
            if (elapsed.compareTo(due) > 0 && elapsed.minus(excused.getOrDefault(name, Duration.ZERO)).compareTo(within) > 0) {
                fail(name + " of " + writer + " does not run " + elapsed.toSeconds() + " s into a cold start without " + absent
                        + ": it is " + guest.phase() + ", waits for " + guest.waiting());
            }
        });
        running.forEach(run -> awaited.remove(run.guest()));
    }

    /** Whether all of them run again, or rightly wait for longer. */
    public boolean isOver() {
        return awaited.isEmpty();
    }
}
