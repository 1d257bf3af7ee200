package dev.holdfast.guard.server;

import dev.holdfast.core.guard.GuardAction;
import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guard.GuardLifecycle;
import dev.holdfast.core.guard.GuardPhase;
import dev.holdfast.core.guard.GuardState;
import dev.holdfast.core.guard.GuardState.Denial;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.guard.promise.PromiseExchange;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.MachineClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.host.process.MarkerSearch;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds the guard's state, and carries out what {@link GuardLifecycle} decides. One thread calls it. An unexpected exception is not
 * handled anywhere: it ends the guard's process, which kills the guests.
 */
@NullMarked
final class GuardShell {

    private static final int KILLED_LISTED = 1000;

    /** What the guard acts on. */
    record Parts(
            GuardIdentity identity,
            MachineClock machine,
            LeaseClock clock,
            ArmedFile armedFile,
            DeadlineAlarm alarm,
            GuestTable guests,
            GuardDevice device,
            PromiseExchange exchange,
            Consumer<Reply.News> news,
            Log log) {}

    final Presence presence;
    final Helpers helpers = new Helpers();
    final ServiceProcesses services;
    final DiskWatch disks;
    final CarrierWatch carriers = new CarrierWatch();

    private final Parts parts;
    private final WitnessClock witnessClock;
    private final MarkerSearch markers;

    /** Also read by the launcher's thread. */
    private volatile GuardState state;

    private @Nullable Sweep sweep;
    private @Nullable String lastExpiry;
    private Duration nextAsk = Duration.ZERO;
    private boolean wasOnPromises;

    GuardShell(Parts parts) throws IOException {
        this.parts = parts;
        this.presence = new Presence(parts.news());
        this.services = new ServiceProcesses(parts.identity().process(), parts.log());
        this.disks = new DiskWatch(parts.log()::say);
        this.witnessClock = WitnessClock.startingAt(parts.machine().read(), parts.machine());
        this.markers = new MarkerSearch(parts.identity().machine());
        this.state = GuardState.atStart(
                parts.device().exists(),
                parts.armedFile().read(),
                parts.exchange().heardEarlier(),
                witnessClock.now());
        this.sweep = new Sweep(
                parts.identity().process(), markers, List.of(), parts.clock().now());
    }

    GuardState state() {
        return state;
    }

    @Nullable
    String lastExpiry() {
        return lastExpiry;
    }

    /** What this guard has heard of the others, and has promised them. */
    Map<String, HeardGuard> heard() {
        return state.given().view(witnessClock.now());
    }

    /** Returns why the input was refused; empty if it was taken. */
    Optional<Denial> take(GuardInput input) {
        return take(input, _ -> {});
    }

    private Optional<Denial> take(GuardInput input, Consumer<Boolean> answer) {
        Duration now = parts.clock().now();
        GuardLifecycle.Step step = GuardLifecycle.decide(state, input, new GuardLifecycle.Now(now, witnessClock.now()));
        // First, so that the launcher starts nothing once the guests are to be killed.
        state = step.state();
        Optional<Denial> denial = Optional.ofNullable(step.denial());
        for (GuardAction action : step.actions()) {
            try {
                carryOut(action, answer, now);
            } catch (IOException deviceFailed) {
                denial = Optional.of(new Denial(Refusal.INVALID, String.valueOf(deviceFailed.getMessage())));
                if (!state.isGuarding() && sweep == null) {
                    parts.device().stop();
                }
            }
        }
        if (state.session() == null) {
            presence.end();
        }
        if (!state.isGuarding() && !step.actions().isEmpty()) {
            parts.alarm().clear();
        }
        return denial;
    }

    private void carryOut(GuardAction action, Consumer<Boolean> answer, Duration now) throws IOException {
        switch (action) {
            case GuardAction.PersistArmed persist -> parts.armedFile().write(persist.incarnation());
            case GuardAction.FeedDevice feed ->
                take(new GuardInput.DeviceFed(feed.renewal(), parts.device().feed(feed.renewal(), now)));
            case GuardAction.StopDevice _ -> parts.device().stop();
            case GuardAction.KeepUntil keep -> {
                parts.guests().fedUntil(keep.deadline());
                parts.alarm().setIn(keep.deadline().minus(now));
            }
            case GuardAction.KillGuests kill -> killGuests(kill.expiry(), now);
            case GuardAction.KillServices kill -> services.killHeartbeat(kill.why());
            case GuardAction.KillRecovery _ -> services.killRecovery();
            case GuardAction.SendAsk send -> parts.exchange().send(send.ask(), null, now);
            case GuardAction.SendServing send -> parts.exchange().send(send.ask(), send.serving(), now);
            case GuardAction.AnswerAsk yes -> answer.accept(yes.promises());
        }
    }

    /** Kills first of all: whatever else is said or written can wait. */
    private void killGuests(GuardPhase.@Nullable Expiry expiry, Duration now) {
        List<ProcessIdentity> named = parts.guests().mains();
        named.addAll(helpers.all());
        Sweep begun = new Sweep(parts.identity().process(), markers, named, now);
        sweep = begun;
        begun.look(now);
        parts.guests().endAll(now);
        if (expiry != null) {
            disks.rest();
            lastExpiry = "incarnation " + expiry.incarnation() + ": " + expiry.detail();
            parts.log()
                    .say("expired (" + expiry.cause() + "), " + lastExpiry + "; killing "
                            + begun.killed().size() + " processes");
            parts.news().accept(new Reply.Expiring(expiry.incarnation(), expiry.cause(), expiry.detail()));
        }
    }

    /** A datagram of another guard has arrived. */
    void received(PromiseExchange.Arrival arrival) {
        parts.exchange().received(arrival, parts.clock().now());
        if (arrival.isAsk()) {
            take(new GuardInput.Asked(arrival.node(), arrival.ask()), arrival::answer);
            if (arrival.ask().withoutLog()) {
                parts.exchange().saveHeard(heard());
            }
        } else if (arrival.datagram().serving() != null) {
            take(new GuardInput.ServingTold(
                    arrival.node(), arrival.ask(), arrival.datagram().serving()));
        } else if (arrival.isYes()) {
            take(new GuardInput.Promised(arrival.node(), arrival.ask()));
        }
    }

    /** Does what is due. */
    void tick() {
        take(new GuardInput.Tick());
        Duration now = parts.clock().now();
        if (state.isGuarding() && now.compareTo(nextAsk) >= 0) {
            askForPromises(now);
        }
        parts.guests().tick(now);
        Sweep open = sweep;
        if (open != null
                && now.compareTo(open.nextLook()) >= 0
                && open.look(now)
                && parts.guests().isEmpty()) {
            guestsAreDead(List.copyOf(open.killed()));
        }
    }

    private void askForPromises(Duration now) {
        nextAsk = now.plus(state.guarded().announcedLease().times().interval());
        Duration clock = WitnessClock.startingAt(presence.present().clockOrigin(), parts.machine())
                .now();
        take(new GuardInput.AskDue(
                clock,
                disks.hangs(),
                services.hasRecovery(),
                carriers.serving(parts.guests().living())));
        if (state.isGuarding()) {
            disks.servicesAre(state.guarded().services().state());
        }
        if (state.isGuarding() && state.isOnPromises(now) != wasOnPromises) {
            wasOnPromises = !wasOnPromises;
            parts.log()
                    .say(
                            wasOnPromises
                                    ? "no heartbeat is acknowledged: the guests run on promises"
                                    : "the guests no longer run on promises");
        }
    }

    private void guestsAreDead(List<ProcessIdentity> killed) {
        GuardPhase.Expiry expiry = state.phase() instanceof GuardPhase.Killing killing ? killing.expiry() : null;
        sweep = null;
        wasOnPromises = false;
        take(new GuardInput.GuestsDead());
        helpers.clear();
        parts.log().say("nothing is left of any guest; killed: " + killed);
        if (expiry != null) {
            List<ProcessIdentity> listed = killed.subList(0, Math.min(killed.size(), KILLED_LISTED));
            parts.news().accept(new Reply.Expired(expiry.incarnation(), expiry.cause(), expiry.detail(), listed));
        }
    }

    /** Time until {@link #tick} has something to do; empty if only an event can bring that. */
    Optional<Duration> untilNext() {
        Duration now = parts.clock().now();
        return Stream.of(
                        Optional.ofNullable(parts.guests().nextLook(now)),
                        Optional.ofNullable(sweep).map(Sweep::nextLook),
                        Optional.of(nextAsk).filter(_ -> state.isGuarding()),
                        state.nextTimer())
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .map(next -> next.minus(now));
    }
}
