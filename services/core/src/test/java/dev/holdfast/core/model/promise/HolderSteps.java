package dev.holdfast.core.model.promise;

import dev.holdfast.core.model.Model;
import dev.holdfast.core.model.promise.Setting.Fault;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** What x can do next. Its guard takes the steps of {@code guard.server.Guard}, and its services those of {@code Beating}. */
final class HolderSteps {
    private final Setting setting;
    private final Rules rules;
    private final Reader reader;
    private final Duration late;
    private final List<PromiseTimes> times;

    HolderSteps(Setting setting, Rules rules, Reader reader) {
        this.setting = setting;
        this.rules = rules;
        this.reader = reader;
        this.late = setting.late();
        this.times = setting.timings().stream().map(rules::times).toList();
    }

    /** Its first heartbeat was sent, stored and acknowledged just now. */
    World beginning(List<Witness> witnesses) {
        Timing timing = setting.timings().getFirst();
        GuardLease lease = GuardLease.first(new HeartbeatNotice(1, 0, timing.lease(), times.getFirst()));
        Holder x = new Holder(
                new Holder.Guard(lease, null, null, Duration.ZERO, !setting.has(Fault.UNARMED)),
                new Holder.Services(1, 0, false, null, null, timing.lease(), 0, null));
        World world = new World(x, witnesses, new World.Known(timing.leaseAndWd(), Reader.FIRST_VERSION, false));
        return setting.has(Fault.UNARMED) ? world : fed(world, new Holder.Feeding(timing.lease(), timing.wd()));
    }

    /** Whether its guard can handle a request or a datagram now. */
    boolean guardWorks(World world) {
        Holder.Guard guard = world.x().guard();
        return guard.looked() == null && (!guard.hasExpired() || !rules.isExpiryFinal());
    }

    void steps(World world, Model.Steps<World> steps) {
        if (world.x().services() == null) {
            return;
        }
        guard(world, steps);
        if (setting.has(Fault.SLOW_LOG) || setting.timings().size() > 1) {
            heartbeats(world, steps);
            log(world, steps);
            feedings(world, steps);
        }
    }

    private void guard(World world, Model.Steps<World> steps) {
        Holder.Guard guard = world.x().guard();
        if (guard.looked() != null && guard.deadIn().compareTo(late) > 0) {
            steps.to(
                    "x feeds its device",
                    world.with(
                            guard.with(guard.looked(), null, guard.lease().wd().plus(late))));
        }
        if (guardWorks(world) && guard.deadline() != null) {
            steps.to("x's guard looks at its lease", renewed(world));
            if (!guard.started()) {
                steps.to(
                        "x starts a guest",
                        world.with(new Holder.Guard(guard.lease(), guard.deadline(), null, guard.deadIn(), true)));
            }
            if (isSupervisorBehind(guard)) {
                steps.to(
                        "x's supervisor learns the deadline",
                        world.with(guard.with(
                                guard.deadline(), null, guard.deadline().plus(late))));
            }
        }
    }

    private boolean isSupervisorBehind(Holder.Guard guard) {
        return !setting.has(Fault.DEVICE)
                && guard.deadline() != null
                && guard.deadIn().compareTo(guard.deadline().plus(late)) > 0;
    }

    /** Without a device the supervisor kills a guard that stands still. It goes by the last deadline that it was told. */
    World renewed(World world) {
        Holder.Guard guard = world.x().guard();
        if (guard.deadline() == null) {
            return world;
        }
        boolean hasDevice = setting.has(Fault.DEVICE);
        return rules.deadline(world.lease(), rules.needed(world.witnesses().size()), hasDevice)
                .map(deadline -> deadline.isNegative() ? Duration.ZERO : deadline)
                .map(deadline -> hasDevice
                        ? guard.with(guard.deadline(), deadline, guard.deadIn())
                        : guard.with(
                                deadline,
                                null,
                                deadline.isZero() ? guard.deadIn() : later(guard.deadIn(), deadline.plus(late))))
                .map(world::with)
                .orElse(world);
    }

    private void heartbeats(World world, Model.Steps<World> steps) {
        Holder.Services services = world.x().services();
        if (services.announced()) {
            steps.to("x sends the heartbeat", sent(world));
        } else if (guardWorks(world) && !hasLapsed(world)) {
            announce(world, services.timing(), "x announces a heartbeat", steps);
            // A change of the settings takes longer than the supervisor's next question.
            if (services.timing() + 1 < setting.timings().size()
                    && !isSupervisorBehind(world.x().guard())) {
                announce(world, services.timing() + 1, "x announces its next timing", steps);
            }
        }
        if (setting.has(Fault.RESUMES) && world.x().guard().deadline() != null) {
            Holder.Beat orphan = services.flying() == null
                    ? services.orphan()
                    : services.flying().withoutWorth(false);
            steps.to(
                    "a new process resumes x",
                    world.with(new Holder.Services(
                            rules.incarnationOfNewProcess(),
                            services.timing(),
                            false,
                            null,
                            orphan,
                            Duration.ZERO,
                            Holder.Services.NONE,
                            null)));
        }
    }

    /** Until the guard is armed, the services make the end of the lease final. */
    private static boolean hasLapsed(World world) {
        return world.x().guard().deadline() == null
                && world.x().services().earned().isZero();
    }

    /** All heartbeats of one timing have one number. The acknowledgement of the newest one on the log may not have come yet. */
    private void announce(World world, int timing, String words, Model.Steps<World> steps) {
        Holder.Services services = world.x().services();
        for (int ackedSeq : new int[] {0, services.landed() + 1}) {
            HeartbeatNotice notice = new HeartbeatNotice(
                    timing + 1, ackedSeq, setting.timings().get(timing).lease(), times.get(timing));
            World told = renewed(world.with(world.x()
                            .guard()
                            .with(rules.beforeHeartbeat(world.x().guard().lease(), notice))))
                    .with(new Holder.Services(
                            services.incarnation(),
                            timing,
                            true,
                            services.flying(),
                            services.orphan(),
                            services.earned(),
                            services.landed(),
                            services.feeding()));
            steps.to(words, setting.has(Fault.HELD_UP) && timing != services.timing() ? told : sent(told));
        }
    }

    private World sent(World world) {
        Holder.Services services = world.x().services();
        Duration lease = setting.timings().get(services.timing()).lease();
        Holder.Beat beat = new Holder.Beat(services.incarnation(), services.timing(), lease, false);
        World next = world.with(new Holder.Services(
                services.incarnation(),
                services.timing(),
                false,
                beat,
                services.orphan(),
                Collections.min(List.of(services.earned(), lease)),
                services.landed(),
                services.feeding()));
        return setting.has(Fault.SLOW_LOG) ? next : landed(next);
    }

    private void log(World world, Model.Steps<World> steps) {
        Holder.Services services = world.x().services();
        if (services.flying() != null) {
            steps.to("x's heartbeat is on the log", landed(world));
        }
        if (services.orphan() != null) {
            steps.to(
                    "x's old heartbeat is on the log",
                    reader.afterBeat(world, services.orphan()).with(services.withOrphan(null)));
        }
    }

    private World landed(World world) {
        Holder.Services services = world.x().services();
        Holder.Beat beat = services.flying();
        Holder.Beat orphan =
                services.orphan() == null ? null : services.orphan().withoutWorth(true);
        Duration earned = hasLapsed(world) ? Duration.ZERO : later(services.earned(), beat.worth());
        return reader.afterBeat(world, beat)
                .with(new Holder.Services(
                        services.incarnation(),
                        services.timing(),
                        services.announced(),
                        null,
                        orphan,
                        earned,
                        beat.timing(),
                        services.feeding()));
    }

    private void feedings(World world, Model.Steps<World> steps) {
        Holder.Services services = world.x().services();
        if (services.feeding() != null) {
            if (guardWorks(world)) {
                steps.to("x's guard takes the feeding", fed(world.with(services.with(null)), services.feeding()));
            }
        } else if (services.landed() != Holder.Services.NONE) {
            Duration wd = Collections.min(List.of(
                    setting.timings().get(services.timing()).wd(),
                    setting.timings().get(services.landed()).wd()));
            Holder.Feeding feeding = new Holder.Feeding(services.earned(), wd);
            boolean mayFeed = services.earned().compareTo(wd) > 0;
            if (mayFeed && setting.has(Fault.HELD_UP)) {
                steps.to("x sees that it may feed", world.with(services.with(feeding)));
            } else if (mayFeed && guardWorks(world)) {
                steps.to("x feeds its guard", fed(world, feeding));
            }
        }
    }

    /** The first feeding that is not outdated arms the guard. */
    private World fed(World world, Holder.Feeding feeding) {
        Holder.Guard guard = world.x().guard();
        boolean arms = guard.deadline() == null && rules.mayArm(guard.lease(), feeding);
        Holder.Guard armed = arms ? guard.with(feeding.wd(), null, feeding.wd().plus(late)) : guard;
        return renewed(world.with(armed.with(rules.fed(guard.lease(), feeding))));
    }

    private static Duration later(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
