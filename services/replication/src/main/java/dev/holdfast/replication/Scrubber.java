package dev.holdfast.replication;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.host.process.Priority;
import dev.holdfast.messaging.ReportWriter;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.Scrub;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scrubs the volumes of one incarnation of this node, one at a time, and keeps the log informed of what it knows. */
public final class Scrubber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    private static final Duration LOOK = Duration.ofSeconds(5);
    /** After a start, guests boot and replicas catch up first. */
    private static final Duration FIRST_WAIT = Duration.ofMinutes(10);
    /** A report that the log does not show is filed again after so long, and a scrub that failed is tried again. */
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private final Owner owner;
    private final VolumeDriver driver;
    private final Supplier<Collection<GuestState>> guests;
    private final BooleanSupplier isSending;
    private final TopicWriter<ReplicaReport> topic;
    private final ReportWriter<ReplicaReport> reports;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final long begunAt = System.nanoTime();
    private final Map<ReplicaReport, Long> filedAt = new HashMap<>();
    private final Map<String, Long> failedAt = new HashMap<>();
    private long reportedAt = System.nanoTime();

    /**
     * @param guests as the log shows them by now
     * @param isSending whether this node sends a replica
     */
    public Scrubber(
            Owner owner,
            VolumeDriver driver,
            Supplier<Collection<GuestState>> guests,
            BooleanSupplier isSending,
            TopicWriter<ReplicaReport> topic) {
        this.owner = owner;
        this.driver = driver;
        this.guests = guests;
        this.isSending = isSending;
        this.topic = topic;
        this.reports = new ReportWriter<>(topic, ReplicaReport::guest, Scrubber::subjectOf, "scrub-reports");
    }

    private static Optional<?> subjectOf(ReplicaReport report) {
        return Optional.of(List.of(
                report.guest(), ((ReplicaReport.Scrubbed) report).check().live()));
    }

    public void begin() {
        Thread.ofPlatform().name("scrub").daemon().start(this::run);
    }

    private void run() {
        Priority.lowerThread();
        while (closed.getCount() > 0) {
            try {
                await(LOOK);
                longestUncheckedFirst().forEach(this::scrub);
                report();
            } catch (CancellationException closing) {
                return;
            } catch (RuntimeException failed) {
                LOG.warn("the scrub failed, and is tried again", failed);
            }
        }
    }

    private List<String> longestUncheckedFirst() {
        Map<String, Instant> ended = new HashMap<>();
        guests.get().forEach(guest -> scrubOf(guest).ifPresent(scrub -> ended.put(guest.name(), scrub.lastEnded())));
        return ended.keySet().stream().sorted(Comparator.comparing(ended::get)).toList();
    }

    private Optional<Scrub> scrubOf(GuestState guest) {
        return driver.scrub(guest.spec().storageName());
    }

    /** The volumes before it may have taken days, so the guest is looked up only now. */
    private void scrub(String name) {
        failedAt.values().removeIf(at -> hasPassed(AGAIN, at));
        Optional<GuestState> guest = known(name).filter(_ -> !failedAt.containsKey(name));
        try {
            if (guest.isPresent()) {
                scrubOf(guest.get()).orElseThrow().run(orderFor(guest.get()));
            }
        } catch (CancellationException closing) {
            throw closing;
        } catch (IOException | RuntimeException failed) {
            LOG.warn("the scrub of {} is tried again later: {}", name, Failure.describe(failed));
            failedAt.put(name, System.nanoTime());
        }
    }

    private Optional<GuestState> known(String name) {
        return guests.get().stream().filter(guest -> guest.name().equals(name)).findFirst();
    }

    private Scrub.Order orderFor(GuestState guest) {
        return orderFor(
                guest,
                owner.node(),
                InstantSource.system(),
                new ScrubPace(System::nanoTime, () -> driver.isBusy() || isSending.getAsBoolean(), this::rest),
                id -> known(guest.name()).map(now -> mayName(now, id)).orElse(true),
                !hasPassed(FIRST_WAIT, begunAt));
    }

    /** Adds what the log says of that node's copy. */
    static Scrub.Order orderFor(
            GuestState guest,
            String node,
            InstantSource clock,
            Pace pace,
            Predicate<String> isNamed,
            boolean onlyIfAsked) {
        Mirror mirror = guest.completeMirror()
                .or(() -> guest.previousCopy().map(PreviousCopy::mirror))
                .filter(each -> each.node().equals(node))
                .orElse(null);
        return new Scrub.Order(clock, pace, guest.hasNewestVolumeOn(node), mirror, isNamed, onlyIfAsked);
    }

    private static boolean mayName(GuestState guest, String id) {
        return guest.snapshots().stream()
                .anyMatch(named -> !named.isTaken() || named.snapshot().id().equals(id));
    }

    /** What a long pass finds is reported before it ends. */
    private void rest(Duration time) {
        if (hasPassed(LOOK, reportedAt)) {
            report();
        }
        await(time);
    }

    /** An interrupt would close a file in the middle of a healing write, so closing sends none. */
    private void await(Duration time) {
        try {
            if (!closed.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
        throw new CancellationException();
    }

    private void report() {
        reportedAt = System.nanoTime();
        filedAt.values().removeIf(at -> hasPassed(AGAIN, at));
        for (GuestState guest : guests.get()) {
            scrubOf(guest).ifPresent(scrub -> {
                report(guest, scrub, false);
                if (guest.hasNewestVolumeOn(owner.node())) {
                    report(guest, scrub, true);
                }
            });
        }
    }

    private void report(GuestState guest, Scrub scrub, boolean live) {
        try {
            CopyCheck check = scrub.result(owner.node(), live);
            ReplicaReport report = new ReplicaReport.Scrubbed(guest.name(), owner.incarnation(), check);
            if (!check.agreesWith(guest.replication().check(owner.node(), live))
                    && topic.carries(report)
                    && filedAt.putIfAbsent(report, System.nanoTime()) == null) {
                reports.file(report);
            }
        } catch (IOException unreadable) {
            LOG.debug("no result of the scrub of {}: {}", guest.name(), Failure.describe(unreadable));
        }
    }

    private static boolean hasPassed(Duration time, long since) {
        return System.nanoTime() - since > time.toNanos();
    }

    @Override
    public void close() {
        closed.countDown();
        reports.close();
    }
}
