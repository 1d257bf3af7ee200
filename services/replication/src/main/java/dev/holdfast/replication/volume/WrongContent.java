package dev.holdfast.replication.volume;

/** A block is not what the manifest says. */
final class WrongContent extends SnapshotDamaged {

    WrongContent(String message) {
        super(message);
    }
}
