package dev.holdfast.guard.server;

import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guard.Watch;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.ServicesWatch;
import dev.holdfast.guard.promise.PromiseExchange;
import dev.holdfast.guard.protocol.Frames;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.guard.protocol.Request;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.MachineClock;
import dev.holdfast.host.clock.TimeLeft;
import dev.holdfast.host.process.MarkerSearch;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides, in one thread, about feeding, starting and killing (rule R5). An unexpected exception is not handled
 * anywhere: it ends the guard's process, which kills the guests.
 */
final class Guard {

    private static final int KILLED_LISTED = 1000;
    /** Each renewal costs a call to the device and one for each address, so one that gains less is left out. */
    private static final Duration LEAST_RENEWAL = Duration.ofMillis(50);

    private final GuardIdentity identity;
    private final MachineClock machine;
    private final LeaseClock clock;
    private final ArmedFile armedFile;
    private final DeadlineAlarm alarm;
    private final Consumer<Reply.News> news;
    private final Presence presence;
    private final Log log;
    private final Helpers helpers = new Helpers();
    private final HeldRoles roles = new HeldRoles();
    private final ArmingServices services;
    private final DiskWatch disks;
    private final MarkerSearch markers;
    private GuestTable guests;
    private GuardDevice device;
    private PromiseExchange promises;
    private ServicesWatch servicesWatch;
    private Duration renewedTo = Duration.ZERO;
    /** Read by the launcher's thread. */
    private volatile Watch watch;

    /** Null also while an armed guard waits for its services to resume. */
    private Connection armedBy;

    /** That of the last feed that was accepted. */
    private TimeLeft lease;

    private Sweep sweep;
    private boolean ending;
    private String lastExpiry;

    Guard(
            GuardIdentity identity,
            MachineClock machine,
            LeaseClock clock,
            ArmedFile armedFile,
            DeadlineAlarm alarm,
            Consumer<Reply.News> news,
            Log log)
            throws IOException {
        this.identity = identity;
        this.machine = machine;
        this.clock = clock;
        this.armedFile = armedFile;
        this.alarm = alarm;
        this.news = news;
        this.presence = new Presence(news);
        this.log = log;
        this.services = new ArmingServices(identity.process(), log);
        this.disks = new DiskWatch(log::say);
        this.watch = new Watch.Unarmed(armedFile.read());
        this.markers = new MarkerSearch(identity.machine());
        this.sweep = new Sweep(identity.process(), markers, List.of(), clock.now());
    }

    void guards(GuestTable table, GuardDevice watchdog, PromiseExchange exchange) {
        this.guests = table;
        this.device = watchdog;
        this.promises = exchange;
    }

    /** Whether it was told to end and nothing is left to be guarded. */
    boolean isOver() {
        return ending && sweep == null;
    }

    void handle(Connection peer, long id, Request request) {
        Duration now = clock.now();
        expireIfDue(now);
        Asker asker = reply -> peer.send(id, reply);
        if (peer.process() == null && !(request instanceof Request.Hello)) {
            asker.refuse(Refusal.INVALID, "say hello first");
            return;
        }
        switch (request) {
            case Request.Hello hello -> greet(peer, hello, asker);
            case Request.Arm arm -> arm(peer, arm, asker, now);
            case Request.Feed feed -> feed(peer, feed, asker, now);
            case Request.CheckIn checkIn -> checkIn(peer, checkIn.incarnation(), asker, now);
            case Request.GiveUp giveUp -> giveUp(peer, giveUp, asker, now);
            case Request.Acknowledge acknowledge -> acknowledge(acknowledge.incarnation(), asker);
            case Request.Disarm disarm -> disarm(peer, disarm.incarnation(), asker);
            case Request.Start start -> start(start.order(), asker, now);
            case Request.Stop stop -> guests.stop(stop, asker, now);
            case Request.ListGuests _ -> asker.answer(new Reply.Guests(guests.view(now)));
            case Request.Freeze freeze -> guests.freeze(freeze, asker, now);
            case Request.Thaw thaw -> guests.thaw(thaw.guest(), asker);
            case Request.AddHelper helper -> addHelper(helper.process(), asker);
            case Request.RemoveHelper helper -> {
                helpers.remove(helper.process());
                asker.answer(new Reply.Done());
            }
            case Request.AskDevice _ -> device.describe(sweep == null, asker);
            case Request.TestDevice test -> testDevice(peer, test, asker, now);
            case Request.AskStatus _ -> asker.answer(new Reply.Status(status(now)));
            case Request.Begin begin -> begin(peer, begin, asker, now);
            case Request.AskPresent _ -> asker.answer(new Reply.Present(presence.present()));
            case Request.MayRun mayRun -> presence.mayRun(mayRun.incarnation(), mayRun.guests(), asker);
            case Request.KeepFloor floor ->
                asker.answer(new Reply.Floor(presence.keepFloor(floor.guest(), floor.epoch())));
            case Request.AskRunning _ -> asker.answer(new Reply.Running(presence.running(), roles.at(now)));
            case Request.HoldRoles held -> {
                roles.name(peer, held.roles(), now);
                asker.answer(new Reply.Done());
            }
            case Request.EndGuests end ->
                presence.endGuests(end.incarnation(), end.why(), guests.isEmpty(), asker);
            case Request.GuestsEnded ended -> {
                presence.guestsEnded(ended.incarnation());
                asker.answer(new Reply.Done());
            }
            case Request.BeforeHeartbeat before -> beforeHeartbeat(peer, before, asker, now);
            case Request.Resume _ -> resume(peer, asker, now);
            case Request.SetPeers set -> setPeers(set.peers(), asker, now);
            case Request.KnowPeer know -> {
                promises.knowPeer(know.node(), know.contact(), now);
                asker.answer(new Reply.Done());
            }
            case Request.PauseAsks pause -> {
                if (isHeartbeatOf(peer, pause.incarnation(), asker, now)) {
                    promises.pauseAsks();
                    asker.answer(new Reply.Done());
                }
            }
            case Request.WatchDisks named -> {
                disks.watch(named);
                asker.answer(new Reply.Done());
            }
            case Request.AskPromises _ -> answerPromises(promises.report(now), asker, now);
        }
    }

    /** A datagram of another guard has arrived. */
    void received(PromiseExchange.Arrival arrival) {
        Duration now = clock.now();
        expireIfDue(now);
        promises.received(arrival, watch instanceof Watch.Armed, now);
        renew(false, now);
    }

    /** A connection ended, for whatever reason. */
    void closed(Connection peer) {
        roles.closed(peer);
        services.closed(peer);
        // An incarnation that is being stopped is not resumed: its recovery starts nothing any more.
        if (peer == armedBy && holdsLease() && !presence.isEnding()) {
            armedBy = null;
            // From here on, the guard judges the disks itself.
            promises.resumeAsks();
            servicesWatch.ended();
            presence.awaitResume();
            log.say("the services have ended: the guests run on while the lease lasts");
            return;
        }
        if (peer == armedBy && watch instanceof Watch.Armed armed) {
            expire(armed, Lapse.CONNECTION_CLOSED, () -> "the connection of " + peer.role() + " ended", clock.now());
        }
        presence.closed(peer);
    }

    /** Whether it is armed and feeds itself. For services of an older release it is only a watchdog. */
    private boolean holdsLease() {
        return watch instanceof Watch.Armed && promises.holdsLease();
    }

    /** Kills what it guards and is over when that is proven. */
    void end(String why) {
        log.say("ending: " + why);
        ending = true;
        Duration now = clock.now();
        if (watch instanceof Watch.Armed armed) {
            expire(armed, Lapse.GUARD_ENDING, () -> why, now);
        } else if (sweep == null) {
            guests.endAll(now);
            sweep = newSweep(now);
        }
    }

    /** Does what is due. */
    void tick() {
        Duration now = clock.now();
        expireIfDue(now);
        if (holdsLease() && now.compareTo(promises.nextAsk()) >= 0) {
            renew(false, now);
            promises.ask(disks.judge(servicesWatch.look(now)), now);
            if (armedBy != null) {
                services.killIfHung(
                        servicesWatch.heartbeatHangs(now),
                        () -> servicesWatch.restartsRecovery((Watch.Armed) watch, now));
            }
        }
        guests.tick(now);
        if (sweep != null && now.compareTo(sweep.nextLook()) >= 0 && sweep.look(now) && guests.isEmpty()) {
            provenDead();
        }
        services.look(now);
    }

    /** Time until {@link #tick} has something to do; null if only an event can bring that. */
    Duration untilNext() {
        Duration now = clock.now();
        Duration next = guests.nextLook(now);
        next = earlier(next, sweep == null ? null : sweep.nextLook());
        next = earlier(next, services.nextLook());
        next = earlier(next, holdsLease() ? promises.nextAsk() : null);
        next = earlier(next, watch instanceof Watch.Armed armed ? armed.deadline() : null);
        return next == null ? null : next.minus(now);
    }

    private static Duration earlier(Duration one, Duration other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.compareTo(other) <= 0 ? one : other;
    }

    private void greet(Connection peer, Request.Hello hello, Asker asker) {
        if (hello.version() != Frames.VERSION) {
            asker.refuse(
                    Refusal.INVALID, "version: the guard speaks " + Frames.VERSION + ", not " + hello.version());
            return;
        }
        peer.greeted(hello.role(), hello.process());
        String kind = device.exists() ? Reply.Welcome.WITH_DEVICE : Reply.Welcome.KIND;
        asker.answer(new Reply.Welcome(Frames.VERSION, identity.node(), identity.machine(), identity.process(), kind));
    }

    private void testDevice(Connection peer, Request.TestDevice test, Asker asker, Duration now) {
        if (isArmedBy(peer, test.incarnation(), asker, now)) {
            device.test(test.begins(), guests.size(), asker);
        }
    }

    /** Refuses unless that connection has armed or resumed that incarnation. */
    private boolean isArmedBy(Connection peer, Incarnation incarnation, Asker asker, Duration now) {
        Watch.Step.Denied denied = watch.startDenied(incarnation, now);
        if (denied != null) {
            asker.refuse(denied.reason(), denied.detail());
        } else if (peer != armedBy) {
            refuseOtherConnection(asker);
        }
        return denied == null && peer == armedBy;
    }

    private void begin(Connection peer, Request.Begin begin, Asker asker, Duration now) {
        if (watch instanceof Watch.Armed armed) {
            asker.refuse(Refusal.ALREADY_ARMED, "incarnation " + armed.incarnation() + " is armed");
            return;
        }
        presence.begin(peer, begin.present());
        promises.begin(begin.present());
        servicesWatch = new ServicesWatch(now);
        asker.answer(new Reply.Done());
    }

    private void resume(Connection peer, Asker asker, Duration now) {
        if (!holdsLease()) {
            asker.refuse(Refusal.NOT_ARMED, "no incarnation waits for its services");
        } else if (armedBy != null) {
            asker.refuse(Refusal.ALREADY_ARMED, "the services of incarnation " + watch.newest() + " are still connected");
        } else {
            armedBy = peer;
            services.armed(peer.process());
            servicesWatch.spoke(now);
            presence.resume(peer);
            if (watch.checkIn(watch.newest(), now) instanceof Watch.Step.To(Watch next)) {
                watch = next;
            }
            log.say(watch.newest() + " is resumed by " + peer.role() + " (" + peer.process() + ")");
            asker.answer(new Reply.Resumed(presence.present(), servicesWatch.lastSeq()));
        }
    }

    /** Refuses unless that connection has begun or resumed the present incarnation. */
    private boolean isHeartbeatOf(Connection peer, Incarnation incarnation, Asker asker, Duration now) {
        if (!presence.isHeldBy(peer, incarnation)) {
            asker.refuse(Refusal.OTHER_INCARNATION, "incarnation " + incarnation + " is not the current one");
            return false;
        }
        servicesWatch.spoke(now);
        return true;
    }

    private void beforeHeartbeat(Connection peer, Request.BeforeHeartbeat before, Asker asker, Duration now) {
        if (!isHeartbeatOf(peer, before.incarnation(), asker, now)) {
            return;
        }
        if (watch instanceof Watch.Armed && !promises.holdsLease()) {
            asker.refuse(Refusal.INVALID, "announce the first heartbeat before arming");
        } else if (watch instanceof Watch.Armed armed && ServicesWatch.isRecoverySilent(armed, now)) {
            asker.refuse(Refusal.RECOVERY_SILENT, "the recovery service does not check in");
        } else {
            servicesWatch.announced(before.notice(), now);
            GuardReport report = promises.beforeHeartbeat(before.notice(), now);
            renew(false, now);
            answerPromises(report, asker, now);
        }
    }

    private void answerPromises(GuardReport report, Asker asker, Duration now) {
        Duration left = watch instanceof Watch.Armed armed ? armed.deadline().minus(now) : null;
        asker.answer(new Reply.Promises(promises.status(report, left, now)));
    }

    private void setPeers(PeerList peers, Asker asker, Duration now) {
        try {
            promises.setPeers(peers, now);
            asker.answer(new Reply.Done());
        } catch (IOException failed) {
            asker.refuse(Refusal.INVALID, "cannot exchange promises: " + failed.getMessage());
        }
    }

    private void arm(Connection peer, Request.Arm arm, Asker asker, Duration now) {
        if (ending) {
            asker.refuse(Refusal.GUARD_ENDING, "the guard is shutting down");
            return;
        }
        if (peer == armedBy && watch instanceof Watch.Armed armed && armed.incarnation().equals(arm.incarnation())) {
            // It was armed, but the disk was so slow that the answer came too late.
            feed(peer, new Request.Feed(arm.incarnation(), arm.lease(), arm.wd()), asker, now);
            return;
        }
        Watch.Step step = watch.arm(arm.incarnation(), left(arm.lease()), arm.wd(), now);
        boolean dead = sweep == null && guests.isEmpty();
        if (step instanceof Watch.Step.To && !dead) {
            step = new Watch.Step.Denied(Refusal.GUESTS_ALIVE, "processes of guests are not yet proven dead");
        }
        if (step instanceof Watch.Step.To && presence.isHeldBy(peer, arm.incarnation()) && promises.isOutdated(left(arm.lease()))) {
            promises.fed(left(arm.lease()), arm.wd(), now);
            step = new Watch.Step.Denied(Refusal.LEASE_TOO_SHORT, "the lease has changed since this feeding");
        }
        if (step instanceof Watch.Step.To) {
            armedFile.write(arm.incarnation());
            // After the disk, which may be slow: the timer of a device runs from here on.
            step = device.feed(step, now);
            if (step instanceof Watch.Step.Denied) {
                device.stop();
            }
        }
        if (step instanceof Watch.Step.To) {
            armedBy = peer;
            services.armed(peer.process());
            if (!presence.isHeldBy(peer, arm.incarnation())) {
                promises.begin(null);
            }
            log.say("armed for " + arm.incarnation() + " by " + peer.role() + " (" + peer.process() + "), WD "
                    + arm.wd());
        }
        take(step, arm.lease(), arm.wd(), asker, now);
    }

    private void feed(Connection peer, Request.Feed feed, Asker asker, Duration now) {
        if (watch instanceof Watch.Armed && peer != armedBy) {
            refuseOtherConnection(asker);
            return;
        }
        if (holdsLease()) {
            Watch.Step.Denied denied = watch.startDenied(feed.incarnation(), now);
            denied = denied != null ? denied : Watch.outOfRange(left(feed.lease()), feed.wd());
            take(denied != null ? denied : new Watch.Step.To(watch), feed.lease(), feed.wd(), asker, now);
        } else {
            Watch.Step step = watch.feed(feed.incarnation(), left(feed.lease()), feed.wd(), now);
            take(device.feed(step, now), feed.lease(), feed.wd(), asker, now);
        }
    }

    private void take(Watch.Step step, TimeLeft fedWith, Duration wd, Asker asker, Duration now) {
        Watch.Step taken = step;
        if (step instanceof Watch.Step.To(Watch.Armed next)) {
            watch = next;
            lease = fedWith;
            if (promises.holdsLease()) {
                promises.fed(left(fedWith), wd, now);
                taken = renew(true, now);
            }
            keepUntil((Watch.Armed) watch, now);
        }
        switch (taken) {
            case Watch.Step.Denied denied -> asker.refuse(denied.reason(), denied.detail());
            case Watch.Step.To _ -> asker.answer(new Reply.Fed(((Watch.Armed) watch).deadline().minus(now)));
        }
    }

    /** Feeds itself, as far as the lease that it holds allows. */
    private Watch.Step renew(boolean always, Duration now) {
        Watch.Armed next = holdsLease() ? promises.renewed((Watch.Armed) watch, device.exists(), now).orElse(null) : null;
        Duration gain = next == null ? Duration.ZERO : next.deadline().minus(renewedTo);
        if (next == null || !always && !gain.isNegative() && gain.compareTo(LEAST_RENEWAL) < 0) {
            return new Watch.Step.To(watch);
        }
        Watch.Step step = device.feed(new Watch.Step.To(next), now);
        if (step instanceof Watch.Step.To(Watch.Armed fed)) {
            renewedTo = next.deadline();
            watch = fed;
            keepUntil(fed, now);
        }
        return step;
    }

    private void keepUntil(Watch.Armed armed, Duration now) {
        guests.fedUntil(armed.deadline());
        alarm.setIn(armed.deadline().minus(now));
    }

    private Duration left(TimeLeft lease) {
        return lease.at(machine.read());
    }

    private void checkIn(Connection peer, Incarnation incarnation, Asker asker, Duration now) {
        switch (watch.checkIn(incarnation, now)) {
            case Watch.Step.Denied denied -> asker.refuse(denied.reason(), denied.detail());
            case Watch.Step.To(Watch next) -> {
                watch = next;
                services.checkedIn(peer);
                asker.answer(new Reply.Done());
            }
        }
    }

    private void giveUp(Connection peer, Request.GiveUp giveUp, Asker asker, Duration now) {
        Watch.Step.Denied denied = watch.startDenied(giveUp.incarnation(), now);
        if (denied != null) {
            // One that was never armed is over with that.
            if (!(watch instanceof Watch.Armed)) {
                presence.end(giveUp.incarnation());
            }
            asker.refuse(denied.reason(), denied.detail());
        } else if (peer != armedBy) {
            refuseOtherConnection(asker);
        } else {
            expire((Watch.Armed) watch, Lapse.GIVEN_UP, giveUp::why, now);
            asker.answer(new Reply.Done());
        }
    }

    private void acknowledge(Incarnation incarnation, Asker asker) {
        if (watch instanceof Watch.Expired expired && expired.incarnation().equals(incarnation)) {
            watch = expired.acknowledge();
            services.returned();
            asker.answer(new Reply.Done());
        } else {
            asker.refuse(Refusal.OTHER_INCARNATION, "incarnation " + incarnation + " is not the one that expired");
        }
    }

    private void disarm(Connection peer, Incarnation incarnation, Asker asker) {
        Watch.Step.Denied denied = watch.startDenied(incarnation, clock.now());
        if (denied != null) {
            asker.refuse(denied.reason(), denied.detail());
        } else if (peer != armedBy) {
            refuseOtherConnection(asker);
        } else if (!guests.isEmpty()) {
            asker.refuse(Refusal.GUESTS_ALIVE, guests.size() + " guests are not yet proven dead");
        } else {
            watch = new Watch.Unarmed(incarnation);
            device.stop();
            armedBy = null;
            alarm.clear();
            presence.end(incarnation);
            log.say("disarmed, " + incarnation + " ended cleanly");
            asker.answer(new Reply.Done());
        }
    }

    private static void refuseOtherConnection(Asker asker) {
        asker.refuse(Refusal.NOT_THE_ARMING_CONNECTION, "another connection armed the guard");
    }

    private void start(StartOrder order, Asker asker, Duration now) {
        Watch.Step.Denied denied = watch.startDenied(order.incarnation(), now);
        if (denied != null) {
            asker.refuse(denied.reason(), denied.detail());
            return;
        }
        if (presence.isEnding()) {
            asker.refuse(Refusal.NOT_ARMED, "the node is being stopped");
            return;
        }
        if (device.isTested()) {
            asker.refuse(Refusal.NOT_ARMED, "the watchdog device is being tested");
            return;
        }
        log.say("starting " + order.guest() + ", epoch " + order.epoch());
        guests.start(order, this::stillPermitted, asker, now);
    }

    /** On the launcher's thread, just before the operating system is asked. */
    private boolean stillPermitted(StartOrder order) {
        return watch.startDenied(order.incarnation(), clock.now()) == null;
    }

    private void addHelper(ProcessIdentity helper, Asker asker) {
        if (!(watch instanceof Watch.Armed)) {
            asker.refuse(Refusal.NOT_ARMED, "helpers can be named only while armed");
        } else if (helpers.add(helper)) {
            asker.answer(new Reply.Done());
        } else {
            asker.refuse(Refusal.INVALID, "helper: " + Helpers.LIMIT + " are named already");
        }
    }

    private void expireIfDue(Duration now) {
        if (watch instanceof Watch.Armed armed && armed.isOver(now)) {
            if (promises.holdsLease()) {
                expire(armed, Lapse.LEASE_OVER, () -> "no heartbeat was acknowledged in time, and too few guards promised", now);
            } else {
                expire(armed, Lapse.NOT_FED, () -> "not fed for WD " + armed.wd() + (device.exists() ? " less 1 s" : ""), now);
            }
        }
    }

    /** Kills first of all: whatever else is said or written can wait. */
    private void expire(Watch.Armed armed, Lapse cause, Supplier<String> why, Duration now) {
        // From here on the launcher starts nothing.
        watch = armed.expire(cause, "", now);
        sweep = newSweep(now);
        sweep.look(now);
        guests.endAll(now);
        String detail = why.get();
        watch = armed.expire(cause, detail, now);
        armedBy = null;
        alarm.clear();
        services.expired(now);
        disks.rest();
        lastExpiry = "incarnation " + armed.incarnation() + ": " + detail;
        log.say("expired (" + cause + "), " + lastExpiry + "; killing " + sweep.killed().size() + " processes");
        news.accept(new Reply.Expiring(armed.incarnation(), cause, detail));
        presence.end(armed.incarnation());
    }

    private void provenDead() {
        device.stop();
        List<ProcessIdentity> killed = new ArrayList<>(sweep.killed());
        sweep = null;
        helpers.clear();
        log.say("nothing is left of any guest; killed: " + killed);
        if (watch instanceof Watch.Expired expired) {
            List<ProcessIdentity> listed = killed.subList(0, Math.min(killed.size(), KILLED_LISTED));
            news.accept(
                    new Reply.Expired(expired.incarnation(), expired.cause(), expired.detail(), listed));
        }
    }

    private Sweep newSweep(Duration now) {
        List<ProcessIdentity> named = guests.mains();
        named.addAll(helpers.all());
        return new Sweep(identity.process(), markers, named, now);
    }

    private GuardStatus status(Duration now) {
        Watch present = watch;
        boolean armed = present instanceof Watch.Armed;
        GuardStatus.State state =
                switch (present) {
                    case Watch.Unarmed _ ->
                        sweep == null ? GuardStatus.State.UNARMED : GuardStatus.State.KILLING;
                    case Watch.Armed _ -> GuardStatus.State.ARMED;
                    case Watch.Expired _ ->
                        sweep == null ? GuardStatus.State.EXPIRED : GuardStatus.State.KILLING;
                };
        return new GuardStatus(
                state,
                present.newest(),
                armed ? ((Watch.Armed) present).deadline().minus(now) : Duration.ZERO,
                armed ? now.minus(((Watch.Armed) present).checkedIn()) : Duration.ZERO,
                guests.size(),
                identity.parentDeathSignal(),
                lastExpiry,
                armed ? left(lease) : Duration.ZERO);
    }
}
