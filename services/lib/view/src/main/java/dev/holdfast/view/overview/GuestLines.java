package dev.holdfast.view.overview;

import dev.holdfast.core.decide.placement.GuestLinks;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.health.SupervisionFindings;
import dev.holdfast.core.readiness.Protection;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.LastOutages.Outage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Guests as the log shows them. */
public final class GuestLines {

    private GuestLines() {}

    public static Listing<GuestState> listing(Overview overview) {
        return new Listing<GuestState>(guest -> fields(overview, guest))
                .column("GUEST", GuestState::name)
                .column("PHASE", guest -> phase(overview, guest))
                .column("NODE", guest -> GuestPlace.of(guest).node())
                .column("EPOCH", guest -> Objects.toString(GuestPlace.of(guest).epoch(), null))
                .column("ANSWERS", guest -> answers(overview, guest))
                .column("ADDRESS", GuestLines::address)
                .column("RPO", guest -> overview.recoveryPoint(guest).map(Span::of).orElse(null))
                .column("REPLICAS", guest -> replicas(overview, guest))
                .column("LAST OUTAGE", guest -> outage(overview.lastOutages().get(guest.name())))
                .column("NOTE", guest -> note(overview, guest));
    }

    /** What a person needs to know. */
    public static Listing<GuestState> briefListing(Overview overview) {
        Map<String, Protection> protection = overview.protection();
        return new Listing<GuestState>(guest -> fields(overview, guest))
                .column("GUEST", GuestState::name)
                .column("PHASE", guest -> phase(overview, guest))
                .column("NODE", guest -> GuestPlace.of(guest).node())
                .column("ANSWERS", guest -> answers(overview, guest))
                .column("ADDRESS", GuestLines::address)
                .column("IF ITS NODE FAILS", guest -> costOfFailure(overview, guest, protection.get(guest.name())))
                .column("NOTE", guest -> note(overview, guest));
    }

    private static String phase(Overview overview, GuestState guest) {
        return isOutdated(overview, guest) && !overview.isOnPromises(guest) ? "ran" : GuestPlace.of(guest).phase();
    }

    /** @param protection null for a guest that does not run, and for data that is old */
    private static String costOfFailure(Overview overview, GuestState guest, Protection protection) {
        if (protection == null) {
            return null;
        }
        if (!protection.isReady()) {
            return "NO FAILOVER";
        }
        return overview.recoveryPoint(guest)
                .map(lag -> lag.isZero() && overview.isMirrored(guest) ? "loses nothing" : "loses the last " + Span.of(lag))
                .orElse("loses all since its start");
    }

    /** Whether it ran when the log was written last, which is too long ago to say so. */
    private static boolean isOutdated(Overview overview, GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running && !overview.isCurrent();
    }

    public static String address(GuestState guest) {
        String own = guest.spec().address();
        if (own == null && !agentAddresses(guest).isEmpty()) {
            return String.join(", ", agentAddresses(guest));
        }
        return (own == null ? "its node" : own) + ":" + guest.spec().port();
    }

    private static List<String> agentAddresses(GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running ? guest.plan().addresses() : List.of();
    }

    private static String answers(Overview overview, GuestState guest) {
        Boolean answering = GuestPlace.of(guest).answering();
        if (answering == null) {
            return null;
        }
        String yes = SupervisionFindings.refusesProbe(guest) ? "refuses" : "yes";
        return !answering || cutOff(overview, guest).isPresent() ? "NO" : isHeardOf(overview, guest) ? yes : "did so";
    }

    /** Why no client reaches a guest that runs, whatever its probe says. */
    public static Optional<String> cutOff(Overview overview, GuestState guest) {
        return runsOn(overview, guest).map(node -> GuestLinks.refusal(guest.spec(), node)).map(Reason::text);
    }

    private static Optional<NodeState> runsOn(Overview overview, GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running running
                ? Optional.of(overview.state().node(running.runner().node()))
                : Optional.empty();
    }

    private static String network(Overview overview, GuestState guest) {
        return cutOff(overview, guest)
                .or(() -> runsOn(overview, guest).flatMap(node -> GuestLinks.doubt(guest.spec(), node)))
                .or(() -> Optional.ofNullable(overview.lastOutages().get(guest.name())).map(Outage::cause)
                        .map(cause -> "moved because " + cause.replace(" has ", " had ")))
                .orElse(null);
    }

    /** Only its own node probes a guest, and a silent node reports nothing. */
    private static boolean isHeardOf(Overview overview, GuestState guest) {
        String node = GuestPlace.of(guest).node();
        return overview.isCurrent() && (node == null || overview.state().node(node).isLive());
    }

    /** The one that the guest was started from would only grow old. */
    private static String replicas(Overview overview, GuestState guest) {
        String runner = guest.phase() instanceof GuestPhase.Running running ? running.runner().node() : null;
        return guest.replicas().entrySet().stream()
                .filter(replica -> !replica.getKey().equals(runner))
                .map(replica -> replica.getKey() + " "
                        + (overview.isMirrored(guest) && guest.isMirroredOn(replica.getKey()) ? "in sync" : age(overview, replica.getValue()))
                        + (guest.isTarget(replica.getKey()) ? "" : " (not a target)"))
                .collect(Collectors.joining(", "));
    }

    private static String age(Overview overview, Snapshot snapshot) {
        return overview.age(snapshot).map(Span::of).orElse("epoch " + snapshot.epoch() + " no. " + snapshot.sequence());
    }

    /** How long the last real one lasted and what it cost; null if there is none. */
    public static String outage(Outage newest) {
        Outage last = Outage.real(newest);
        if (last == null) {
            return null;
        }
        Duration lost = last.recovered().dataLoss();
        return (last.silent() == null
                        ? "not known (" + Span.of(last.recovered().outage()) + " of log time)"
                        : Span.of(last.silent()))
                + ", lost " + (lost == null ? "unknown" : lost.isZero() ? "nothing" : Span.of(lost));
    }

    /** What else there is to say of it; null for nothing. */
    public static String note(Overview overview, GuestState guest) {
        String failure = failure(overview, guest);
        if (guest.phase() instanceof GuestPhase.Errored errored) {
            return GuestFindings.because(errored.reason(), overview.lastFailures().get(guest.name()))
                    + SupervisionFindings.retry(overview.state(), guest);
        }
        if (overview.isOnPromises(guest)) {
            return "runs on promises";
        }
        if (guest.waiting() != null) {
            return GuestFindings.waiting(guest.waiting().reason(), overview.lastFailures().get(guest.name()))
                    + refused(guest.waiting().refused());
        }
        if (guest.openMigration().isPresent()) {
            return guest.migration().toString();
        }
        if (guest.supervised().disconnected() != null) {
            return guest.supervised().disconnected();
        }
        if (guest.supervised().maintenance() != null) {
            return SupervisionFindings.maintenance(overview.state(), guest);
        }
        if (guest.supervised().alive() != null) {
            return SupervisionFindings.alive(guest.supervised().alive());
        }
        if (guest.replication().isPaused()) {
            return CopyLines.paused(guest.replication().hold()) + ", RPO grows";
        }
        boolean ignored = guest.requested() == RequestedState.IGNORED;
        if (guest.removing()) {
            return ignored ? "left running; removed when it ends" : "being removed";
        }
        return ignored ? "ignored" : starting(overview, guest, failure);
    }

    private static String failure(Overview overview, GuestState guest) {
        HealthFacts.Failure failure = overview.lastFailures().get(guest.name());
        return failure == null ? null : "on " + failure.node() + ": " + failure.why();
    }

    /** A database that replays its log looks like one that hangs: here stands how long it is given. */
    private static String starting(Overview overview, GuestState guest, String failure) {
        if (!guest.isWanted()) {
            return null;
        }
        String before = failure == null ? null : "failed before " + failure;
        if (guest.phase() instanceof GuestPhase.Running running && !running.answering()) {
            Duration within = guest.spec().probe().timing()
                    .after(guest.attempts().inAll(guest.spec().restart())).startWithin();
            return "started " + Span.of(overview.elapsed(running.since())) + " ago, has " + DurationText.of(within)
                    + " to answer (probe.startWithin)" + (before == null ? "" : "; " + before);
        }
        if (GuestFindings.lacksMirror(guest)) {
            return GuestFindings.mirror(guest);
        }
        if (guest.migration() != null && guest.migration().failure() != null && guest.runners().contains(guest.migration().source())) {
            return guest.migration().toString();
        }
        return before != null ? before : network(overview, guest);
    }

    private static String refused(List<String> refused) {
        return refused.isEmpty() ? "" : " (" + String.join("; ", refused) + ")";
    }

    public static Fields fields(Overview overview, GuestState guest) {
        GuestPlace place = GuestPlace.of(guest);
        return Fields.of("guest", guest.name())
                .and("phase", isOutdated(overview, guest) ? "unknown" : place.phase())
                .and("requested", guest.requested())
                .and("removing", guest.removing())
                .and("node", place.node())
                .and("epoch", place.epoch())
                .and("answering", !isHeardOf(overview, guest) ? null : cutOff(overview, guest).map(_ -> false).orElse(place.answering()))
                .and("onPromises", overview.isOnPromises(guest))
                .and("cutOff", cutOff(overview, guest).orElse(null))
                .and("address", guest.spec().address())
                .and("agentAddresses", agentAddresses(guest))
                .and("interface", guest.spec().network() == null ? null : guest.spec().network().interfaceName())
                .and("port", guest.spec().port())
                .and("possibleRunners", guest.runners().stream().map(Object::toString).toList())
                .and("lastWriter", guest.lastWriter() == null ? null : guest.lastWriter().node())
                .and("replicas", guest.replicas().entrySet().stream()
                        .map(replica -> replica(overview, replica))
                        .toList())
                .and("scrubs", ScrubLines.fields(overview, guest))
                .and("rpoMs", overview.recoveryPoint(guest).orElse(null))
                .and("mirroredOn", overview.isMirrored(guest) ? guest.mirror().node() : null)
                .and("migration", guest.openMigration().map(open -> open.stage()).orElse(null))
                .and("replicationPaused", guest.replication().isPaused())
                .and("waiting", guest.waiting() == null ? null : guest.waiting().reason())
                .and("refused", guest.waiting() == null ? List.of() : guest.waiting().refused())
                .and("error", guest.phase() instanceof GuestPhase.Errored errored ? errored.reason() : null)
                .and("lastOutage", outageFields(overview.lastOutages().get(guest.name())))
                .and("lastFailure", failure(overview, guest))
                .and("lifeSign", guest.supervised().alive() == null ? null : guest.supervised().alive().sign())
                .and("keepsRestarting", SupervisionFindings.keepsRestarting(overview.state(), guest))
                .and("retryInMs", left(overview, guest.supervised().retryAt()))
                .and("maintenanceLeftMs",
                        guest.supervised().maintenance() == null ? null : left(overview, guest.supervised().maintenance().until()));
    }

    private static Duration left(Overview overview, Duration until) {
        return until == null ? null : until.minus(overview.state().clock().now());
    }

    private static Fields replica(Overview overview, Map.Entry<String, Snapshot> replica) {
        return Fields.of("node", replica.getKey())
                .and("epoch", replica.getValue().epoch())
                .and("sequence", replica.getValue().sequence())
                .and("ageMs", overview.age(replica.getValue()).orElse(null));
    }

    private static Fields outageFields(Outage last) {
        if (last == null) {
            return null;
        }
        GuestRecovered recovered = last.recovered();
        return Fields.of("outageMs", recovered.outage())
                .and("silentMs", last.silent())
                .and("suspectedMs", recovered.suspected())
                .and("fencedMs", recovered.fenced())
                .and("promotedMs", recovered.promoted())
                .and("startedMs", recovered.started())
                .and("dataLossMs", recovered.dataLoss())
                .and("fence", recovered.fence())
                .and("cause", last.cause())
                .and("live", recovered.live())
                .and("node", recovered.node());
    }
}
