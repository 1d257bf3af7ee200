package dev.holdfast.storage.manifest;

import dev.holdfast.storage.volume.SnapshotDamaged;

/** Bytes that should be a manifest are not one; the message says where and why. */
public final class InvalidManifest extends SnapshotDamaged {

    public InvalidManifest(String message) {
        super(message);
    }
}
