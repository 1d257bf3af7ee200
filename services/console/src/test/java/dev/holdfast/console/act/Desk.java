package dev.holdfast.console.act;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Reading;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import dev.holdfast.simulator.world.Onlooker;
import dev.holdfast.view.Failure;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.Occurrence;
import io.micronaut.http.HttpResponse;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The acts in front of a simulated cluster whose guest db runs on node a. The decision maker folds the commands of the
 * forms into the state that the simulation has reached; the simulated nodes do not learn of them.
 */
final class Desk {

    static final Person ADMIN = new Person("oncall", Role.ADMINISTRATE, "session-1");

    private static final ClusterConfig CLUSTER = new ClusterConfig(
            "clinic",
            "AAAAAAAAAAAAAAAAAAAAAA",
            new Net("127.77"),
            List.of("a", "b", "c"),
            "default",
            Optional.empty(),
            Optional.empty());
    private static final Setting SETTING =
            new Setting(CLUSTER.voters(), Timing.DEFAULT, ClusterSettings.COLD_START_WAIT, "c", 1);
    private static final Pattern HIDDEN =
            Pattern.compile("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"");

    record Person(String name, Role role, String token) implements Visitor {
        @Override
        public ClusterAccess connect() {
            throw Failure.failed("the password no longer works");
        }
    }

    final List<OperatorCommand> written = new ArrayList<>();
    final List<Occurrence> events = new ArrayList<>();
    final List<Runnable> background = new ArrayList<>();
    Outbox.Sender sender = (visitor, command) -> decide(command);
    Instant now = Instant.parse("2026-03-02T03:12:00Z");
    Duration age = Duration.ZERO;
    Duration undecided = Duration.ZERO;
    String problem = "";
    ClusterState state;
    Acts acts;
    private ActController controller;

    private final Map<String, LastBeats.Beat> beats = new HashMap<>();
    private final ScriptedRun run = new ScriptedRun(SETTING, new Onlooker() {
        @Override
        public void committed(long nanos, List<Input> inputs) {
            for (Input input : inputs) {
                if (input.body() instanceof Heartbeat beat) {
                    beats.put(beat.node(), new LastBeats.Beat(beat, input.at().offset()));
                }
            }
        }
    });

    /** @param maxDataLoss of db; null for any */
    Desk(Duration maxDataLoss) {
        run.powerOnAll();
        until(cluster -> cluster.settings() != null && cluster.liveVoters() == 3);
        happen(
                new Action.Declare(Guests.of(
                        "db",
                        RestartPolicy.DEFAULT,
                        Duration.ofSeconds(5),
                        maxDataLoss,
                        NodeRules.ANY,
                        RequestedState.STARTED)),
                cluster -> cluster.guests().containsKey("db")
                        && cluster.guests().get("db").replicas().keySet().containsAll(List.of("b", "c")));
        restartConsole();
    }

    void restartConsole() {
        background.clear();
        acts = new Acts(new Outbox((visitor, command) -> sender.send(visitor, command), background::add));
        controller = new ActController(CLUSTER, this::reading, acts);
    }

    void happen(Action action, Predicate<ClusterState> end) {
        run.act(action);
        until(end);
    }

    private void until(Predicate<ClusterState> end) {
        Duration limit = run.now().plusMinutes(3);
        do {
            if (run.now().compareTo(limit) > 0) {
                throw new AssertionError(
                        "the simulation did not get there: " + run.state().guests());
            }
            run.runUntil(run.now().plusMillis(250));
        } while (!end.test(run.state()));
        state = run.state();
    }

    Reading reading() {
        LastBeats last = LastBeats.of(List.copyOf(beats.values()));
        return new Reading(
                now, new Overview(state, last, age, undecided, Map.of(), Map.of(), List.of()), events, problem);
    }

    Operator.Answer decide(OperatorCommand command) {
        written.add(command);
        fold("operator.commands", command.request().target(), command);
        return Operator.answerAmong(events, command.id()).orElseThrow();
    }

    void fold(String topic, String key, Message message) {
        DecisionMaker.Outcome outcome =
                DecisionMaker.decide(state, new Input(new Position(topic, events.size()), false, key, message));
        state = outcome.state();
        outcome.decisions()
                .forEach(decision -> events.addFirst(new Occurrence.Decided(now, decision.sequence(), decision)));
    }

    HttpResponse<String> get(Visitor visitor, String link) {
        URI uri = URI.create(link);
        Map<String, String> query = new HashMap<>();
        for (String pair : uri.getRawQuery().split("&")) {
            query.put(pair.split("=")[0], URLDecoder.decode(pair.split("=")[1], StandardCharsets.UTF_8));
        }
        Request request = new Request(uri.getPath(), query, visitor);
        return uri.getPath().equals("/act/answer") ? controller.answer(request) : controller.ask(request);
    }

    /** The hidden fields of the question behind that link, and the fields given as names and values in turn. */
    Map<String, String> form(Visitor visitor, String link, String... typed) {
        Map<String, String> form = hiddenFields(get(visitor, link));
        for (int i = 0; i < typed.length; i += 2) {
            form.put(typed[i], typed[i + 1]);
        }
        return form;
    }

    static Map<String, String> hiddenFields(HttpResponse<String> page) {
        Map<String, String> fields = new HashMap<>();
        HIDDEN.matcher(text(page)).results().forEach(field -> fields.put(field.group(1), field.group(2)));
        return fields;
    }

    HttpResponse<String> post(Visitor visitor, Map<String, String> form) {
        return controller.send(new Request("/act", form, visitor));
    }

    /** Posts the form, lets the sending end, and returns the page of the answer. */
    String submit(Visitor visitor, Map<String, String> form) {
        String next = post(visitor, form).header("Location");
        finishSending();
        return text(get(visitor, next));
    }

    /** Opens the question and submits its form as an administrator, with a reason. */
    String act(String link) {
        return submit(ADMIN, form(ADMIN, link, "why", "planned"));
    }

    void finishSending() {
        background.forEach(Runnable::run);
        background.clear();
    }

    static String text(HttpResponse<String> page) {
        return page.body();
    }

    static int status(HttpResponse<String> page) {
        return page.code();
    }
}
