package dev.holdfast.core.model.promise;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.state.Base;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The product's decision maker. It reads each heartbeat at once: what is fenced later is dead then too.
 *
 * <p>A world keeps only what the decision maker knows of x and of each witness. For each new question a short log is read that leads
 * to this knowledge, and then the heartbeat.
 */
final class Reader {
    static final String X = "x";
    static final Incarnation X_AT_FIRST = new Incarnation(1, 1);
    static final List<String> WITNESSES = List.of("a", "b", "c", "d");
    static final long FIRST_VERSION = 5;

    /** When a witness read the newest heartbeat of x, by its clock. */
    private static final Duration BASE = Duration.ofSeconds(1);

    private static final Duration WD = Duration.ofMillis(1);

    private record Knowledge(World.Known known, List<Witness.Word> words) {}

    /** @param place of the witness, counted on for one that is refused; -1 for x */
    private record Question(Knowledge knowledge, int place, Record beat) {}

    private final Setting setting;
    private final Rules rules;
    private final Map<Knowledge, ClusterState> states = new HashMap<>();
    private final Map<Question, Knowledge> answers = new HashMap<>();

    Reader(Setting setting, Rules rules) {
        this.setting = setting;
        this.rules = rules;
    }

    static ClusterState decide(ClusterState state, Heartbeat beat) {
        Position at = new Position("node.heartbeats", Math.max(0, state.nextOffset()));
        return DecisionMaker.decide(state, new Input(at, true, "", beat)).state();
    }

    /** The settings are applied as they are, because the product would refuse times as short as the model's. */
    static ClusterState cluster(Timing timing, int witnesses, boolean votes) {
        List<String> voters = new ArrayList<>(WITNESSES.subList(0, witnesses));
        List<NonVoter> others = votes ? List.of() : List.of(new NonVoter(X, witnesses + 1, null));
        voters.addAll(votes ? List.of(X) : List.of());
        ClusterSettings settings = new ClusterSettings(
                FIRST_VERSION,
                "cluster",
                "topic",
                voters,
                others,
                timing,
                ClusterSettings.COLD_START_WAIT,
                ClusterSettings.SUSPECT_ROUNDS,
                Map.of(),
                "model",
                "model");
        ClusterState state = Fold.apply(ClusterState.EMPTY, new ClusterEvent.SettingsApplied(settings));
        return Fold.apply(state, new ClusterEvent.RulesRaised(RulesVersion.V4, "model"));
    }

    World afterBeat(World world, Holder.Beat beat) {
        Timing timing = setting.timings().get(beat.timing());
        World next = read(
                world,
                -1,
                beat.withoutWorth(beat.overtaken()),
                () -> ofX(
                        beat.incarnation(),
                        timing.leaseAndWd(),
                        FIRST_VERSION + beat.timing(),
                        order(beat.overtaken())));
        return next.withEach(Witness::afterBeatOfX);
    }

    World afterBeat(World world, int place, Witness.Beat beat) {
        boolean refused =
                beat.incarnation() > 1 && setting.has(world.witnesses().get(place), Setting.Fault.REFUSED);
        Witness.Word word = new Witness.Word(beat.incarnation(), 0, beat.promises(), beat.waited());
        return read(
                world,
                refused ? place + WITNESSES.size() : place,
                beat.outOfSeries(beat.overtaken()),
                () -> ofWitness(place, word, refused, order(beat.overtaken())));
    }

    /** The nanoseconds that put a heartbeat before or after the newest one of its node, which has one. */
    private static int order(boolean overtaken) {
        return overtaken ? 0 : 2;
    }

    private World read(World world, int place, Record beat, Supplier<Heartbeat> heartbeat) {
        if (world.known().discharged()) {
            return world;
        }
        List<Witness> witnesses = new ArrayList<>(world.witnesses());
        Knowledge before = new Knowledge(
                world.known(), witnesses.stream().map(Witness::word).toList());
        Knowledge after = answers.computeIfAbsent(
                new Question(before, place, beat),
                _ -> knowledge(rules.decide(states.computeIfAbsent(before, this::state), heartbeat.get())));
        for (int each = 0; each < witnesses.size(); each++) {
            witnesses.set(each, witnesses.get(each).with(after.words().get(each)));
        }
        return new World(world.x(), witnesses, after.known());
    }

    private ClusterState state(Knowledge knowledge) {
        // Of the settings' timing only margin and rho count, and a disarmed cluster keeps its usual lease there.
        Timing armed = setting.timings().getFirst().withLease(Setting.LONG.lease());
        ClusterState state = cluster(armed, knowledge.words().size(), !setting.has(Setting.Fault.NON_VOTER));
        state = decide(
                state, ofX(1, knowledge.known().silence(), knowledge.known().version(), 1));
        for (int place = 0; place < knowledge.words().size(); place++) {
            Witness.Word word = knowledge.words().get(place);
            state = decide(state, ofWitness(place, word, false, 1));
            if (word.refused() > 0) {
                Witness.Word successor = new Witness.Word(word.refused(), 0, word.promises(), Duration.ZERO);
                state = decide(state, ofWitness(place, successor, true, 1));
            }
        }
        if (!knowledge(state).equals(knowledge)) {
            throw new IllegalStateException("the log for " + knowledge + " leads to " + knowledge(state));
        }
        return state;
    }

    private Knowledge knowledge(ClusterState state) {
        if (state.frozen() != null) {
            throw new IllegalStateException(
                    "the model's log is sound: " + state.frozen().reason());
        }
        NodeState x = state.node(X);
        List<Witness.Word> words = new ArrayList<>();
        for (String name : WITNESSES.subList(0, setting.witnesses().size())) {
            NodeState node = state.node(name);
            Base base = x.bases().get(name);
            words.add(new Witness.Word(
                    (int) node.incarnation().k(),
                    node.refused() == null ? 0 : (int) node.refused().k(),
                    node.guard() == null ? null : node.guard().promises(X),
                    base == null
                            ? Duration.ZERO
                            : Duration.ofMillis(
                                    node.sentAt().minus(base.since()).toMillis())));
        }
        return new Knowledge(new World.Known(x.silence(), x.settingsVersion(), !x.isCurrent(X_AT_FIRST)), words);
    }

    private static Heartbeat ofX(int incarnation, Duration leaseAndWd, long version, int order) {
        return new Heartbeat(
                X,
                "topic",
                new Incarnation(1, incarnation),
                "boot",
                1,
                Map.of(),
                0,
                -1,
                BASE.plusNanos(order),
                leaseAndWd.minus(WD),
                WD,
                "process",
                version,
                Map.of(),
                null);
    }

    /** The heartbeat of x is the first record of each log. Settings that are too old get a new incarnation refused. */
    private static Heartbeat ofWitness(int place, Witness.Word word, boolean refused, int order) {
        Map<String, Heartbeat.Seen> seen =
                word.waited().isZero() ? Map.of() : Map.of(X, new Heartbeat.Seen(X_AT_FIRST, 1, 0, BASE));
        Heartbeat beat = new Heartbeat(
                WITNESSES.get(place),
                "topic",
                new Incarnation(1, word.incarnation()),
                "boot",
                1,
                seen,
                0,
                -1,
                BASE.plus(word.waited()).plusNanos(order),
                Setting.LONG.lease(),
                WD,
                "process",
                refused ? 1 : FIRST_VERSION,
                Map.of(),
                null);
        return word.promises() == null
                ? beat
                : beat.with(report(
                        Map.of(X, new HeardGuard(word.promises(), Duration.ZERO, ServicesState.RUNNING, null, null))));
    }

    static GuardReport report(Map<String, HeardGuard> heard) {
        return new GuardReport(heard, true, Map.of(), null);
    }
}
