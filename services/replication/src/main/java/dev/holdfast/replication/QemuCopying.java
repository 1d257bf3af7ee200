package dev.holdfast.replication;

import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.qemu.monitor.DirtyBitmaps;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.qemu.monitor.QemuMessage;
import dev.holdfast.storage.volume.RunningDisks;
import dev.holdfast.storage.volume.TrackedDisks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * One copy of a machine's disks by QEMU (backup jobs and dirty bitmaps: docs/interop/bitmaps.rst of QEMU). All begin in one
 * transaction, together with a bitmap for each disk that notes what is written from then on. The bitmap bears the name of the
 * snapshot, so that it counts only if that snapshot was stored: nothing has to be remembered here, and a service that ends at
 * any moment leaves nothing that could be mistaken. With QEMU its bitmaps end too.
 */
final class QemuCopying implements RunningDisks.Copying {

    /** Begins the names of jobs, nodes and bitmaps that are ours. */
    private static final String OURS = "holdfast-";

    /** Of any disk: the memory of an image does not depend on it. */
    private static final long LARGEST_DISK = 64L << 40;

    private static final Duration LOOK = Duration.ofMillis(5);
    private static final Duration LAZIEST_LOOK = Duration.ofMillis(100);
    private static final Duration CANCELLED_WITHIN = Duration.ofSeconds(10);
    private static final Duration LONGEST_STALL = Duration.ofMinutes(1);

    /** Otherwise its disks may not be its own yet, or not any more; or it stands still as a write to one has failed. */
    private static final Set<String> HAS_ITS_DISKS = Set.of("running", "paused", "suspended", "guest-panicked");
    private static final Set<String> MEMORY_STAYS = Set.of("none", "completed", "failed", "cancelled");

    private final MonitorDialog qemu;
    private final Map<String, String> devices;
    /** The mark from which on a disk is copied, by its file. */
    private final UnaryOperator<String> since;
    private final PauseLog pauses;
    private final List<String> backups = new ArrayList<>();

    private QemuCopying(MonitorDialog qemu, Map<String, String> devices, UnaryOperator<String> since, PauseLog pauses) {
        this.pauses = pauses;
        this.qemu = qemu;
        this.devices = devices;
        this.since = since;
    }

    /** @param devices QEMU's name of each disk, by its file */
    static QemuCopying begin(MonitorDialog qemu, Map<String, String> devices, UnaryOperator<String> since, PauseLog pauses)
            throws IOException {
        QemuCopying copying = new QemuCopying(qemu, devices, since, pauses);
        try {
            copying.tidy();
            copying.requireDisks();
            for (String file : devices.keySet()) {
                copying.bitmaps(file).keepOnly(since.apply(file));
            }
            return copying;
        } catch (IOException | RuntimeException failed) {
            qemu.close();
            throw failed;
        }
    }

    private DirtyBitmaps bitmaps(String file) {
        return new DirtyBitmaps(qemu, devices.get(file));
    }

    private String status() throws IOException {
        return qemu.ask("query-status", "{}").text("status").orElse("");
    }

    private void requireDisks() throws IOException {
        String status = status();
        if (!HAS_ITS_DISKS.contains(status)) {
            throw new IOException("the machine is not ready to be copied (QEMU: " + status + ")");
        }
        String migration = qemu.ask("query-migrate", "{}").text("status").orElse("none");
        if (!MEMORY_STAYS.contains(migration)) {
            // It could not hand over its disks while a copy of them is being made.
            throw new IOException("the machine is moving to another node");
        }
    }

    /** While a job runs, its filter stands in for the drive and hides the drive's bitmaps. */
    static void endLeftJobs(MonitorDialog qemu) throws IOException {
        new QemuCopying(qemu, Map.of(), null, null).endJobs();
    }

    /** Ends the jobs of ours that are there, and closes their images. */
    private void tidy() throws IOException {
        endJobs();
        for (String device : devices.values()) {
            qemu.tell("blockdev-del", node(device));
        }
    }

    private static String node(String device) {
        return "{\"node-name\":\"%s\"}".formatted(OURS + device);
    }

    private void endJobs() throws IOException {
        long end = System.nanoTime() + CANCELLED_WITHIN.toNanos();
        for (List<QemuMessage> jobs = jobs(); !jobs.isEmpty(); jobs = jobs()) {
            for (QemuMessage job : jobs) {
                String id = "{\"id\":%s}".formatted(MonitorDialog.quoted(job.text("id").orElseThrow()));
                qemu.tell(isConcluded(job) ? "job-dismiss" : "job-cancel", id);
            }
            if (System.nanoTime() > end) {
                throw new IOException("QEMU has not finished an earlier copy of the disks");
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    private List<QemuMessage> jobs() throws IOException {
        return qemu.ask("query-jobs", "{}").innermost().stream()
                .filter(job -> job.text("id").orElse("").startsWith(OURS))
                .toList();
    }

    private static boolean isConcluded(QemuMessage job) {
        return job.text("status").orElse("").equals("concluded");
    }

    @Override
    public OptionalLong written(String file) throws IOException {
        Long bytes = bitmaps(file).written().get(since.apply(file));
        return bytes == null ? OptionalLong.empty() : OptionalLong.of(bytes);
    }

    @Override
    public void prepare(String file, Path image, boolean whole) throws IOException {
        String device = devices.get(file);
        // What is below it could be anything, so QEMU has to write down zeros too. Nobody needs it after a loss of power.
        qemu.ask("blockdev-add", """
                {"driver":"qcow2","node-name":"%s","cache":{"no-flush":true},\
                "file":{"driver":"file","filename":%s},"backing":{"driver":"null-co","size":%d,"read-zeroes":false}}""".formatted(
                OURS + device, MonitorDialog.quoted(image.toString()), LARGEST_DISK));
        String extent = whole
                ? "\"sync\":\"full\""
                : "\"sync\":\"bitmap\",\"bitmap-mode\":\"never\",\"bitmap\":\"%s\"".formatted(bitmaps(file).name(since.apply(file)));
        backups.add("""
                {"type":"blockdev-backup","data":{"job-id":"%s","device":"%s","target":"%1$s","auto-dismiss":false,%s}}"""
                .formatted(OURS + device, device, extent));
    }

    @Override
    public void begin(long epoch, long sequence) throws IOException {
        requireDisks();
        List<String> actions = new ArrayList<>();
        devices.keySet().forEach(file -> actions.add(bitmaps(file).adding(TrackedDisks.markOf(epoch, sequence))));
        actions.addAll(backups);
        qemu.ask("transaction", "{\"actions\":[" + String.join(",", actions) + "]}");
    }

    /** Meanwhile each write of the machine waits until QEMU has copied what it replaces. */
    @Override
    public void await() throws IOException {
        PauseLog.Entry slowed = pauses.begin();
        try {
            awaitJobs();
        } finally {
            slowed.end();
        }
    }

    private void awaitJobs() throws IOException {
        String progress = "";
        long moved = System.nanoTime();
        long look = LOOK.toNanos();
        while (true) {
            List<QemuMessage> jobs = jobs();
            if (jobs.size() < backups.size()) {
                throw new IOException("the copy of the disks was cancelled from outside");
            }
            for (QemuMessage job : jobs) {
                if (job.text("error").isPresent()) {
                    throw new IOException("QEMU could not copy the disks: " + job.text("error").get());
                }
            }
            if (jobs.stream().allMatch(QemuCopying::isConcluded)) {
                endJobs();
                for (String device : devices.values()) {
                    // Only now QEMU writes down where in the image everything is.
                    qemu.ask("blockdev-del", node(device));
                }
                return;
            }
            requireDisks();
            if (!jobs.toString().equals(progress)) {
                progress = jobs.toString();
                moved = System.nanoTime();
            } else if (System.nanoTime() - moved > LONGEST_STALL.toNanos()) {
                throw new IOException("the copy of the disks has made no progress for " + LONGEST_STALL.toSeconds() + " s");
            }
            LockSupport.parkNanos(look);
            look = Math.min(look * 2, LAZIEST_LOOK.toNanos());
        }
    }

    @Override
    public void close() {
        try (qemu) {
            tidy();
        } catch (IOException gone) {
            // With the machine, or the next copy ends what is left.
        }
    }
}
