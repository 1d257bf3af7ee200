package dev.holdfast.host.file;

import java.io.IOException;

/** A guest's live volume is missing, unreadable, read-only or full, or lacks what it had. The message names the path. */
public final class Damage extends IOException {

    private static final long serialVersionUID = 1;

    public Damage(String message) {
        super(message);
    }
}
