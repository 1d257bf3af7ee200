package dev.holdfast.replication.volume;

/** Bytes that should be a manifest are not one; the message says where and why. */
final class InvalidManifest extends SnapshotDamaged {

    InvalidManifest(String message) {
        super(message);
    }
}
