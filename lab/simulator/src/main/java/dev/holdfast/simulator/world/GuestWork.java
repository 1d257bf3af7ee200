package dev.holdfast.simulator.world;

import dev.holdfast.core.agent.GuestDuty;
import dev.holdfast.core.agent.GuestHost;
import dev.holdfast.core.agent.GuestRunner;
import dev.holdfast.core.agent.StartRule;
import dev.holdfast.core.agent.StartRule.Verdict;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.world.engine.Chance;
import dev.holdfast.simulator.world.engine.Trap;
import dev.holdfast.simulator.world.storage.Content;
import dev.holdfast.simulator.world.storage.Volume;
import java.util.ArrayDeque;
import java.util.Deque;

/** What one life does for one guest, one thing after the other: the product's runner on a simulated host. */
final class GuestWork {

    private static final long LOOK_AGAIN = 50 * Chance.MILLI;
    private static final long PID = 1;

    private final Life life;
    private final World world;
    private final String guest;
    private final GuestDuty duty;
    private final GuestRunner runner;
    private final Deque<Runnable> queue = new ArrayDeque<>();
    private boolean busy;
    /** The run that is shut down from inside; null for none. */
    private StartGuest shuttingDown;

    GuestWork(Life life, String guest) {
        this.life = life;
        this.world = life.world;
        this.guest = guest;
        this.duty = new GuestDuty(
                guest, life.machine.name, life.incarnation(), life.running, life.machine.clock::witness);
        this.runner = new GuestRunner(duty, this::judge, new Host());
    }

    void start(StartGuest order) {
        take(() -> runner.start(order));
    }

    void stop(StopGuest order) {
        take(() -> runner.stop(order));
    }

    void exited(long epoch) {
        boolean orderly = shuttingDown != null && shuttingDown.epoch() == epoch;
        take(() -> duty.ended(epoch, "ended")
                .map(end -> orderly && end instanceof GuestReport.GuestStopped stopped ? stopped.afterShutdown() : end)
                .ifPresent(life.guestReports::file));
    }

    void shutsDown() {
        shuttingDown = duty.present();
    }

    /** It lives and does not answer for so long. */
    void reboots(LifeSign sign, long nanos) {
        life.in(0, () -> take(() -> {
            StartGuest order = duty.present();
            if (order != null && world.reportsReadiness) {
                life.guestReports.file(new GuestReport.GuestAlive(
                        guest, order.epoch(), life.machine.name, life.incarnation(), life.machine.clock.witness(), sign, "simulated"));
                life.in(nanos, () -> probe(order));
            }
        }));
    }

    void nodeStops() {
        take(() -> {
            if (!world.parts.oneAfterTheOther() && duty.present() == null && life.running.contains(guest)) {
                life.guestReports.file(duty.stopped(life.running.now().get(guest), true, "node stops"));
            } else {
                runner.nodeStopping("node stops");
            }
        });
    }

    private void take(Runnable next) {
        if (!world.parts.oneAfterTheOther()) {
            next.run();
            return;
        }
        queue.add(next);
        goOn();
    }

    private void goOn() {
        while (!busy && !queue.isEmpty()) {
            queue.poll().run();
        }
    }

    private void done() {
        busy = false;
        goOn();
    }

    private Verdict judge(StartGuest order, StartRule.Facts facts) {
        Verdict verdict = world.parts.judgeStart(order, facts);
        world.rule(switch (verdict) {
            case Verdict.Start _ -> "R9_ACCEPTED";
            case Verdict.Refuse _ -> "R9_REFUSED";
            case Verdict.NotMine _ -> "R9_NOT_MINE";
            case Verdict.Repeated _ -> "R9_REPEATED";
        });
        return verdict;
    }

    private void launch(StartGuest order) {
        Volume volume = life.machine.disk.volume(guest);
        if (order.newVolume()) {
            volume.makeFolder();
        }
        String problem = volume.damage == null ? prepareVolume(order) : null;
        if (volume.damage != null && (volume.live != null || volume.newest() != null)) {
            life.guestReports.file(duty.damaged(order, volume.damage));
            done();
        } else if (volume.damage != null) {
            life.guestReports.file(duty.noVolume(order, volume.damage));
            done();
        } else if (problem != null) {
            boolean nothingThere = !order.newVolume() && life.machine.disk.volume(guest).newest() == null;
            life.guestReports.file(nothingThere
                    ? duty.noVolume(order, problem)
                    : volume.live == null && world.hasNewestRules ? duty.damaged(order, problem) : duty.notStarted(order, true, problem));
            done();
        } else if (life.machine.refusesStarts) {
            world.struck(Fault.NODE_REFUSES);
            life.guestReports.file(((GuestReport.StartFailed) duty.notStarted(order, true, "no bridge br1")).asUnready());
            done();
        } else if (life.machine.guard == null) {
            // Whether it runs only the end of this incarnation can tell.
            life.guardLost();
        } else {
            life.machine.guard.start(order, life.incarnation(), refusal ->
                    life.in(world.chance.millis(1, 3), () -> answered(order, refusal)));
        }
    }

    private String prepareVolume(StartGuest order) {
        Volume volume = life.machine.disk.volume(guest);
        if (order.replacement() != null && !world.rollbacks.carryOut(life.machine, order)) {
            return "the snapshot to roll back to is not here";
        }
        if (!order.newVolume()) {
            return volume.live == null ? "there is no live volume" : null;
        }
        if (volume.live != null && volume.live != Content.EMPTY) {
            return "the volume of the new guest is not empty";
        }
        volume.live = Content.EMPTY;
        return null;
    }

    private void answered(StartGuest order, Refusal refusal) {
        if (refusal == null) {
            started(order, PID);
        } else {
            runner.startRefused(order, refusal, refusal.name());
        }
        done();
    }

    private void started(StartGuest order, long pid) {
        reportOnceRunning(order, duty.started(order, pid));
    }

    private void reportOnceRunning(StartGuest order, GuestReport started) {
        GuardProcess guard = life.machine.guard;
        if (order.incoming() != null && (guard == null || !guard.guests().runs(guest, order.epoch()))) {
            return;
        }
        if (order.incoming() != null && guard.guests().waits(guest)) {
            life.in(LOOK_AGAIN, () -> reportOnceRunning(order, started));
            return;
        }
        life.guestReports.file(started);
        probe(order);
    }

    private void probe(StartGuest order) {
        life.in(world.chance.millis(20, 300), () -> take(() -> {
            if (duty.present() == order) {
                boolean silent = life.machine.silentGuestsUntil > world.now();
                if (silent) {
                    world.struck(Fault.GUEST_SILENT);
                }
                file(order, !silent && !life.machine.clients.hangs(order.epoch()));
            }
        }));
    }

    /** Reports what the log does not know of the live volume here. */
    void lookAtVolume(GuestState known) {
        Volume volume = life.machine.disk.volume(guest);
        String node = life.machine.name;
        boolean hasFailed = volume.damage != null && duty.present() != null && !known.isDamagedOn(node);
        boolean isBack = volume.damage == null && volume.live != null && known.lastWriter() != null
                && (known.awaitsVolumeOn(node)
                        || !known.liveCopies().contains(node) && known.phase() instanceof GuestPhase.Running);
        if (hasFailed || isBack) {
            life.guestReports.file(duty.volumeChecked(volume.damage));
        }
    }

    void health(boolean answering) {
        take(() -> {
            if (duty.present() != null) {
                file(duty.present(), answering);
            }
        });
    }

    private void file(StartGuest order, boolean answering) {
        life.guestReports.file(new GuestReport.GuestHealth(
                guest, order.epoch(), life.machine.name, life.incarnation(), life.machine.clock.witness(),
                answering, answering ? "answers" : "silent"));
    }

    private void stopIt(StopGuest order) {
        if (life.machine.guard == null) {
            life.guardLost();
            return;
        }
        busy = true;
        life.machine.guard.guests().stop(guest, order.epoch(), refusal -> life.in(world.chance.millis(1, 3), () -> {
            runner.stopAnswered(order, refusal, GuestRunner.provesDeath(refusal) ? order.reason() : refusal.name());
            done();
        }));
    }

    /** The simulated disk, guard and log. A start takes time here, and the services may stand still or die during it. */
    private final class Host implements GuestHost {

        @Override
        public long floor() {
            return life.machine.disk.floors.getOrDefault(guest, 0L);
        }

        @Override
        public void raiseFloor(long epoch) {
            if (world.parts.filesStartFloor()) {
                life.machine.disk.floors.put(guest, epoch);
            }
        }

        @Override
        public Permit permit() {
            return life.permit();
        }

        @Override
        public Presence find(long epoch) {
            GuardProcess guard = life.machine.guard;
            if (!world.parts.oneAfterTheOther() || guard != null && !guard.guests().has(guest, epoch)) {
                return new Presence.Absent();
            }
            if (guard == null) {
                return new Presence.Unknown("the guard is gone");
            }
            return guard.guests().runs(guest, epoch) ? new Presence.Running(PID) : new Presence.Changing();
        }

        @Override
        public void after(Step step, Runnable next) {
            switch (step) {
                case ACCEPTED -> {
                    busy = true;
                    life.act(Trap.Place.BEFORE_START, next);
                }
                case ANNOUNCED -> life.in(world.chance.millis(1, 8), next);
            }
        }

        @Override
        public void start(StartGuest order) {
            launch(order);
        }

        @Override
        public void adopt(StartGuest order, long pid) {
            started(order, pid);
        }

        @Override
        public void stop(StopGuest order, StartGuest present) {
            stopIt(order);
        }

        @Override
        public void file(GuestReport report) {
            life.guestReports.file(report);
        }

        @Override
        public void fileEnd(GuestReport end) {
            life.guestReports.file(end);
        }

        @Override
        public void warn(String message) {
            // A simulated node keeps no log file.
        }

        @Override
        public void later(Runnable task) {
            life.in(LOOK_AGAIN, () -> take(task));
        }
    }
}
