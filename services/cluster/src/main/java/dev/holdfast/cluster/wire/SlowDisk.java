package dev.holdfast.cluster.wire;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.health.Finding;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A disk that takes too long for a small write, as its own node says.
 *
 * @param pending how long a write has been waited for; zero if none is under way
 * @param newest what the newest one took, or has taken until now
 */
public record SlowDisk(String node, String folder, Duration pending, Duration newest) {

    /**
     * Those that take longer than the limit.
     *
     * @param text as that node serves it
     */
    public static List<SlowDisk> among(String node, String text, Duration limit) {
        return text.lines()
                .map(line -> line.split("\t", -1))
                .map(fields -> new SlowDisk(node, fields[0], millis(fields[1]), millis(fields[2])))
                .filter(disk -> disk.newest().compareTo(limit) > 0)
                .toList();
    }

    private static Duration millis(String text) {
        return Duration.ofMillis(Long.parseLong(text));
    }

    /** What it is to whoever asks whether all is well. */
    public Finding finding() {
        return new Finding(Finding.Area.DISK, node, true, "Node " + node + ": " + text(),
                "check 'dmesg' and 'smartctl -a' on that node");
    }

    /** In one sentence, without the node. */
    public String text() {
        return pending.equals(newest)
                ? "the disk of " + folder + " has not answered for " + DurationText.of(pending.truncatedTo(ChronoUnit.SECONDS))
                : "the disk of " + folder + " takes " + DurationText.of(newest) + " for a small write";
    }
}
