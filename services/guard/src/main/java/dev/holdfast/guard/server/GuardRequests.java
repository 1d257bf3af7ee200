package dev.holdfast.guard.server;

import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guard.GuardPhase;
import dev.holdfast.core.guard.GuardSession;
import dev.holdfast.core.guard.GuardState;
import dev.holdfast.core.guard.GuardState.Denial;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.guard.protocol.Frames;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.guard.protocol.Request;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Answers the requests of the node's services. Those that concern the lease become inputs of the {@link GuardShell}. */
@NullMarked
final class GuardRequests {

    private final GuardShell guard;
    private final GuardShell.Parts parts;
    private final GuestTable guests;
    private final Presence presence;
    private final HeldRoles roles = new HeldRoles();

    /** That of the last feeding that was accepted. */
    private @Nullable TimeLeft lease;

    GuardRequests(GuardShell guard, GuardShell.Parts parts) {
        this.guard = guard;
        this.parts = parts;
        this.guests = parts.guests();
        this.presence = guard.presence;
    }

    void handle(Connection peer, long id, Request request) {
        guard.take(new GuardInput.OtherRequest());
        Asker asker = reply -> peer.send(id, reply);
        if (request instanceof Request.Hello hello) {
            greet(peer, hello, asker);
        } else if (peer.process() == null) {
            asker.refuse(Refusal.INVALID, "say hello first");
        } else {
            answer(peer, request, asker, parts.clock().now());
        }
    }

    private void answer(Connection peer, Request request, Asker asker, Duration now) {
        switch (request) {
            case Request.Hello hello -> greet(peer, hello, asker);
            case Request.Begin begin -> begin(peer, begin, asker);
            case Request.Resume _ -> resume(peer, asker);
            case Request.BeforeHeartbeat before -> announce(peer, before, asker);
            case Request.Arm arm -> arm(peer, arm, asker);
            case Request.Feed feed ->
                feed(
                        new GuardInput.Feed(peer.id(), feed.incarnation(), end(feed.lease()), feed.wd()),
                        feed.lease(),
                        asker);
            case Request.CheckIn checkIn -> checkIn(peer, checkIn.incarnation(), asker);
            case Request.PauseAsks pause -> confirm(new GuardInput.PauseAsks(peer.id(), pause.incarnation()), asker);
            case Request.GiveUp giveUp ->
                confirm(new GuardInput.GiveUp(peer.id(), giveUp.incarnation(), giveUp.why()), asker);
            case Request.Acknowledge expired -> confirm(new GuardInput.Acknowledge(expired.incarnation()), asker);
            case Request.EndGuests end -> endGuests(end, asker);
            case Request.GuestsEnded ended -> done(() -> presence.guestsEnded(ended.incarnation()), asker);
            case Request.Disarm disarm -> disarm(peer, disarm.incarnation(), asker);
            case Request.Start start -> start(start.order(), asker, now);
            case Request.Stop stop -> guests.stop(stop, asker, now);
            case Request.ListGuests _ -> asker.answer(new Reply.Guests(guests.view(now)));
            case Request.Freeze freeze -> guests.freeze(freeze, asker, now);
            case Request.Thaw thaw -> guests.thaw(thaw.guest(), asker);
            case Request.AddHelper helper -> addHelper(helper.process(), asker);
            case Request.RemoveHelper helper -> done(() -> guard.helpers.remove(helper.process()), asker);
            case Request.AskDevice _ ->
                parts.device().describe(!(guard.state().phase() instanceof GuardPhase.Killing), asker);
            case Request.TestDevice test -> testDevice(peer, test, asker, now);
            case Request.AskStatus _ -> asker.answer(new Reply.Status(status(now)));
            case Request.AskPresent _ -> asker.answer(new Reply.Present(presence.present()));
            case Request.MayRun mayRun -> presence.mayRun(mayRun.incarnation(), mayRun.guests(), asker);
            case Request.KeepFloor floor ->
                asker.answer(new Reply.Floor(presence.keepFloor(floor.guest(), floor.epoch())));
            case Request.AskRunning _ -> asker.answer(new Reply.Running(presence.running(), roles.at(now)));
            case Request.HoldRoles held -> done(() -> roles.name(peer, held.roles(), now), asker);
            case Request.SetPeers set -> setPeers(set.peers(), asker, now);
            case Request.KnowPeer know ->
                done(() -> parts.exchange().knowPeer(know.node(), know.contact(), now), asker);
            case Request.WatchDisks disks -> done(() -> guard.disks.watch(disks), asker);
            case Request.AskPromises _ -> answerPromises(null, asker, now);
        }
    }

    /** A connection has ended, for whatever reason. */
    void closed(Connection peer) {
        roles.closed(peer);
        guard.services.closed(peer);
        boolean wasConnected = guard.state().phase() instanceof GuardPhase.Armed;
        guard.take(new GuardInput.Disconnected(peer.id()));
        if (wasConnected && guard.state().phase() instanceof GuardPhase.AwaitingServices) {
            parts.log().say("the services have ended: the guests run on while the lease lasts");
        }
        presence.closed(peer);
    }

    private void greet(Connection peer, Request.Hello hello, Asker asker) {
        if (hello.version() != Frames.VERSION) {
            asker.refuse(Refusal.INVALID, "version: the guard speaks " + Frames.VERSION + ", not " + hello.version());
            return;
        }
        peer.greeted(hello.role(), hello.process());
        GuardIdentity identity = parts.identity();
        String kind = parts.device().exists() ? Reply.Welcome.WITH_DEVICE : Reply.Welcome.KIND;
        asker.answer(new Reply.Welcome(Frames.VERSION, identity.node(), identity.machine(), identity.process(), kind));
    }

    private void begin(Connection peer, Request.Begin begin, Asker asker) {
        if (isTaken(new GuardInput.Begin(peer.id(), begin.present().incarnation()), asker)) {
            done(() -> presence.begin(begin.present()), asker);
        }
    }

    private void resume(Connection peer, Asker asker) {
        if (isTaken(new GuardInput.Resume(peer.id()), asker)) {
            guard.services.holdsLease(peer);
            GuardSession session = guard.state().guarded();
            parts.log().say(session.incarnation() + " is resumed by " + peer.role() + " (" + peer.process() + ")");
            asker.answer(new Reply.Resumed(
                    presence.present(), session.services().announced().seq()));
        }
    }

    private void announce(Connection peer, Request.BeforeHeartbeat before, Asker asker) {
        Optional<Denial> denial = guard.take(new GuardInput.Announce(peer.id(), before.incarnation(), before.notice()));
        // A device that takes no feeding withholds no heartbeat: the feeding of the services reports it.
        if (!isRefused(denial.filter(found -> found.reason() != Refusal.INVALID), asker)) {
            Duration now = parts.clock().now();
            answerPromises(parts.exchange().contactToTell(now), asker, now);
        }
    }

    private void answerPromises(@Nullable GuardContact contact, Asker asker, Duration now) {
        GuardState state = guard.state();
        GuardReport report = new GuardReport(
                guard.heard(), state.isCovered(now), parts.exchange().paths(now), contact);
        Duration unacknowledged =
                state.isGuarding() ? state.guarded().announcedLease().unacknowledged(now) : Duration.ZERO;
        asker.answer(new Reply.Promises(
                new PromiseStatus(report, untilDeadline(now), unacknowledged, state.isOnPromises(now))));
    }

    private void setPeers(PeerList list, Asker asker, Duration now) {
        try {
            GuardState.Peers peers = parts.exchange().setPeers(list, now);
            guard.carriers.nodeIsAt(list.address());
            confirm(new GuardInput.SetPeers(peers, list.refused()), asker);
        } catch (IOException failed) {
            asker.refuse(Refusal.INVALID, "cannot exchange promises: " + failed.getMessage());
        }
    }

    private void arm(Connection peer, Request.Arm arm, Asker asker) {
        boolean wasArmed = guard.state().isGuarding();
        Optional<Denial> denial =
                guard.take(new GuardInput.Arm(peer.id(), arm.incarnation(), end(arm.lease()), arm.wd()));
        if (denial.isEmpty() && !wasArmed) {
            guard.services.holdsLease(peer);
            parts.log()
                    .say("armed for " + arm.incarnation() + " by " + peer.role() + " (" + peer.process() + "), WD "
                            + arm.wd());
        }
        answerFeeding(denial, arm.lease(), asker);
    }

    private void feed(GuardInput.Feed feed, TimeLeft fedWith, Asker asker) {
        answerFeeding(guard.take(feed), fedWith, asker);
    }

    private void answerFeeding(Optional<Denial> denial, TimeLeft fedWith, Asker asker) {
        if (!isRefused(denial, asker)) {
            lease = fedWith;
            asker.answer(new Reply.Fed(untilDeadline(parts.clock().now())));
        }
    }

    private void checkIn(Connection peer, Incarnation incarnation, Asker asker) {
        if (isTaken(new GuardInput.CheckIn(incarnation), asker)) {
            done(() -> guard.services.checkedIn(peer), asker);
        }
    }

    private void endGuests(Request.EndGuests end, Asker asker) {
        guard.take(new GuardInput.StopNode(end.incarnation()));
        presence.endGuests(end.incarnation(), end.why(), guests.isEmpty(), asker);
    }

    private void disarm(Connection peer, Incarnation incarnation, Asker asker) {
        if (isTaken(new GuardInput.Disarm(peer.id(), incarnation, guests.size()), asker)) {
            done(() -> parts.log().say("disarmed, " + incarnation + " ended cleanly"), asker);
        }
    }

    private void start(StartOrder order, Asker asker, Duration now) {
        if (isRefused(guard.state().denialOfStart(order.incarnation(), now), asker)) {
            return;
        }
        if (parts.device().isTested()) {
            asker.refuse(Refusal.NOT_ARMED, "the watchdog device is being tested");
            return;
        }
        parts.log().say("starting " + order.guest() + ", epoch " + order.epoch());
        guests.start(order, this::isStillPermitted, asker, now);
    }

    /** On the launcher's thread, just before the operating system is asked. */
    private boolean isStillPermitted(StartOrder order) {
        return guard.state()
                .denialUnlessArmed(order.incarnation(), parts.clock().now())
                .isEmpty();
    }

    private void addHelper(ProcessIdentity helper, Asker asker) {
        if (!guard.state().isGuarding()) {
            asker.refuse(Refusal.NOT_ARMED, "helpers can be named only while armed");
        } else if (guard.helpers.add(helper)) {
            asker.answer(new Reply.Done());
        } else {
            asker.refuse(Refusal.INVALID, "helper: " + Helpers.LIMIT + " are named already");
        }
    }

    private void testDevice(Connection peer, Request.TestDevice test, Asker asker, Duration now) {
        if (!isRefused(guard.state().denialUnlessArmedBy(peer.id(), test.incarnation(), now), asker)) {
            parts.device().test(test.begins(), guests.size(), asker);
        }
    }

    private GuardStatus status(Duration now) {
        GuardState state = guard.state();
        GuardStatus.State phase = switch (state.phase()) {
            case GuardPhase.Unarmed _, GuardPhase.Exited _ -> GuardStatus.State.UNARMED;
            case GuardPhase.Guarding _ -> GuardStatus.State.ARMED;
            case GuardPhase.Killing _ -> GuardStatus.State.KILLING;
            case GuardPhase.Expired _ -> GuardStatus.State.EXPIRED;
        };
        return new GuardStatus(
                phase,
                state.newest(),
                untilDeadline(now),
                state.isGuarding() ? now.minus(state.guarded().services().checkedInAt()) : Duration.ZERO,
                guests.size(),
                parts.identity().parentDeathSignal(),
                guard.lastExpiry(),
                state.isGuarding() && lease != null ? left(lease) : Duration.ZERO);
    }

    private Duration untilDeadline(Duration now) {
        return guard.state().phase() instanceof GuardPhase.Guarding guarding
                ? guarding.deadline().minus(now)
                : Duration.ZERO;
    }

    /** On the lease clock, which is read first: a pause between the two readings then shortens the lease. */
    private Duration end(TimeLeft time) {
        Duration now = parts.clock().now();
        return now.plus(left(time));
    }

    private Duration left(TimeLeft time) {
        return time.at(parts.machine().read());
    }

    private void confirm(GuardInput input, Asker asker) {
        if (isTaken(input, asker)) {
            asker.answer(new Reply.Done());
        }
    }

    private static void done(Runnable work, Asker asker) {
        work.run();
        asker.answer(new Reply.Done());
    }

    /** Sends the refusal if it is not. */
    private boolean isTaken(GuardInput input, Asker asker) {
        return !isRefused(guard.take(input), asker);
    }

    private static boolean isRefused(Optional<Denial> denial, Asker asker) {
        denial.ifPresent(found -> asker.refuse(found.reason(), found.detail()));
        return denial.isPresent();
    }
}
