package dev.holdfast.storage.manifest;

import dev.holdfast.storage.volume.SnapshotDamaged;

/** A block is not what the manifest says. */
public final class WrongContent extends SnapshotDamaged {

    public WrongContent(String message) {
        super(message);
    }
}
