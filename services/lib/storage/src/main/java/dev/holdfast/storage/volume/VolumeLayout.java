package dev.holdfast.storage.volume;

import java.nio.file.Path;

/**
 * Where everything of one guest lies; see the package description.
 *
 * @param guest a name that is also safe as a directory
 * @param folder {@code volumes/<guest>}
 */
public record VolumeLayout(String guest, Path folder) {

    /** @throws IllegalArgumentException if the name cannot be a directory of its own */
    public static VolumeLayout of(Path volumes, String guest) {
        VolumeName.require("guest", guest);
        return new VolumeLayout(guest, volumes.resolve(guest));
    }

    public Path live() {
        return folder.resolve("live");
    }

    public Path origin() {
        return folder.resolve("live.origin");
    }

    public Path snapshots() {
        return folder.resolve("snapshots");
    }

    public Path replicas() {
        return folder.resolve("replicas");
    }

    public Path common() {
        return folder.resolve("common");
    }

    public Path prepared() {
        return folder.resolve("prepared");
    }

    public Path images() {
        return folder.resolve("images");
    }

    public Path resume() {
        return folder.resolve("resume");
    }

    public Path standby() {
        return folder.resolve("standby");
    }

    public Path changes() {
        return folder.resolve("changes");
    }

    public Path scrub() {
        return folder.resolve("scrub");
    }

    /** A person makes this file to ask for a scrub. */
    public Path scrubRequest() {
        return folder.resolve("scrub-now");
    }

    public Path aside() {
        return folder.resolve("aside");
    }

    /** Unlike all others a folder that a guest may pass through. */
    public Path disks() {
        return folder.resolve("disks");
    }

    public Path partial() {
        return folder.resolve("partial");
    }

    public Path partial(String work) {
        return partial().resolve(work);
    }
}
