package dev.holdfast.core.guard;

import dev.holdfast.core.guard.GuardPhase.Armed;
import dev.holdfast.core.guard.GuardPhase.AwaitingServices;
import dev.holdfast.core.guard.GuardPhase.Expired;
import dev.holdfast.core.guard.GuardPhase.Expiry;
import dev.holdfast.core.guard.GuardPhase.Killing;
import dev.holdfast.core.guard.GuardPhase.Unarmed;
import dev.holdfast.core.guard.GuardState.Denial;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.GuardLease.Renewal;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServicesWatch;
import dev.holdfast.core.promise.ServingRuns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a guard does (rules R3, R5 and V1 to V6). The guard's process and the simulator both run this.
 *
 * <pre>
 * phase             input                                     next              actions
 * Killing           GuestsDead                                Unarmed           stop the device
 *                   the same, after an expiry                 Expired           stop the device
 *                   the same, after Exit                      Exited            stop the device
 * not guarding      Begin                                     the same          (a session begins)
 *                   Disconnected or GiveUp of that session    the same          (it ends)
 *                   Exit                                      Killing           kill the guests
 * Unarmed, Expired  Arm: newer, announced, lease over wd      Armed             persist, renew
 * Killing, Expired  Tick, 5 s after the expiry, unacknowledgedthe same          kill the services
 * Armed             Announce, Feed                            Armed             renew
 *                   AskDue, and the services stand still      Armed             kill the services, or recovery
 *                   Disconnected                              AwaitingServices
 *                   the same, after StopNode                  Killing           kill the guests
 *                   GiveUp                                    Killing           kill the guests
 *                   Disarm, and no guest is alive             Unarmed           stop the device
 * AwaitingServices  Resume                                    Armed
 * guarding          AskDue                                    the same          renew; ask, unless that is paused
 *                   the same, and heartbeats are missing      the same          also say which guests serve
 *                   Promised                                  the same          renew
 *                   Asked                                     the same          answer "yes" if rule V4 allows it
 *                   Exit, or any input at the deadline        Killing           kill the guests
 * not guarding      Asked                                     the same          answer "no"
 * any               ServingTold                               the same          (the next heartbeats repeat it)
 * </pre>
 *
 * <p>Armed and AwaitingServices are the phases in which it is guarding. To renew is to move the deadline as far as the lease allows.
 * With a watchdog device, the deadline moves only when the device was fed. Any other request is refused, and changes nothing.
 */
@NullMarked
public final class GuardLifecycle {

    public static final Duration SHORTEST_WD = Duration.ofMillis(100);
    public static final Duration LONGEST_WD = Duration.ofSeconds(60);

    /** Each renewal costs a call to the device and one for each address, so one that gains less is left out. */
    private static final Duration LEAST_RENEWAL = Duration.ofMillis(50);

    /** Services that take longer to notice an expiry hang, and their supervisor can restart them only when they are dead. */
    private static final Duration ACKNOWLEDGE_TIMEOUT = Duration.ofSeconds(5);

    /** Without an acknowledgement for so long, the guard says which guests serve. So that is known when the node is suspected. */
    private static final Duration TELLS_AFTER = Duration.ofMillis(750);

    /** One reading of the host's two clocks (rule R4). */
    public record Now(Duration lease, Duration witness) {}

    /** @param denial null unless the input is a request that was refused */
    public record Step(
            GuardState state,
            List<GuardAction> actions,
            @Nullable Denial denial) {}

    private final Duration now;
    private final Duration witnessNow;
    private final List<GuardAction> actions = new ArrayList<>();
    private GuardState state;
    private @Nullable Denial denial;

    private GuardLifecycle(GuardState state, Now now) {
        this.state = state;
        this.now = now.lease();
        this.witnessNow = now.witness();
    }

    public static Step decide(GuardState state, GuardInput input, Now now) {
        GuardLifecycle transition = new GuardLifecycle(state, now);
        transition.checkDeadline();
        transition.take(input);
        return new Step(transition.state, List.copyOf(transition.actions), transition.denial);
    }

    /** Before each input, so that nothing which arrives after the deadline renews the lease. */
    private void checkDeadline() {
        if (state.isGuarding() && isTimerDue()) {
            expire(Lapse.LEASE_OVER, "no heartbeat was acknowledged in time, and too few guards promised");
        }
    }

    /** Not before each input: if it was the guard that stood still, the acknowledgement is among those that wait. */
    private void checkAcknowledgement() {
        if (isTimerDue()) {
            state = state.withServicesDueBy(null);
            actions.add(new GuardAction.KillServices("they have not noticed the expiry"));
        }
    }

    private boolean isTimerDue() {
        return state.nextTimer().filter(due -> now.compareTo(due) >= 0).isPresent();
    }

    private void take(GuardInput input) {
        switch (input) {
            case GuardInput.Tick _ -> checkAcknowledgement();
            case GuardInput.OtherRequest _ -> {}
            case GuardInput.Begin begin -> begin(begin);
            case GuardInput.Announce announce -> announce(announce);
            case GuardInput.PauseAsks pause ->
                heardFrom(pause.client(), pause.incarnation()).ifPresent(session -> set(session.withAsksPaused(true)));
            case GuardInput.Arm arm -> arm(arm);
            case GuardInput.Feed feed -> feed(feed);
            case GuardInput.DeviceFed fed -> keepUntil(fed.renewal(), fed.deadline());
            case GuardInput.CheckIn checkIn -> checkIn(checkIn.incarnation());
            case GuardInput.Resume resume -> resume(resume.client());
            case GuardInput.StopNode stop ->
                sessionOf(stop.incarnation()).ifPresent(session -> set(session.stopping()));
            case GuardInput.Disarm disarm -> disarm(disarm);
            case GuardInput.GiveUp giveUp -> giveUp(giveUp);
            case GuardInput.Acknowledge acknowledge -> acknowledge(acknowledge.incarnation());
            case GuardInput.Disconnected closed -> disconnected(closed.client());
            case GuardInput.Exit exit -> exit(exit.why());
            case GuardInput.GuestsDead _ -> guestsDead();
            case GuardInput.SetPeers set ->
                state = state.withPeers(set.peers()).withGiven(state.given().refusing(set.refused()));
            case GuardInput.AskDue due -> ask(due);
            case GuardInput.Asked asked -> answer(asked);
            case GuardInput.ServingTold told ->
                state = state.withGiven(state.given().told(told.node(), told.ask(), told.serving(), witnessNow));
            case GuardInput.Promised promised -> promised(promised);
        }
    }

    private void begin(GuardInput.Begin begin) {
        if (state.isGuarding()) {
            deny(Refusal.ALREADY_ARMED, "incarnation " + state.newest() + " is armed");
        } else {
            state = state.with(GuardSession.begun(begin.incarnation(), begin.client(), now))
                    .withGiven(state.given().inNewIncarnation());
        }
    }

    /** Notes a sign of life of the heartbeat service. Refuses unless that connection holds that incarnation. */
    private Optional<GuardSession> heardFrom(long client, Incarnation incarnation) {
        GuardSession session = state.session();
        if (session == null || !session.isHeldBy(client, incarnation)) {
            deny(Refusal.OTHER_INCARNATION, "incarnation " + incarnation + " is not the current one");
            return Optional.empty();
        }
        set(session.with(session.services().spoke(now)));
        return sessionOf(incarnation);
    }

    private void announce(GuardInput.Announce announce) {
        GuardSession session =
                heardFrom(announce.client(), announce.incarnation()).orElse(null);
        if (session == null) {
            return;
        }
        GuardLease lease = session.lease();
        if (state.isGuarding()
                && session.services().isRecoverySilent(session.announcedLease().wd(), now)) {
            deny(Refusal.RECOVERY_SILENT, "the recovery service does not check in");
            return;
        }
        HeartbeatNotice notice = announce.notice();
        set(session.with(session.services().announced(notice, now))
                .with(lease == null ? GuardLease.first(notice) : lease.beforeHeartbeat(notice, now))
                .withAsksPaused(false));
        GivenPromises given = state.given().beforeHeartbeat(notice, witnessNow);
        GuardState.Peers peers = state.peers();
        // While the peers are unknown, what an earlier guard has heard is kept.
        state = state.withGiven(peers == null ? given : given.keepingOnly(peers.nodes()));
        renewIfWorthIt();
    }

    private void arm(GuardInput.Arm arm) {
        GuardSession session = state.session();
        boolean isHeld = session != null && session.isHeldBy(arm.client(), arm.incarnation());
        if (state.isGuarding() && isHeld) {
            // The disk was so slow that the answer to the first request came too late.
            feed(new GuardInput.Feed(arm.client(), arm.incarnation(), arm.until(), arm.wd()));
            return;
        }
        if (isDenied(denialOfArming(arm))) {
            return;
        }
        if (session == null || !isHeld || session.lease() == null) {
            deny(Refusal.INVALID, "begin the incarnation and announce its first heartbeat before arming");
            return;
        }
        GuardLease lease = session.announcedLease();
        set(session.with(session.services().checkedIn(now))
                .with(lease.fed(arm.until().minus(now), arm.wd(), now)));
        if (lease.isOutdated(arm.until().minus(now))) {
            deny(Refusal.LEASE_TOO_SHORT, "the lease has changed since this feeding");
        } else {
            actions.add(new GuardAction.PersistArmed(arm.incarnation()));
            renewal().ifPresent(this::renew);
        }
    }

    private Optional<Denial> denialOfArming(GuardInput.Arm arm) {
        Incarnation newest = state.newest();
        if (isExiting()) {
            return Optional.of(new Denial(Refusal.GUARD_ENDING, "the guard is shutting down"));
        }
        if (state.isGuarding()) {
            return Optional.of(new Denial(Refusal.ALREADY_ARMED, "incarnation " + newest + " is armed"));
        }
        if (newest != null && !arm.incarnation().isNewerThan(newest)) {
            return Optional.of(
                    new Denial(Refusal.NOT_NEWER, "incarnation " + arm.incarnation() + " is not newer than " + newest));
        }
        return denialOfTimes(arm.until().minus(now), arm.wd())
                .or(() -> state.phase() instanceof Killing
                        ? Optional.of(new Denial(Refusal.GUESTS_ALIVE, "processes of guests are not yet proven dead"))
                        : Optional.empty());
    }

    private static Optional<Denial> denialOfTimes(Duration left, Duration wd) {
        if (wd.compareTo(SHORTEST_WD) < 0 || wd.compareTo(LONGEST_WD) > 0) {
            return Optional.of(
                    new Denial(Refusal.INVALID, "wd: " + wd + " is not within " + SHORTEST_WD + " to " + LONGEST_WD));
        }
        return left.compareTo(wd) > 0
                ? Optional.empty()
                : Optional.of(new Denial(
                        Refusal.LEASE_TOO_SHORT, "the lease ends in " + left + ", which is not more than WD " + wd));
    }

    private void feed(GuardInput.Feed feed) {
        if (!isDenied(state.denialUnlessArmedBy(feed.client(), feed.incarnation(), now)
                .or(() -> denialOfTimes(feed.until().minus(now), feed.wd())))) {
            GuardSession session = state.guarded();
            set(session.with(session.announcedLease().fed(feed.until().minus(now), feed.wd(), now)));
            renewal().ifPresent(this::renew);
        }
    }

    /** Empty if the lease would not outlive the timer of the watchdog device. */
    private Optional<Renewal> renewal() {
        return state.guarded().announcedLease().renewal(state.promisesNeeded(), state.hasDevice(), now);
    }

    /** A deadline that comes nearer always is. */
    private void renewIfWorthIt() {
        if (state.isGuarding()) {
            renewal()
                    .filter(next -> {
                        Duration gain = next.deadline().minus(state.guarded().renewedTo());
                        return gain.isNegative() || gain.compareTo(LEAST_RENEWAL) >= 0;
                    })
                    .ifPresent(this::renew);
        }
    }

    private void renew(Renewal renewal) {
        if (state.hasDevice()) {
            actions.add(new GuardAction.FeedDevice(renewal));
        } else {
            keepUntil(renewal, renewal.deadline());
        }
    }

    private void keepUntil(Renewal renewal, Duration deadline) {
        GuardSession session = state.session();
        if (session == null) {
            return;
        }
        set(session.withRenewal(renewal.deadline()));
        state = state.phase() instanceof AwaitingServices
                ? state.in(new AwaitingServices(deadline))
                : state.armedUntil(deadline);
        actions.add(new GuardAction.KeepUntil(deadline, renewal.wd()));
    }

    private void checkIn(Incarnation incarnation) {
        if (!isDenied(state.denialUnlessArmed(incarnation, now))) {
            set(state.guarded().with(state.guarded().services().checkedIn(now)));
        }
    }

    private void resume(long client) {
        if (state.phase() instanceof AwaitingServices(Duration deadline)) {
            GuardSession session = state.guarded();
            state = state.in(new Armed(deadline))
                    .with(session.withClient(client)
                            .with(session.services().spoke(now).checkedIn(now)));
        } else if (state.isGuarding()) {
            deny(Refusal.ALREADY_ARMED, "the services of incarnation " + state.newest() + " are still connected");
        } else {
            deny(Refusal.NOT_ARMED, "no incarnation waits for its services");
        }
    }

    private void disarm(GuardInput.Disarm disarm) {
        if (isDenied(state.denialUnlessArmedBy(disarm.client(), disarm.incarnation(), now))) {
            return;
        }
        if (disarm.guests() > 0) {
            deny(Refusal.GUESTS_ALIVE, disarm.guests() + " guests are not yet proven dead");
        } else {
            state = state.in(new Unarmed()).with(null);
            actions.add(new GuardAction.StopDevice());
        }
    }

    private void giveUp(GuardInput.GiveUp giveUp) {
        if (!isDenied(state.denialUnlessArmedBy(giveUp.client(), giveUp.incarnation(), now))) {
            expire(Lapse.GIVEN_UP, giveUp.why());
        } else if (!state.isGuarding() && sessionOf(giveUp.incarnation()).isPresent()) {
            set(null);
        }
    }

    private void acknowledge(Incarnation incarnation) {
        Expiry expiry = lastExpiry();
        if (expiry != null && expiry.incarnation().equals(incarnation)) {
            state = state.withServicesDueBy(null);
        } else {
            deny(Refusal.OTHER_INCARNATION, "incarnation " + incarnation + " is not the one that expired");
        }
    }

    private void disconnected(long client) {
        GuardSession session = state.session();
        if (session == null || session.client() != client) {
            return;
        }
        if (!(state.phase() instanceof Armed(Duration deadline))) {
            set(null);
        } else if (session.isStopping()) {
            expire(Lapse.CONNECTION_CLOSED, "the services ended while the node was being stopped");
        } else {
            // From here on, the guard judges the disks itself.
            state = state.in(new AwaitingServices(deadline))
                    .with(session.withClient(GuardSession.NO_CLIENT)
                            .withAsksPaused(false)
                            .with(session.services().ended()));
        }
    }

    private void exit(String why) {
        if (state.isGuarding()) {
            expire(Lapse.GUARD_ENDING, why);
        } else if (!(state.phase() instanceof Killing)) {
            actions.add(new GuardAction.KillGuests(null));
        }
        state = state.in(new Killing(lastExpiry(), true)).with(null);
    }

    private void expire(Lapse cause, String detail) {
        Expiry expiry = new Expiry(state.guarded().incarnation(), cause, detail);
        state = state.in(new Killing(expiry, false)).with(null).withServicesDueBy(now.plus(ACKNOWLEDGE_TIMEOUT));
        actions.add(new GuardAction.KillGuests(expiry));
    }

    private void guestsDead() {
        if (state.phase() instanceof Killing killing) {
            Expiry expiry = killing.expiry();
            GuardPhase atRest = expiry == null ? new Unarmed() : new Expired(expiry);
            state = state.in(killing.exits() ? new GuardPhase.Exited() : atRest);
            actions.add(new GuardAction.StopDevice());
        }
    }

    private void ask(GuardInput.AskDue due) {
        if (!state.isGuarding()) {
            return;
        }
        renewIfWorthIt();
        GuardSession session = state.guarded();
        ServicesWatch services = session.services().at(now);
        boolean diskHangs = services.state() == ServicesState.RESTARTING && due.diskHangs();
        ServingRuns serving = session.serving().after(due.serving(), due.clock());
        if (!session.asksPaused()) {
            GuardLease lease = session.announcedLease();
            Ask ask = lease.ask(
                    session.incarnation(), now, due.clock(), diskHangs ? ServicesState.DISK_HANGS : services.state());
            if (ask.services() != ServicesState.RUNNING
                    || lease.unacknowledged(now).compareTo(TELLS_AFTER) > 0) {
                actions.add(new GuardAction.SendServing(ask, serving));
            }
            actions.add(new GuardAction.SendAsk(ask));
        }
        boolean isConnected = state.phase() instanceof Armed;
        if (isConnected && services.heartbeatHangs(now)) {
            actions.add(new GuardAction.KillServices("they stand still"));
        } else if (isConnected
                && due.hasRecovery()
                && services.mayRestartRecovery(session.announcedLease().wd(), now)) {
            services = services.recoveryRestarted(now);
            actions.add(new GuardAction.KillRecovery());
        }
        set(session.with(services).with(serving));
    }

    /** Rule V6: only a guard that is armed promises. */
    private void answer(GuardInput.Asked asked) {
        GivenPromises given = state.isGuarding()
                ? state.given().asked(asked.node(), asked.ask(), witnessNow)
                : state.given().heard(asked.node(), asked.ask(), witnessNow);
        state = state.withGiven(given);
        actions.add(new GuardAction.AnswerAsk(state.isGuarding() && given.promises(asked.node(), asked.ask())));
    }

    private void promised(GuardInput.Promised promised) {
        GuardState.Peers peers = state.peers();
        boolean isOfVoter = peers != null && peers.voters().contains(promised.node());
        if (isOfVoter && state.isGuarding() && promised.ask().incarnation().equals(state.newest())) {
            GuardSession session = state.guarded();
            set(session.with(session.announcedLease().promised(promised.node(), promised.ask())));
            renewIfWorthIt();
        }
    }

    private Optional<GuardSession> sessionOf(Incarnation incarnation) {
        return Optional.ofNullable(state.session())
                .filter(session -> session.incarnation().equals(incarnation));
    }

    private @Nullable Expiry lastExpiry() {
        if (state.phase() instanceof Killing killing) {
            return killing.expiry();
        }
        return state.phase() instanceof Expired expired ? expired.expiry() : null;
    }

    private boolean isExiting() {
        return state.phase() instanceof GuardPhase.Exited
                || state.phase() instanceof Killing killing && killing.exits();
    }

    private void set(@Nullable GuardSession session) {
        state = state.with(session);
    }

    private void deny(Refusal reason, String detail) {
        denial = new Denial(reason, detail);
    }

    private boolean isDenied(Optional<Denial> found) {
        denial = found.orElse(null);
        return found.isPresent();
    }
}
