package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** What an administrator does during a soak, often in the middle of a fault. */
@NullMarked
record SoakCommands(TestCluster cluster, SoakGuests guests, RandomFaults faults) {

    /** For how long a node runs on promises before it is given up. */
    static final Duration ON_PROMISES = Timing.DEFAULT.silenceUntilFenced();

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String EXTRA_DISK = "extra.raw";

    private LabNodes nodes() {
        return (LabNodes) cluster.machines();
    }

    /** The database's node loses the log, and is given up while the database still serves. */
    void endPromises() {
        GuestState guest = guests.plain();
        String node = guest.lastWriter().node();
        faults.outages().cutOff(node, Traffic.KAFKA);
        Waiting.pause(ON_PROMISES);
        cluster.holdfast(0, "fence", "end-promises", node);
        await(guest, "runs elsewhere", now -> !now.lastWriter().node().equals(node));
    }

    /** The node has lost the log, so its administrator wrongly believes that the other hosts are off. */
    void tryTakeover(String node) {
        faults.outages().cutOff(node, Traffic.KAFKA);
        assertThat(nodes().lab()
                        .start(node, "holdfast takeover --others-are-off")
                        .await(1))
                .contains("the old cluster is not gone");
    }

    /** No receipt gives a row up here, so the last copy must hold them all. */
    void stopAndLoseItsNode() {
        GuestState guest = guests.plain();
        String node = guest.lastWriter().node();
        cluster.holdfast(0, "guest", "stop", guest.name());
        await(
                guest,
                "has its last copy elsewhere",
                now -> !now.mayRunOn(node) && now.onlyHolder().isEmpty());
        nodes().cutPower(node);
        cluster.holdfast(0, "guest", "start", guest.name());
        await(guest, "runs elsewhere", now -> !now.lastWriter().node().equals(node));
    }

    /** Someone changes a guest by hand, and the folder of guest files undoes that. */
    void applyFolder() {
        String name = guests.plain().name();
        Path folder = nodes().data().resolveSibling("guest-files");
        try {
            String spec = cluster.holdfast(0, "guest", "show", name, "--with-passwords");
            Files.writeString(Files.createDirectories(folder).resolve(name + ".yaml"), spec);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        cluster.holdfast(0, "guest", "set", name, "restart.maxRestarts=99");
        cluster.holdfast(1, "apply", folder.toString(), "--check");
        cluster.holdfast(0, "apply", folder.toString());
        cluster.holdfast(0, "apply", folder.toString(), "--check");
    }

    /** The mirrored VM gets a disk, loses it, gets it back, and loses it for good. */
    void addAndDeleteDisk() {
        GuestState guest = guests.mirrored();
        String name = guest.name();
        cluster.holdfast(0, "guest", "add-disk", name, EXTRA_DISK, "8MiB");
        restart(guest);
        takeDiskOut(guest);
        cluster.holdfast(0, "guest", "attach-disk", name, EXTRA_DISK);
        takeDiskOut(guest);
        restart(guest);
        cluster.holdfast(0, "guest", "delete-disk", name, EXTRA_DISK, "--yes");
        await(guest, "has no unused disk", now -> now.unusedDisks().isEmpty());
    }

    /** The disks of a mirrored VM change only at its start. */
    private void restart(GuestState guest) {
        cluster.holdfast(0, "guest", "switchover", guest.name(), "--cold", "--wait");
        guests.awaitProtected();
    }

    private void takeDiskOut(GuestState guest) {
        cluster.holdfast(0, "guest", "set", guest.name(), "machine.disks=[{file: system.raw}]");
        await(guest, "has an unused disk", now -> now.unusedDisks().containsKey(EXTRA_DISK));
    }

    private void await(GuestState guest, String what, Predicate<GuestState> condition) {
        cluster.await(
                guest.name() + " " + what,
                PATIENCE,
                () -> cluster.state()
                        .map(state -> state.guests().get(guest.name()))
                        .filter(condition)
                        .isPresent());
    }
}
