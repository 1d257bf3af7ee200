package dev.holdfast.audit.receipt;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.receipt.Receipt.Asked;
import dev.holdfast.audit.receipt.Receipt.Kept;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the receipts of all outages in a past. For one run. */
public final class Receipts {

    /** A drill that was announced longer ago is not what took the node's power: nobody waits so long. */
    static final Duration DRILL_WITHIN = Duration.ofMinutes(10);

    /** A replica that is promoted is one of the newest; when older ones were taken need not be known. */
    private static final int SNAPSHOTS_KEPT = 10_000;

    private final Map<String, OpenOutage> open = new HashMap<>();
    private final Map<String, Reading> lastBeats = new HashMap<>();
    private final Map<String, Reading.Tick> clocks = new HashMap<>();
    private final Map<String, Line> moves = new HashMap<>();
    private final Map<String, Asked> movedBy = new HashMap<>();
    private final Map<String, Asked> guestDrills = new HashMap<>();
    private final Map<String, Asked> nodeDrills = new HashMap<>();
    private final Map<String, Instant> taken = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Instant> eldest) {
            return size() > SNAPSHOTS_KEPT;
        }
    };
    private final List<Receipt> receipts = new ArrayList<>();
    /** By the position of their receipts. */
    private final Map<Integer, AsideWatch> asides = new HashMap<>();

    /**
     * All of them, oldest first. An outage that is not over has none.
     *
     * @throws Past.BrokenJournal if the journal cannot be folded to its end
     */
    public static List<Receipt> of(Past past) {
        Receipts found = new Receipts();
        past.forEachRemaining(found::take);
        return found.all();
    }

    /** Those of the turns taken so far, oldest first. */
    public List<Receipt> all() {
        return List.copyOf(receipts);
    }

    /**
     * The one asked for.
     *
     * @param subject number of a decision taken for it, or a guest for its newest
     */
    public static Optional<Receipt> find(List<Receipt> all, String subject) {
        return find(all, subject, Aliases.NONE);
    }

    /** The same, also among those that the guest got under an earlier name. */
    public static Optional<Receipt> find(List<Receipt> all, String subject, Aliases aliases) {
        return all.reversed().stream()
                .filter(receipt -> aliases.isSame(receipt.guest(), receipt.recovered().decision().sequence(), subject)
                        || subject.matches("\\d{1,18}") && receipt.holds(Long.parseLong(subject)))
                .findFirst();
    }

    /** Goes on with the next turn of a past. */
    public void take(Past.Turn turn) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < turn.decisions().size(); i++) {
            lines.add(new Line(
                    turn.decisions().get(i).entry(), turn.hashes().get(i), turn.recordedAt(), null,
                    turn.decisions().get(i).decision()));
        }
        lines.forEach(line -> remember(turn, line));
        turn.after().guests().values().forEach(guest -> begin(turn, guest));
        answeredUntil(turn);
        lines.forEach(line -> take(turn, line));
        open.keySet().removeIf(guest -> turn.after().guests().get(guest) == null
                || turn.after().guests().get(guest).outage() == null);
        switch (turn.input().body()) {
            case Heartbeat beat -> {
                String life = beat.node() + "/" + beat.incarnation();
                clocks.merge(beat.node(), new Reading.Tick(life, beat.sentAt(), turn.input().at().offset()), Reading.Tick::then);
                lastBeats.put(life, now(turn));
            }
            case Lapsed lapsed -> livedOn(lapsed);
            case ReplicaReport.SnapshotTaken report -> taken.put(report.snapshot().id(), turn.recordedAt());
            default -> { }
        }
    }

    /** Goes on with a decision whose turn is not folded. */
    void skip(Event event) {
        if (event instanceof GuestEvent.MoveBegun || event instanceof GuestEvent.MoveEnded) {
            moves.remove(event.entity());
        }
    }

    /** The clock of a runner's node at the last heartbeat of its incarnation; null if none was seen, and for null. */
    Duration lastBeat(Runner runner) {
        Reading last = runner == null ? null : lastBeats.get(life(runner));
        return last == null ? null : last.nodes().get(runner.node()).clock();
    }

    private Reading now(Past.Turn turn) {
        return new Reading(turn.recordedAt(), clocks);
    }

    /** What ends an outage's doubt about when it began: the word of the node on which it ran. */
    private void answeredUntil(Past.Turn turn) {
        if (turn.input().body() instanceof GuestReport report && open.containsKey(report.guest())) {
            OpenOutage outage = open.get(report.guest());
            boolean isOfIts = outage.from() != null && outage.from().epoch() == report.epoch();
            switch (report) {
                case GuestReport.GuestHealth health when isOfIts && !health.answering() ->
                    outage.silent(now(turn), health.silentFor());
                case GuestReport.GuestStopped stopped when isOfIts ->
                    outage.silent(now(turn), stopped.silentFor());
                default -> { }
            }
        }
    }

    /** A node that was cut off says, once it is back, until when its guests ran on. */
    private void livedOn(Lapsed lapsed) {
        String life = lapsed.node() + "/" + lapsed.incarnation();
        Reading last = lastBeats.get(life);
        Reading.Tick tick = last == null ? null : last.nodes().get(lapsed.node());
        if (tick != null && lapsed.at().compareTo(tick.clock()) > 0) {
            receipts.replaceAll(receipt -> receipt.kind() == Receipt.Kind.FAILOVER
                            && receipt.from() != null
                            && life(receipt.from()).equals(life)
                    ? with(receipt, receipt.kept(), lapsed.at().minus(tick.clock()), receipt.loss())
                    : receipt);
        }
    }

    private void begin(Past.Turn turn, GuestState guest) {
        if (guest.outage() == null || open.containsKey(guest.name())) {
            return;
        }
        GuestState before = StorageNames.storedAs(turn.before(), guest.spec().storageName());
        Runner from = before == null ? null : runner(before);
        open.put(guest.name(), new OpenOutage(
                guest.name(), from, leaseAndWd(turn.before(), from), from == null ? null : lastBeats.get(life(from)), now(turn),
                moves.get(guest.name()), movedBy.get(guest.name()),
                from == null ? null : announced(nodeDrills.get(life(from)), turn.recordedAt()),
                before == null || before.outage() == null));
    }

    /**
     * A node that is cut off does not learn of shorter settings, so its own heartbeats count. The long lease of a disarmed node does
     * not: a loss there is known only if the node has reported its guests' end (D5).
     */
    private static Duration leaseAndWd(ClusterState state, Runner from) {
        Duration inForce = state.settings().timing().leaseAndWd();
        if (from == null || state.node(from.node()).isDisarmed()) {
            return inForce;
        }
        return Collections.max(List.of(inForce, state.node(from.node()).silence()));
    }

    /** Null for null, and for what was announced long ago. */
    private static Asked announced(Asked drill, Instant now) {
        return drill == null || Duration.between(drill.at(), now).compareTo(DRILL_WITHIN) > 0 ? null : drill;
    }

    /** What ran it, or ran it last. */
    private static Runner runner(GuestState guest) {
        return switch (guest.phase()) {
            case GuestPhase.Running running -> running.runner();
            case GuestPhase.Starting starting -> starting.runner();
            case GuestPhase.Stopping stopping -> stopping.runner();
            case GuestPhase.Idle _, GuestPhase.Promoting _, GuestPhase.Promoted _, GuestPhase.Handing _,
                    GuestPhase.Errored _ -> {
                LastWriter writer = guest.lastWriter();
                yield !guest.runners().isEmpty()
                        ? guest.runners().getFirst()
                        : writer == null ? null : new Runner(writer.node(), writer.incarnation(), writer.epoch());
            }
        };
    }

    private static String life(Runner runner) {
        return runner.node() + "/" + runner.incarnation();
    }

    private void take(Past.Turn turn, Line line) {
        Event event = line.decision().event();
        setAside(line);
        for (String guest : List.copyOf(open.keySet())) {
            OpenOutage outage = open.get(guest);
            if (concerns(event, guest, outage::isFrom)) {
                outage.take(withLogTime(turn, guest, line), turn.before());
                if (event instanceof GuestEvent.GuestRecovered recovered) {
                    over(turn, outage, recovered);
                }
            }
        }
    }

    private static Line withLogTime(Past.Turn turn, String guest, Line line) {
        if (line.decision().event() instanceof GuestEvent.GuestRecovered recovered) {
            return new Line(line.entry(), line.hash(), line.at(), recovered.outage(), line.decision());
        }
        GuestState state = turn.after().guests().get(guest);
        if (state == null || state.outage() == null) {
            state = turn.before().guests().get(guest);
        }
        Duration after = state == null || state.outage() == null
                ? null
                : state.outage().since().elapsed(turn.after());
        return new Line(line.entry(), line.hash(), line.at(), after, line.decision());
    }

    private void over(Past.Turn turn, OpenOutage outage, GuestEvent.GuestRecovered recovered) {
        GuestState guest = turn.after().guests().get(recovered.guest());
        Snapshot snapshot = outage.snapshot();
        receipts.add(outage.over(
                turn.after(), runner(guest), snapshot == null ? null : taken.get(snapshot.id()), now(turn)));
        asides.put(receipts.size() - 1, new AsideWatch(receipts.getLast()));
    }

    /** Copies go on during an outage, of which the other guests' are none of its business either. */
    static boolean concerns(Event event, String guest, Predicate<String> ranOn) {
        return switch (event) {
            case GuestEvent.ReplicateNow _, GuestEvent.HoldReplication _, GuestEvent.DropAside _, GuestEvent.PerformAction _,
                    GuestEvent.AsideDropped _, GuestEvent.SetAside _, GuestEvent.VolumeSetAside _,
                    GuestEvent.ReplicationPaused _, GuestEvent.ReplicationResumed _, NodeEvent.BeatRefused _,
                    NodeEvent.ImpersonationRejected _, ClusterEvent.RecordRefused _, ClusterEvent.SettingsRefused _,
                    ClusterEvent.RulesRaised _, ClusterEvent.TakenOver _ -> false;
            case BackupEvent _, GuestEvent.DeleteVolume _, StorageEvent.DeletionAnswered _ -> false;
            case GuestEvent about -> about.guest().equals(guest);
            case NodeEvent about -> ranOn.test(about.node());
            case ClusterEvent.CommandAnswered answer -> answer.target().equals(guest);
            case AttentionEvent _ -> false;
            case PlanEvent _, ClusterEvent.IsoOrdered _, ClusterEvent.SettingsApplied _, ClusterEvent.ClusterFrozen _, ClusterEvent.ClusterThawed _,
                    ClusterEvent.DecisionsSuspended _, ClusterEvent.DecisionsResumed _,
                    ClusterEvent.ColdStartNoticed _, ClusterEvent.ColdStartEnded _ -> true;
        };
    }

    private void setAside(Line line) {
        asides.forEach((position, watch) -> {
            if (watch.claims(line.decision().event())) {
                Receipt receipt = receipts.get(position);
                receipts.set(position, with(receipt, kept(line), receipt.livedOn(), receipt.loss()));
            }
        });
        asides.values().removeIf(AsideWatch::isOver);
    }

    /** @param line of a {@code VolumeSetAside} */
    static Kept kept(Line line) {
        GuestEvent.VolumeSetAside aside = (GuestEvent.VolumeSetAside) line.decision().event();
        return new Kept(aside.node(), aside.aside(), aside.divergentBytes(), line);
    }

    static Receipt with(Receipt receipt, Kept kept, Duration livedOn, Receipt.Loss loss) {
        return new Receipt(
                receipt.guest(), receipt.kind(), receipt.from(), receipt.to(), receipt.begunAt(), receipt.recovered(),
                receipt.outage(), receipt.silent(), livedOn, receipt.phases(), loss, receipt.proof(),
                receipt.settings(), receipt.asked(), receipt.decisions(), receipt.whole(), kept,
                receipt.sinceAnswer());
    }

    /** Moves, whose word they were, and which drills were announced. */
    private void remember(Past.Turn turn, Line line) {
        switch (line.decision().event()) {
            case GuestEvent.MoveBegun moved -> {
                moves.put(moved.guest(), line);
                movedBy.remove(moved.guest());
            }
            case GuestEvent.MoveEnded moved -> moves.remove(moved.guest());
            case ClusterEvent.CommandAnswered answer when answer.accepted() -> {
                if (turn.input().body() instanceof OperatorCommand command && command.id().equals(answer.commandId())) {
                    remember(turn, command, line);
                }
            }
            default -> { }
        }
    }

    private void remember(Past.Turn turn, OperatorCommand command, Line answer) {
        Instant at = turn.recordedAt();
        Asked drill = new Asked(command.who(), command.why(), at, true, answer);
        switch (command.request()) {
            case OperatorCommand.DrillNode asks ->
                nodeDrills.put(asks.node() + "/" + turn.after().node(asks.node()).incarnation(), drill);
            case OperatorCommand.DrillGuest asks -> guestDrills.put(asks.guest(), drill);
            case OperatorCommand.Switchover asks -> {
                Asked rehearsed = announced(guestDrills.get(asks.guest()), at);
                boolean isDrill = rehearsed != null && rehearsed.who().equals(command.who());
                movedBy.put(asks.guest(), new Asked(command.who(), command.why(), at, isDrill, answer));
            }
            default -> { }
        }
    }
}
