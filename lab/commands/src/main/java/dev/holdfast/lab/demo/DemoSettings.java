package dev.holdfast.lab.demo;

import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.node.Timing;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * What a rehearsal does.
 *
 * @param pull whose plug
 * @param profile timing profile of the cluster: rapid, fast, default or careful
 * @param interval from snapshot to snapshot of the guest's volume
 * @param storage how the nodes keep the guest's volume: directories or ZFS
 * @param secure whether the cluster is made with access control
 * @param limit by when the guest must answer; empty for the profile's own
 * @param guest what runs there
 */
public record DemoSettings(
        Pull pull, How how, String profile, Duration interval, VolumeKind storage, boolean secure,
        Optional<Duration> limit, DemoGuest guest) {

    /** With the database that Holdfast brings. */
    public DemoSettings(
            Pull pull, How how, String profile, Duration interval, VolumeKind storage, boolean secure,
            Optional<Duration> limit) {
        this(pull, how, profile, interval, storage, secure, limit, DemoGuest.ALL.getFirst());
    }

    /**
     * How {@code --storage} calls it.
     *
     * @throws Failure if it is neither directory nor zfs
     */
    public static VolumeKind storageNamed(String name) {
        return switch (name) {
            case "directory" -> VolumeKind.DIRECTORY;
            case "zfs" -> VolumeKind.ZFS;
            default -> throw Failure.badInput("--storage '" + name + "': must be directory or zfs");
        };
    }

    /** Within which the guest must answer, from the kill: T of the profile and what its start takes, unless given. */
    public Duration limitInForce() {
        return limit.orElseGet(() -> timing().silenceUntilFenced().plus(guest.beyondSilence()));
    }

    public Timing timing() {
        return Timing.named(profile);
    }

    /** The same with another pull. */
    public DemoSettings with(Pull other, How otherHow) {
        return new DemoSettings(other, otherHow, profile, interval, storage, secure, limit, guest);
    }

    /** Its name in results. */
    public String storageName() {
        return storage.name().toLowerCase(Locale.ROOT);
    }

    /** @throws Failure if no guest of the demo can have that time between its snapshots */
    public static void checkInterval(Duration interval) {
        if (interval.compareTo(Duration.ofSeconds(1)) < 0 || interval.compareTo(Duration.ofHours(24)) > 0) {
            throw Failure.badInput("--interval: must be 1s to 24h");
        }
    }
}
