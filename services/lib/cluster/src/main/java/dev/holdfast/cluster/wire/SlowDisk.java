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
 * @param clusterId of the node that said it; empty if it named none, as older releases do
 */
public record SlowDisk(String node, String folder, Duration pending, Duration newest, String clusterId) {

    private static final int CLUSTER_FIELD = 3;

    /** A node's lines about its disks, each with the id of its cluster as the last field. */
    public static String served(String lines, String clusterId) {
        return lines.replace("\n", "\t" + clusterId + "\n");
    }

    /**
     * Those that take longer than the limit.
     *
     * @param text as that node serves it
     */
    public static List<SlowDisk> among(String node, String text, Duration limit) {
        return text.lines()
                .map(line -> line.split("\t", -1))
                .map(fields -> new SlowDisk(
                        node, fields[0], millis(fields[1]), millis(fields[2]), fields.length > CLUSTER_FIELD ? fields[CLUSTER_FIELD] : ""))
                .filter(disk -> disk.newest().compareTo(limit) > 0)
                .toList();
    }

    private static Duration millis(String text) {
        return Duration.ofMillis(Long.parseLong(text));
    }

    /** False if it came from a node of another cluster, which may have taken the address. */
    public boolean mayBeOf(String cluster) {
        return clusterId.isEmpty() || clusterId.equals(cluster);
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
