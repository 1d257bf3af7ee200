package dev.holdfast.backup.disk;

import java.io.IOException;

/** A disk image, or a file in it, cannot be read. The message says why and what to do. */
public final class DiskException extends IOException {

    private static final long serialVersionUID = 1L;

    DiskException(String message) {
        super(message);
    }
}
