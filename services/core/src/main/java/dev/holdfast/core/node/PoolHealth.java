package dev.holdfast.core.node;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node found when it last looked at the pool of its volumes. The file system of volumes in directories counts
 * as a pool too.
 *
 * @param pool its name, or the absolute path of the volumes' folder
 * @param state of its devices
 * @param sizeBytes what it can hold in all; 0 if that is not known
 * @param usedBytes how much of that is taken, from 0 to {@code sizeBytes}
 * @param errors of reading, writing and checksums over all devices, and of data that is lost for good, since they were
 *     last cleared; at least 0
 * @param scrubbedAt when the last complete scrub ended, on the node's own clock; null if there was none
 * @param detail one line for a person: which device is gone, why nothing could be read; empty if all is well
 * @param filling the node's disks that run short of room, this one among them if it does; null if the node does not judge
 *     that, as before rules 4
 */
public record PoolHealth(
        String pool, PoolState state, long sizeBytes, long usedBytes, long errors, Instant scrubbedAt, String detail,
        List<FillingDisk> filling) {

    /** From this share of its size on a pool warns, in percent. */
    public static final int WARNS_AT = 80;

    /** A pool that warned warns until it is below this share, in percent: snapshots that come and go are no news. */
    public static final int WELL_BELOW = 78;

    /** From this share of its size on a pool is full, in percent: copy-on-write slows down, then ends, beyond it. */
    public static final int FULL_AT = 95;

    /** A full pool is full until it is below this share, in percent: moving one guest must not bring the next back. */
    public static final int ROOM_BELOW = 90;

    /**
     * A folder is full only with less than this free, too: 5 % of a large disk are plenty. It is half of the reserve at which the
     * stores stop, so copies alone never make a folder full.
     */
    static final long FOLDER_FULL_BELOW_BYTES = 256L << 20;

    /** With this much free, a full folder takes a machine's replica again. */
    private static final long FOLDER_ROOM_BYTES = 640L << 20;

    /** What goes into a beat is short, in characters: longer details are cut. */
    private static final int LONGEST_DETAIL = 300;

    /** @throws IllegalArgumentException for a size, a use or a number of errors out of range */
    public PoolHealth {
        if (sizeBytes < 0 || usedBytes < 0 || usedBytes > sizeBytes || errors < 0) {
            throw new IllegalArgumentException("a pool of " + sizeBytes + " bytes, " + usedBytes + " used, " + errors
                    + " errors: none may be negative, nor more used than there is");
        }
        detail = detail.length() <= LONGEST_DETAIL ? detail : detail.substring(0, LONGEST_DETAIL) + "…";
        filling = filling == null ? null : List.copyOf(filling);
    }

    /** One whose room the node has not judged. */
    public PoolHealth(String pool, PoolState state, long sizeBytes, long usedBytes, long errors, Instant scrubbedAt, String detail) {
        this(pool, state, sizeBytes, usedBytes, errors, scrubbedAt, detail, null);
    }

    public PoolHealth withFilling(List<FillingDisk> disks) {
        return new PoolHealth(pool, state, sizeBytes, usedBytes, errors, scrubbedAt, detail, disks);
    }

    public PoolHealth withDetail(String line) {
        return new PoolHealth(pool, state, sizeBytes, usedBytes, errors, scrubbedAt, line, filling);
    }

    /** As {@link #filling}, but never null. */
    public List<FillingDisk> fillingDisks() {
        return filling == null ? List.of() : filling;
    }

    /** This pool, if it runs short of room. */
    public Optional<FillingDisk> ownFilling() {
        return fillingDisks().stream().filter(disk -> disk.name().equals(pool)).findFirst();
    }

    /** The disks of the log and of the node's own folder that run short of room, and hold no volumes. */
    public List<FillingDisk> otherFilling() {
        return fillingDisks().stream().filter(disk -> !disk.name().equals(pool)).toList();
    }

    /** Whether it is the file system of a folder, named by its path. The name of a ZFS pool begins with a letter. */
    public boolean isFolder() {
        return isFolder(pool);
    }

    /** The same for a name. */
    public static boolean isFolder(String name) {
        return name.startsWith("/");
    }

    /** What people call it. */
    public String noun() {
        return isFolder() ? "disk" : "pool";
    }

    /** How much of it is taken, in whole percent, rounded down; 0 if its size is not known. */
    public int usedPercent() {
        return sizeBytes == 0 ? 0 : (int) (100.0 * usedBytes / sizeBytes);
    }

    /**
     * What this means for guests.
     *
     * @param before what the pool's standing was until now; null before anything was known
     */
    public PoolStanding standing(PoolStanding before) {
        return switch (state) {
            case FAULTED -> PoolStanding.FAULTED;
            case UNREADABLE -> PoolStanding.UNREADABLE;
            case ONLINE, DEGRADED -> {
                if (isFull(before == PoolStanding.FULL)) {
                    yield PoolStanding.FULL;
                }
                yield hasFaults() || fills(before) ? PoolStanding.WARNS : PoolStanding.FIT;
            }
        };
    }

    private boolean isFull(boolean wasFull) {
        return usedPercent() >= (wasFull ? ROOM_BELOW : FULL_AT)
                && (!isFolder() || sizeBytes - usedBytes < (wasFull ? FOLDER_ROOM_BYTES : FOLDER_FULL_BELOW_BYTES));
    }

    private boolean fills(PoolStanding before) {
        boolean warnedOfUse = before == PoolStanding.WARNS || before == PoolStanding.FULL;
        return filling == null ? usedPercent() >= (warnedOfUse ? WELL_BELOW : WARNS_AT) : ownFilling().isPresent();
    }

    /** Whether anything is wrong besides a lack of room. */
    public boolean hasFaults() {
        return state != PoolState.ONLINE || errors > 0 || isFolder() && !detail.isEmpty();
    }

    /** Whether something else is wrong than before, though it may mean the same for guests. */
    public boolean differsFrom(PoolHealth before) {
        return state != before.state || errors > 0 != before.errors > 0 || !pool.equals(before.pool);
    }

    /**
     * The pool in a few words for a person: {@code pool tank is full: 96 % used}. Decisions and alerts store these
     * words, and a replay compares them: never reword them.
     *
     * @param standing what it means for guests
     */
    public String says(PoolStanding standing) {
        return noun() + " " + pool + switch (standing) {
            case FIT -> " is well" + because(Stream.of(use()));
            case WARNS -> " needs a look" + because(Stream.concat(faults(), Stream.of(use())));
            case FULL -> " is full" + because(Stream.concat(Stream.of(use()), faults()));
            case UNREADABLE -> " cannot be read" + because(Stream.of(detail).filter(line -> !line.isEmpty()));
            case FAULTED -> (isFolder() ? " has failed" : " is faulted") + because(faults());
        };
    }

    private static String because(Stream<String> facts) {
        return facts.reduce((one, other) -> one + ", " + other).map(all -> ": " + all).orElse("");
    }

    private String use() {
        return sizeBytes == 0 ? "of unknown size" : ownFilling().map(FillingDisk::use).orElse(usedPercent() + " % used");
    }

    private Stream<String> faults() {
        List<String> faults = new ArrayList<>();
        if (state == PoolState.DEGRADED) {
            faults.add("degraded");
        }
        if (!detail.isEmpty()) {
            faults.add(detail);
        }
        if (errors > 0) {
            faults.add(errors + (errors == 1 ? " error" : " errors"));
        }
        return faults.stream();
    }
}
