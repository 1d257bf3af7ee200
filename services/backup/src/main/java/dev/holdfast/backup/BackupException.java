package dev.holdfast.backup;

import dev.holdfast.core.backup.BackupFailure;

/** Work with a target went wrong. The message says what happened and what to do, and holds no secret. */
public final class BackupException extends Exception {

    private static final long serialVersionUID = 1L;

    private final BackupFailure.Kind kind;

    public BackupException(BackupFailure.Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public BackupFailure.Kind kind() {
        return kind;
    }
}
