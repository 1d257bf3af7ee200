package dev.holdfast.simulator.world;

import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.Plans;
import dev.holdfast.simulator.world.engine.Chance;
import java.util.List;
import java.util.stream.Collectors;

/** A machine's part in planned work: what it reports, and that it goes off or reboots when it is told to. */
final class Host {

    /** Null while it reports nothing. */
    Usage capacity;

    UpsStatus ups = UpsStatus.NONE;

    private final Machine machine;
    private HostReport filed;
    private Life filedBy;

    Host(Machine machine) {
        this.machine = machine;
    }

    void report(Life life) {
        if (capacity == null) {
            return;
        }
        HostReport report = new HostReport(
                machine.name,
                life.incarnation(),
                new HostFacts(capacity, true, true, List.of(), ups, null),
                null,
                life.running.now().keySet().stream()
                        .filter(life.world.usage::containsKey)
                        .collect(Collectors.toMap(guest -> guest, life.world.usage::get)),
                0,
                null);
        if (!report.equals(filed) || life != filedBy) {
            filed = report;
            filedBy = life;
            life.guestReports.file(report);
        }
        Plans plans = life.world.committed().plans();
        RollingReboot reboot = plans.reboot();
        if (plans.stop() != null && plans.stop().switchesOff(machine.name, life.incarnation())
                || reboot != null
                        && reboot.stage() == RollingReboot.Stage.REBOOTING
                        && reboot.node().equals(machine.name)
                        && reboot.boot() == life.incarnation().boot()) {
            life.in(Chance.SECOND, () -> cycle(life));
        }
    }

    private void cycle(Life life) {
        if (life.holdsLease() && life.world.now() + 10 * Chance.SECOND < life.world.chaosEnds()) {
            life.stop();
            life.world.in(2 * Chance.SECOND, machine::powerOff);
            life.world.in(life.world.chance.millis(3_000, 10_000), () -> {
                machine.powerOn();
                machine.start();
            });
        }
    }
}
