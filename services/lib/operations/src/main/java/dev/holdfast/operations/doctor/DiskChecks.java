package dev.holdfast.operations.doctor;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.host.process.Command;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** How quick and how full the disks of a node on this machine are. */
final class DiskChecks {

    private static final long FEW_BYTES = 2L << 30;
    private static final long TOO_FEW_BYTES = 512L << 20;
    private static final double FEW = 0.10;
    private static final double TOO_FEW = 0.03;

    private static final int ANSWERS_WITHIN_SECONDS = 2;
    private static final String SEE_TO_DISK =
            "check 'dmesg' and 'smartctl -a'. Replace the disk, or replace the host with 'node replace'";

    private DiskChecks() {}

    /** A disk of which its node says that it keeps it waiting. */
    static Check slow(SlowDisk disk) {
        return Check.fail("disk", disk.node(), disk.text(), "milliseconds", SEE_TO_DISK);
    }

    /**
     * Whether the disk takes a write soon. By another process: one that hangs on a disk cannot end, and neither could this one
     * with a thread that does.
     */
    private static boolean answers(Path folder) {
        Path file = folder.resolve("doctor-probe.tmp");
        try {
            boolean answers = !Command.of("dd", "if=/dev/zero", "of=" + file, "bs=8", "count=1", "conv=fsync")
                    .within(Duration.ofSeconds(ANSWERS_WITHIN_SECONDS))
                    .run()
                    .timedOut();
            if (answers) {
                Files.deleteIfExists(file);
            }
            return answers;
        } catch (IOException noSuchProgram) {
            return true;
        }
    }

    static List<Check> of(String node, NodeFolder folder, Duration beat) {
        List<Check> checks = new ArrayList<>();
        if (!answers(folder.kafka())) {
            return List.of(Check.fail("fsync", node, "the disk of " + folder.kafka() + " does not answer",
                    "within " + ANSWERS_WITHIN_SECONDS + " s", SEE_TO_DISK));
        }
        checks.add(fsync(node, folder.kafka(), beat));
        checks.add(room(node, folder, folder.kafka(), "the log"));
        if (!sameStore(folder.kafka(), folder.volumes())) {
            checks.add(room(node, folder, folder.volumes(), "volumes"));
        }
        return checks;
    }

    private static Check fsync(String node, Path folder, Duration beat) {
        try {
            return judged(node, FsyncTimes.measure(folder), beat);
        } catch (IOException failed) {
            return Check.fail("fsync", node, "cannot be measured: " + failed, "writable", "check the folder " + folder);
        }
    }

    /** Every beat is made durable on two disks before it is acknowledged, beside all else that the broker writes. */
    static Check judged(String node, List<Duration> sorted, Duration beat) {
        Duration median = sorted.get(sorted.size() / 2);
        Duration longest = sorted.getLast();
        boolean slow = median.compareTo(beat.dividedBy(10)) > 0 || longest.compareTo(beat) > 0;
        Verdict verdict = median.compareTo(beat) > 0 ? Verdict.FAIL : slow ? Verdict.WARN : Verdict.OK;
        return Check.of(verdict, "fsync", node,
                "median " + millis(median) + ", longest " + millis(longest) + " of " + sorted.size(),
                "median " + DurationText.of(beat.dividedBy(10)) + ", longest " + DurationText.of(beat)
                        + " (10 % and 100 % of the heartbeat interval)",
                "use a faster disk for " + node + ", reduce the load on the disk, or run 'settings set --profile careful'");
    }

    private static Check room(String node, NodeFolder folder, Path part, String what) {
        return LargestFiles.addTo(space("disk", node, part, what), folder, sameStore(folder.root(), part) ? folder.root() : part);
    }

    private static Check space(String name, String node, Path folder, String what) {
        try {
            FileStore store = Files.getFileStore(folder);
            return judged(name, node, what, store.getUsableSpace(), store.getTotalSpace());
        } catch (IOException failed) {
            return Check.fail(name, node, what + ": cannot read the free space: " + failed, "there", "check the folder " + folder);
        }
    }

    static Check judged(String name, String node, String what, long free, long total) {
        double share = total == 0 ? 1 : (double) free / total;
        Verdict verdict = free < TOO_FEW_BYTES || share < TOO_FEW ? Verdict.FAIL
                : free < FEW_BYTES || share < FEW ? Verdict.WARN : Verdict.OK;
        return Check.of(verdict, name, node,
                what + ": " + Size.of(free) + " free of " + Size.of(total)
                        + String.format(Locale.ROOT, " (%.0f %%)", share * 100),
                "10 % and " + Size.of(FEW_BYTES) + " free; the check fails below 3 % or " + Size.of(TOO_FEW_BYTES) + " free",
                "free up disk space. A full disk stops the broker and its node");
    }

    private static boolean sameStore(Path one, Path other) {
        try {
            return Files.getFileStore(one).equals(Files.getFileStore(other));
        } catch (IOException unknown) {
            return true;
        }
    }

    private static String millis(Duration duration) {
        return String.format(Locale.ROOT, "%.1f ms", duration.toNanos() / 1e6);
    }
}
