package dev.holdfast.storage.volume;

import java.io.IOException;

/** What was stored of a snapshot is missing or wrong. The storage that it is read from works. */
public class SnapshotDamaged extends IOException {

    public SnapshotDamaged(String message) {
        super(message);
    }
}
