package dev.holdfast.console.page;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Reading;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Progress;
import dev.holdfast.core.state.StorageState;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Happening;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import dev.holdfast.simulator.world.Onlooker;
import dev.holdfast.view.Failure;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.Occurrence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Readings of the simulated cluster clinic, with nodes a, b and c, for the tests of all pages. */
public final class SampleReadings {

    /** In the specification of every guest. No answer may hold it. */
    public static final String SECRET = "marked-7f3a9c";

    public static final List<String> GUESTS = List.of("billing", "mail", "shop-db", "wiki");

    public static final ClusterConfig CONFIG = new ClusterConfig(
            "clinic",
            "AAAAAAAAAAAAAAAAAAAAAA",
            new Net("127.80"),
            List.of("a", "b", "c"),
            "default",
            Optional.empty(),
            Optional.empty());

    private static final Instant BEGINNING = Instant.parse("2026-01-01T03:11:00Z");
    private static final Map<String, Reading> RUN = run();

    private SampleReadings() {}

    /** Every guest answers; billing runs on a. */
    public static Reading well() {
        return RUN.get("well");
    }

    /** Node a has lost power and is silent, but not fenced yet. */
    public static Reading nodeSilent() {
        return RUN.get("silent");
    }

    /** Node a is fenced, and billing waits: it would lose more than its limit. */
    public static Reading guestWaits() {
        return RUN.get("waits");
    }

    /** Node a is fenced, and every guest answers again. */
    public static Reading nodeLost() {
        return RUN.get("lost");
    }

    /** Node a cannot reach the log since 10 s, and billing runs there on promises. */
    static Reading onPromises() {
        Watcher watcher = new Watcher();
        ScriptedRun run = new ScriptedRun(Setting.of(List.of("a", "b", "c"), Timing.DEFAULT), watcher);
        run.powerOnAll();
        run.at(Duration.ofSeconds(5), new Action.Declare(spec("billing")));
        run.at(Duration.ofSeconds(38), new Action.CutKafka("a"));
        return watcher.at(run, 48);
    }

    /** All was well 14 s ago, when the last heartbeat came. */
    public static Reading logStandsStill() {
        return aged(well(), Duration.ofSeconds(14), Duration.ZERO);
    }

    /** That reading so much later, without a new heartbeat. */
    public static Reading aged(Reading reading, Duration age, Duration undecided) {
        Overview was = reading.overview();
        return new Reading(
                reading.at().plus(age),
                new Overview(
                        was.state(),
                        was.beats(),
                        age,
                        undecided,
                        was.lastOutages(),
                        was.lastFailures(),
                        was.reported()),
                reading.events(),
                "");
    }

    /** That reading with 500 guests like billing, called guest-001 to guest-500, in the place of its own. */
    public static Reading with500Guests(Reading reading) {
        ClusterState state = reading.overview().state();
        GuestState like = state.guests().get("billing");
        Map<String, GuestState> guests = new TreeMap<>();
        IntStream.rangeClosed(1, 500)
                .mapToObj("guest-%03d"::formatted)
                .forEach(name -> guests.put(
                        name,
                        new GuestState(
                                name,
                                spec(name),
                                like.requested(),
                                false,
                                like.phase(),
                                like.runners(),
                                like.discharged(),
                                like.lastWriter(),
                                like.replicas(),
                                like.liveCopies(),
                                like.promotedFrom(),
                                like.asideAsked(),
                                like.move(),
                                like.finalSnapshot(),
                                0,
                                like.attempts(),
                                like.outage(),
                                like.waiting(),
                                false,
                                like.replication())));
        return withState(reading, ClusterView.of(state).with(Progress.of(state), state.nodes(), guests));
    }

    /** That reading with other claims and alerts. */
    public static Reading with(Reading reading, Attention attention) {
        ClusterState state = reading.overview().state();
        ClusterView view = new ClusterView(
                state.settings(),
                state.suspended(),
                state.frozen(),
                state.coldStart(),
                state.epochs(),
                state.answered(),
                attention,
                StorageState.NONE,
                state.plans(),
                state.rules());
        return withState(reading, view.with(Progress.of(state), state.nodes(), state.guests()));
    }

    private static Reading withState(Reading reading, ClusterState state) {
        return new Reading(
                reading.at(), new Overview(state, reading.overview().beats(), Map.of()), reading.events(), "");
    }

    /** A person of that role, called nightshift, who cannot connect. */
    public static Visitor visitor(Role role) {
        return new Person("nightshift", role, "token");
    }

    private record Person(String name, Role role, String token) implements Visitor {

        @Override
        public ClusterAccess connect() {
            throw Failure.noAnswer("There is no cluster.");
        }
    }

    private static GuestSpec spec(String name) {
        boolean isBilling = name.equals("billing");
        return GuestSpec.builder()
                .set(GuestSpec::name, name)
                .set(GuestSpec::command, List.of("run", SECRET))
                .set(GuestSpec::environment, Map.of("LICENCE", SECRET))
                .set(GuestSpec::volume, VolumeKind.DIRECTORY)
                .set(GuestSpec::port, 9000)
                .set(
                        GuestSpec::probe,
                        ProbeSpec.Sql.builder()
                                .set(ProbeSpec.Sql::url, "jdbc:postgresql://db/" + SECRET)
                                .set(ProbeSpec.Sql::user, "app")
                                .set(ProbeSpec.Sql::password, SECRET)
                                .set(ProbeSpec.Sql::query, "select 1")
                                .build())
                .set(
                        GuestSpec::replication,
                        ReplicationPolicy.DEFAULT.with(
                                ReplicationPolicy::interval, Duration.ofSeconds(isBilling ? 20 : 5)))
                .set(GuestSpec::maxDataLoss, isBilling ? Duration.ofSeconds(1) : null)
                .set(
                        GuestSpec::nodes,
                        isBilling ? NodeRules.ANY.with(NodeRules::preferred, List.of("a")) : NodeRules.ANY)
                .build();
    }

    private static Map<String, Reading> run() {
        Watcher watcher = new Watcher();
        ScriptedRun run = new ScriptedRun(Setting.of(List.of("a", "b", "c"), Timing.DEFAULT), watcher);
        run.powerOnAll();
        GUESTS.forEach(name -> run.at(Duration.ofSeconds(5), new Action.Declare(spec(name))));
        Reading well = watcher.at(run, 38);
        run.act(new Action.PowerOff("a"));
        Reading silent = watcher.at(run, 46);
        Reading waits = watcher.at(run, 75);
        run.act(new Action.Ask(new OperatorCommand.AcceptLoss("billing")));
        return Map.of("well", well, "silent", silent, "waits", waits, "lost", watcher.at(run, 110));
    }

    private static final class Watcher implements Onlooker {

        private final Map<String, LastBeats.Beat> beats = new HashMap<>();

        @Override
        public void committed(long nanos, List<Input> inputs) {
            for (Input input : inputs) {
                if (input.body() instanceof Heartbeat beat) {
                    beats.put(beat.node(), new LastBeats.Beat(beat, input.at().offset()));
                }
            }
        }

        Reading at(ScriptedRun run, int seconds) {
            run.runUntil(Duration.ofSeconds(seconds));
            List<Occurrence> events = new ArrayList<>();
            for (Happening each : run.happenings()) {
                if (each instanceof Happening.Decided(Duration at, Decision decision)) {
                    events.addFirst(new Occurrence.Decided(BEGINNING.plus(at), decision.sequence(), decision));
                }
            }
            Overview overview = new Overview(run.state(), LastBeats.of(List.copyOf(beats.values())), Map.of());
            return new Reading(BEGINNING.plus(run.now()), overview, events, "");
        }
    }
}
