package dev.holdfast.view.receipt;

import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipt.Kind;
import dev.holdfast.audit.receipt.Receipt.Step;
import dev.holdfast.audit.why.RuleWords;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerReadOff;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.Timing;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** What a receipt says, in words for whoever was not there. Used by its text and its page alike. */
public final class ReceiptWords {

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.ENGLISH);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ENGLISH);
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ENGLISH);

    private final ZoneId zone;

    /** @param zone of the reader: times are for people */
    public ReceiptWords(ZoneId zone) {
        this.zone = zone;
    }

    String day(Instant at) {
        return DAY.format(at.atZone(zone));
    }

    /** Time of day to the millisecond; a dash for null. */
    String time(Instant at) {
        return at == null ? "-" : TIME.format(at.atZone(zone));
    }

    /** Day and time to the second. */
    public String second(Instant at) {
        return MINUTE.format(at.atZone(zone));
    }

    /** Where the times of day are from, for example {@code Europe/Berlin, UTC+01:00}. */
    String zone(Instant at) {
        String offset = zone.getRules().getOffset(at).getId().replace("Z", "");
        return zone.getId().equals("UTC") || zone.getId().equals("Z") || zone.getId().equals("Etc/UTC")
                ? "UTC"
                : zone.getId() + ", UTC" + offset;
    }

    public static String kind(Receipt receipt) {
        return receipt.isLive() ? "live migration" : switch (receipt.kind()) {
            case FAILOVER -> "failover";
            case MOVE -> "orderly move";
            case RESTART -> "restart";
        };
    }

    /** {@code failover from a to b}. */
    public static String way(Receipt receipt) {
        String from = receipt.from() == null ? null : receipt.from().node();
        return kind(receipt) + (receipt.to().node().equals(from)
                ? " on " + from
                : " from " + (from == null ? "an unknown node" : from) + " to " + receipt.to().node());
    }

    /** {@code node a, incarnation 1.1, epoch 3}. */
    static String runner(Runner runner) {
        return runner == null
                ? "unknown: no longer in the journal"
                : "node " + runner.node() + ", incarnation " + runner.incarnation() + ", epoch " + runner.epoch();
    }

    static String step(Step step) {
        return switch (step) {
            case SUSPECTED -> "suspected";
            case CUT_ORDERED -> "cut order";
            case POWER_OFF -> "power off";
            case FENCED -> "fenced";
            case RULED_OUT -> "ruled out";
            case STOPPED -> "stopped";
            case HANDED_OVER -> "handed over";
            case PROMOTED -> "promoted";
            case STARTED -> "started";
            case ANSWERED -> "answers";
        };
    }

    /** What had happened when the phase ended. */
    static String meaning(Receipt receipt, Step step) {
        String from = receipt.from() == null ? "its node" : "node " + receipt.from().node();
        String to = "node " + receipt.to().node();
        return switch (step) {
            case SUSPECTED -> "the other nodes noticed that " + from + " was silent";
            case CUT_ORDERED -> {
                FenceNode order = (FenceNode) eventOf(receipt, step);
                yield "node " + order.by() + " got order " + order.order() + " to cut the power of " + from + " by "
                        + String.join(", then ", order.levels()) + (receipt.powerCut().isEmpty() ? "; it gave no proof in time" : "");
            }
            case POWER_OFF -> {
                PowerReadOff off = (PowerReadOff) eventOf(receipt, step);
                yield "node " + off.by() + " read the power as off over " + off.level() + "; the agent took " + Span.of(off.took());
            }
            case FENCED -> from + " was fenced: nothing could run there any more";
            case RULED_OUT -> "the guest could no longer be running on " + from;
            case STOPPED -> receipt.kind() == Kind.MOVE ? "it was stopped cleanly on " + from : "it had ended on " + from;
            case HANDED_OVER -> "its last changes had arrived on " + to;
            case PROMOTED -> "the copy on " + to + " became the live volume";
            case STARTED -> "its process ran on " + to;
            case ANSWERED -> "its service answered on " + to;
        };
    }

    private static Event eventOf(Receipt receipt, Step step) {
        return receipt.phases().stream().filter(phase -> phase.step() == step).findFirst().orElseThrow().line().decision().event();
    }

    /** How much of the outage the guest took for itself, which must be known. */
    static String ownStart(Receipt receipt) {
        Duration own = receipt.ownStart();
        return Span.of(own) + " from its process to its first answer" + (receipt.isLive() || receipt.silent() == null || receipt.silent().compareTo(own) < 0
                ? ""
                : ", after " + Span.of(receipt.silent().minus(own)) + " of the outage");
    }

    /** How long nobody was served, large. */
    public static String outage(Receipt receipt) {
        return receipt.isLive() ? "none" : receipt.silent() == null ? "not known" : Span.of(receipt.silent());
    }

    /** How that was found, as the end of a sentence. */
    static String outageMeans(Receipt receipt) {
        if (receipt.isLive()) {
            return "the machine kept running, but for a short pause that is not measured here. The times are those "
                    + "until its first probe on node " + receipt.to().node();
        }
        if (receipt.silent() == null) {
            return receipt.begunAt() == null
                    ? "its start is no longer in the journal"
                    : "the clocks of the nodes contradict each other";
        }
        String from = receipt.from() == null ? "its node" : "node " + receipt.from().node();
        return switch (receipt.kind()) {
            case FAILOVER -> "from the last heartbeat of " + from + " to the first answer"
                    + (receipt.settings().disarmed() ? "; it was disarmed, and may have served clients meanwhile" : "")
                    + (receipt.proof().onPromises() != null
                            ? "; it ran on promises, and may have served clients for " + Span.of(receipt.proof().onPromises()) + " of it"
                            : receipt.livedOn() == null ? ""
                            : "; " + from + " was cut off and may have served clients for " + Span.of(receipt.livedOn())
                                    + " of it");
            case MOVE, RESTART -> receipt.sinceAnswer()
                    ? "from the last answer to the first one after"
                    : "from when it was noticed to the first answer after";
        };
    }

    /** The data-loss window, large. */
    public static String loss(Receipt receipt) {
        return receipt.loss().isNothing()
                ? "none"
                : receipt.loss().window() == null ? "unknown" : Span.of(receipt.loss().window());
    }

    /** The loss in a few words, for a list. */
    public static String lossInShort(Receipt receipt) {
        Duration window = receipt.loss().window();
        if (window == null) {
            return "loss not known";
        }
        if (window.isZero()) {
            return "nothing lost";
        }
        Duration unheard = receipt.unheardLoss();
        return "lost at most " + Span.of(window)
                + (unheard.isZero() ? "" : ", or " + Span.of(window.plus(unheard)) + " if its node was cut off");
    }

    /** What the two columns of times are. */
    static String clocks() {
        return "After is log time: the elapsed time that the nodes' heartbeats prove. All decisions use it. Times of "
                + "day come from the clock of the host that wrote the record. No decision uses them.";
    }

    /** What the data-loss window means. */
    static String lossMeans(Receipt receipt) {
        Receipt.Loss loss = receipt.loss();
        if (loss.isNothing() && receipt.mirror().isPresent()) {
            Mirror proof = receipt.mirror().get();
            return "Nothing was lost: decision " + proof.decision() + " says \"" + proof + "\" (generation " + proof.generation()
                    + "), and no write was acknowledged without it since.";
        }
        if (loss.isNothing()) {
            return loss.snapshot() == null
                    ? "Nothing was lost: the guest continued with its newest data."
                    : "Nothing was lost: the promoted replica was made after the guest stopped.";
        }
        String promise = " The guest is copied every " + Span.of(loss.interval())
                + (loss.limit() == null
                        ? "; no data loss limit is set."
                        : "; a loss of more than " + Span.of(loss.limit()) + " needs an operator's approval.");
        if (loss.window() == null) {
            return "The loss is not known: the old node was disarmed, or a restart after the snapshot reset its clock." + promise;
        }
        String window = Span.of(loss.window());
        if (receipt.unheardLoss().isZero()) {
            return "At most what was written in the last " + window + " before the outage is lost." + promise;
        }
        return "The writes of the " + window + " before its node was last heard are lost. If that node ran on, for example behind "
                + "a cut cable, up to " + Span.of(receipt.unheardLoss()) + " more are lost." + promise;
    }

    /** What became of the data that had not left the node. */
    String kept(Receipt receipt) {
        Receipt.Kept kept = receipt.kept();
        if (kept == null) {
            return receipt.kind() == Kind.FAILOVER && !receipt.loss().isNothing() && receipt.from() != null
                    ? "Node " + receipt.from().node() + " had not returned when this was written. It may still hold unreplicated data."
                    : null;
        }
        return "Node " + kept.node() + " came back and " + (kept.aside().isEmpty()
                ? "had no unreplicated data."
                : (receipt.mirror().isPresent() && receipt.loss().isNothing() ? "kept its old volume as '" : "kept its unreplicated data as '")
                        + kept.aside() + "', " + Size.of(kept.bytes()) + " ("
                        + second(kept.line().at()) + ").");
    }

    /** Why a fence came later than the silence alone would have it. */
    public static String promises(String node, Duration onPromises) {
        return "the guard of " + node + " was heard for " + Span.of(onPromises)
                + " after its last heartbeat. Its guests ran on, and no fence was possible until the promises to it were over";
    }

    /** The rule in words. */
    static String rule(Receipt receipt) {
        return receipt.powerCut()
                .map(off -> "node " + off.by() + " cut the power of its node and read it back as off")
                .orElseGet(() -> rule(receipt.proof().rule()));
    }

    static String rule(Rule rule) {
        return switch (rule) {
            case R1_INCARNATION -> "a new incarnation of its node ends the old one";
            case R6_SILENCE -> "two other nodes confirmed that its node sent no heartbeat for longer than the limit";
            case R7_IGNORED -> "a fenced or replaced incarnation is ignored for ever";
            case SIGNATURE -> "a record counts as a node's only if the node's key signed it";
            case R8_POSSIBLE_RUNNERS -> "a guest starts only when no other copy can be running";
            case R10_FREEZE -> "the heartbeat log could not be trusted";
            case R11_PROMOTION -> "a promotion is valid for one guest, one epoch and one incarnation of a node";
            case POWER_OFF -> "its node was confirmed to be powered off";
            case SUSPECT -> "its node was silent while the other nodes sent heartbeats";
            case OWN_REPORT -> "its node reported it";
            case MAJORITY -> "more than half of the nodes must be live for decisions";
            case COLD_START -> "the whole cluster had been down";
            case PLACEMENT -> "the cluster chose a node for it";
            case POOL -> "the disk or pool of its node could no longer hold it";
            case RESTART_POLICY -> "the guest's restart policy";
            case RETENTION -> "a divergent branch is kept for a limited time";
            case OPERATOR -> "an operator asked for it";
            case PROBE -> "its service did not answer";
            case TROUBLE, ALERT, BACKUP, POWER_FENCING, ROLES, WATCHDOG, LOG_GAP, PROMISES -> RuleWords.of(rule);
        };
    }

    /** The settings that T comes from. */
    static String timing(Receipt receipt) {
        Timing timing = receipt.settings().timing();
        return "settings v" + receipt.settings().version() + ", profile " + timing.profile() + ": lease "
                + Span.of(timing.lease()) + ", watchdog " + Span.of(timing.wd()) + ", margin " + Span.of(timing.margin());
    }

    /** Log time to the millisecond; what was decided before the outage began has none. */
    static String after(Duration after) {
        return after == null ? "before" : "%d.%03d s".formatted(after.toSeconds(), after.toMillisPart());
    }

    /** Whose doing it was; null if it was nobody's. */
    String asked(Receipt receipt) {
        if (receipt.asked() == null) {
            return null;
        }
        return (receipt.isDrill() ? "A drill, asked for by " : "Asked for by ") + receipt.asked().who() + " at "
                + second(receipt.asked().at()) + (receipt.asked().why().isBlank() ? "" : ": " + receipt.asked().why());
    }
}
