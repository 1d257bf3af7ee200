package dev.holdfast.view.overview;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.core.health.Finding;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.AccessReports;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Notice;
import dev.holdfast.view.read.PromisedGuests;
import dev.holdfast.view.read.SlowDisks;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The present overview with what the nodes say of their disks, certificates and versions, and their notices. */
public record ClusterStatus(Overview overview, List<Notice> notices) {

    /** @param isShort leave out the outages, the versions and the notices */
    public static ClusterStatus read(ClusterConfig config, Supplier<ClusterAccess> connect, boolean isShort) {
        // Meanwhile: a machine that is off is waited for.
        FutureTask<List<SlowDisk>> disks = new FutureTask<>(() -> SlowDisks.of(config));
        Thread.ofVirtual().start(disks);
        CompletableFuture<List<Notice>> notices = CompletableFuture.supplyAsync(
                () -> isShort ? List.of() : Notice.of(config), Thread::startVirtualThread);
        CompletableFuture<List<Finding>> certificates = CompletableFuture.supplyAsync(
                () -> AccessReports.findings(AccessReports.of(config, config.nodes()), Instant.now()),
                Thread::startVirtualThread);
        CompletableFuture<Versions> versions = CompletableFuture.supplyAsync(
                () -> isShort ? Versions.UNKNOWN : Versions.ask(config), Thread::startVirtualThread);
        try (ClusterAccess access = connect.get()) {
            Overview overview = OverviewReader.read(access, !isShort);
            boolean standsStill = overview.age() == null || !overview.age().isZero();
            PromisedGuests promised = standsStill ? PromisedGuests.ask(config) : PromisedGuests.NONE;
            List<Finding> reported = Stream.concat(found(disks).stream(), certificates.join().stream())
                    .toList();
            List<Notice> readings =
                    isShort ? List.of() : DiskReadings.notices(overview, () -> TransfersUnderWay.read(access));
            return new ClusterStatus(
                    overview.reporting(reported).with(versions.join()).with(promised),
                    Stream.of(
                                    notices.join().stream(),
                                    versions.join().notice().stream(),
                                    overview.promiseNotice().filter(_ -> !isShort).stream(),
                                    readings.stream())
                            .flatMap(Function.identity())
                            .toList());
        }
    }

    private static List<Finding> found(FutureTask<List<SlowDisk>> disks) {
        try {
            return disks.get().stream().map(SlowDisk::finding).toList();
        } catch (ExecutionException failed) {
            throw Failure.failed(
                    "cannot ask the nodes about their disks: "
                            + failed.getCause().getMessage(),
                    failed);
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }
}
