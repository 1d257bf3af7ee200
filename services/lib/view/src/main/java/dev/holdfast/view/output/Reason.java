package dev.holdfast.view.output;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Why a file could not be used, in words: the exceptions of files name the file alone. */
public final class Reason {

    private Reason() {}

    /** One line. */
    public static String of(Throwable failed) {
        return switch (failed) {
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case AccessDeniedException denied -> denied.getFile() + " is not readable by this user. Try again as root";
            default -> failed.getMessage() == null ? failed.toString() : failed.getMessage();
        };
    }
}
