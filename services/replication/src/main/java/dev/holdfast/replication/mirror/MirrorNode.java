package dev.holdfast.replication.mirror;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.replication.datapath.ControlChannel;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.VolumeDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What mirrors and live migrations use of their node.
 *
 * @param known a guest as the log shows it by now, which may be old
 * @param carries whether the schemas in force can hold a report
 * @param isLogSilent whether this node's heartbeats wait for the log
 * @param clock the node's witness clock
 */
public record MirrorNode(
        String name,
        VolumeDriver driver,
        Supplier<Path> runFolder,
        Peers peers,
        Function<String, Optional<GuestState>> known,
        Consumer<ReplicaReport> reports,
        Predicate<ReplicaReport> carries,
        BooleanSupplier isLogSilent,
        Supplier<Duration> clock) {

    MirrorStore store(String volume) {
        return new MirrorStore(driver, volume);
    }

    MachineSockets sockets(String guest) {
        return MachineSockets.of(runFolder.get(), guest);
    }

    /** The open live migration to that epoch. */
    Optional<Migration> migration(String guest, long epoch) {
        return known.apply(guest)
                .flatMap(GuestState::openMigration)
                .filter(open -> open.target().epoch() == epoch);
    }

    void report(StartGuest run, long epoch, Outcome outcome, String reason) {
        reports.accept(
                new ReplicaReport.MigrationReport(run.guest(), run.node(), run.incarnation(), epoch, outcome, reason));
    }

    /** For people. */
    static String reason(Exception failed) {
        return ControlChannel.reason(failed);
    }
}
