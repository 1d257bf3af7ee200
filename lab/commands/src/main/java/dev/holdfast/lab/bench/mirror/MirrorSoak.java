package dev.holdfast.lab.bench.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.process.Command;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** Migrates a machine under load and ends its mirror, again and again. Then it kills the cluster, and compares the two copies. */
record MirrorSoak(MirroredMachine machine, Consumer<Fields> results) {
    private static final Duration BETWEEN_STEPS = Duration.ofSeconds(13);

    void run(Duration length) throws IOException {
        machine.stop();
        machine.start();
        machine.mirror();
        Fields figures;
        try (Committer client = machine.load()) {
            int steps = 0;
            for (long begun = System.nanoTime(); System.nanoTime() - begun < length.toNanos(); steps++) {
                if (steps % 3 == 2) {
                    machine.unmirror();
                } else {
                    machine.migrate();
                }
                machine.cluster()
                        .tell("  on " + machine.owner() + ", mirrored on " + machine.mirror() + ", " + client.commits()
                                + " commits");
                Waiting.pause(BETWEEN_STEPS);
            }
            figures = machine.judged(
                    Fields.of("what", "soak")
                            .and("minutes", length.toMinutes())
                            .and("steps", steps)
                            .and("commits", client.commits()),
                    client);
        }
        results.accept(figures.and("differences", areEqual() ? 0 : 1));
    }

    private boolean areEqual() throws IOException {
        try (MonitorDialog qemu = new MonitorDialog(machine.sockets().people(), MirroredMachine.PATIENCE)) {
            qemu.ask("stop", "{}");
        }
        GuestState guest = machine.guest();
        Mirror mirror = guest.completeMirror().orElseThrow(() -> Failure.failed("the mirror is lost"));
        machine.cluster().local().killAll();
        VolumeDriver driver = DirectoryDriver.open(
                machine.cluster().local().folder().node(mirror.node()).volumes());
        Snapshot newest = driver.newest(guest.name()).orElseThrow().snapshot();
        driver.promote(guest.name(), new LiveOrigin(mirror.epoch() + 1, newest.ownerIncarnation(), newest.id()));
        new MirrorStore(driver, guest.name()).complete(mirror, newest, mirror.epoch() + 1);
        return Command.of(
                        "cmp",
                        machine.disk(guest.lastWriter().node()).toString(),
                        machine.disk(mirror.node()).toString())
                .within(MirroredMachine.PATIENCE)
                .run()
                .succeeded();
    }
}
