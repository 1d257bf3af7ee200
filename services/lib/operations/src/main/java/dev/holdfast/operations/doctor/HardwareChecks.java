package dev.holdfast.operations.doctor;

import dev.holdfast.view.output.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Where a host is not set up in the advised way. These are notes: the cluster works all the same. */
final class HardwareChecks {

    /** Debian scrubs once a month. */
    private static final Duration OLD_SCRUB = Duration.ofDays(45);

    private static final String NONE = "none";

    private HardwareChecks() {}

    /**
     * @param installed what the node answers to {@code GET /installed}
     * @param isOneHost whether all nodes are on one machine, to try it out: they cannot share its watchdog
     */
    static List<Check> of(String node, String installed, boolean isOneHost, Instant now) {
        return installed
                .lines()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields.length == 4)
                .filter(fields -> !isOneHost || !"unused-watchdog".equals(fields[0]))
                .flatMap(fields -> check(node, fields[0], fields[2], fields[3], now).stream())
                .toList();
    }

    private static Optional<Check> check(String node, String kind, String pool, String value, Instant now) {
        return switch (kind) {
            case "redundant" ->
                Optional.of(Check.note(
                                "redundancy",
                                node,
                                "pool " + pool
                                        + " has a disk without redundancy, so that disk's failure loses all its volumes",
                                "add a second disk with 'zpool attach', or make the pool as raidz1"))
                        .filter(_ -> value.equals("false"));
            case "scrubbed" -> scrub(node, pool, value, now);
            case "zfs-cache" -> cache(node, pool, value);
            case "unused-watchdog" -> Optional.of(watchdog(node, value));
            case "certificates" ->
                Optional.of(
                        Check.note(
                                "secure-boot",
                                node,
                                "its OVMF lacks Microsoft's certificates of 2023, so a new machine boots no loader that needs them",
                                "add them as 'TPM and Secure Boot' in the manual shows. Machines that boot today go on booting"));
            default -> Optional.empty();
        };
    }

    /** With a limit, the cache gives back only so many pages each time that Linux asks: zfs(4). */
    private static Optional<Check> cache(String node, String mostBytes, String shrinkerLimit) {
        if (NONE.equals(shrinkerLimit) || "0".equals(shrinkerLimit)) {
            return Optional.empty();
        }
        String size =
                mostBytes.matches("[1-9]\\d{0,17}") ? Size.of(Long.parseLong(mostBytes)) : "half of the memory or more";
        return Optional.of(Check.note(
                "zfs-cache",
                node,
                "the cache of ZFS may take " + size
                        + ", and gives it back slowly, so Linux may end a machine in a failover",
                "set zfs_arc_shrinker_limit=0 and zfs_arc_max: see 'Limit the cache' in the manual"));
    }

    private static Optional<Check> scrub(String node, String pool, String time, Instant now) {
        Duration age = NONE.equals(time) ? null : Duration.between(Instant.parse(time), now);
        if (age != null && age.compareTo(OLD_SCRUB) < 0) {
            return Optional.empty();
        }
        return Optional.of(Check.note(
                "scrub",
                node,
                "pool " + pool
                        + (age == null
                                ? " names no finished scrub"
                                : " was last scrubbed " + age.toDays() + " days ago"),
                "run 'zpool scrub " + pool + "' once a month, so that damage is found while it can be repaired"));
    }

    private static Check watchdog(String node, String device) {
        return NONE.equals(device)
                ? Check.note(
                        "no-watchdog",
                        node,
                        "it has no watchdog device, which would reset it if Linux hangs",
                        "switch the board's watchdog on in its firmware, and load its driver")
                : Check.note(
                        "no-watchdog",
                        node,
                        "its watchdog device " + device + " is not used",
                        "add 'watchdog: " + device + "' to its node.yaml, restart the node, and run 'watchdog test "
                                + node + "'");
    }
}
