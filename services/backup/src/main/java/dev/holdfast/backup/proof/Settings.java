package dev.holdfast.backup.proof;

import java.time.Duration;

/**
 * How a node runs copies.
 *
 * @param niceness low, but not idle: an idle copy on a busy node would never answer
 * @param toolPath where bubblewrap and the other tools are looked for
 * @param reserveBytes room that must stay free on the storage of the volumes
 * @param leastProbeTimeout a proof shows that the copy answers, not how fast
 */
record Settings(int niceness, String toolPath, long reserveBytes, Duration leastProbeTimeout) {

    static final Settings DEFAULT = new Settings(
            10, "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", 512L << 20, Duration.ofSeconds(10));
}
