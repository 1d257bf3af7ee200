package dev.holdfast.storage.volume;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads out of an exception what the file system meant. */
public final class Failure {

    private static final long NOTHING_LEFT = 1024 * 1024;

    private Failure() {}

    /** The JDK has no type for ENOSPC, and its text may be in the system's language: so the room itself is asked too. */
    public static boolean isNoSpace(IOException failure, Path where) {
        if (String.valueOf(failure.getMessage()).contains("No space left") || failure instanceof NoSpace) {
            return true;
        }
        try {
            return Files.getFileStore(where).getUsableSpace() < NOTHING_LEFT;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** The file and the reason, for people. */
    public static String describe(IOException failure) {
        if (failure instanceof FileSystemException named) {
            String reason = named.getReason() == null ? named.getClass().getSimpleName() : named.getReason();
            return "'" + named.getFile() + "': " + reason;
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    /** The same for what nobody expected: without its kind such a message often says nothing. */
    public static String describe(Exception failure) {
        return failure instanceof IOException expected ? describe(expected) : failure.toString();
    }

    public static void requireRoom(Path where, long bytes) throws IOException {
        long free = Files.getFileStore(where).getUsableSpace();
        if (free < bytes) {
            throw new NoSpace("needs " + bytes + " bytes, " + free + " are free on the file system of " + where);
        }
    }

    /** For a snapshot that is missing or not complete. */
    public static NoSuchFileException noSnapshot(String id) {
        return new NoSuchFileException(id, null, "no complete snapshot of that id is here");
    }

    /** Found before anything was written. */
    public static final class NoSpace extends IOException {
        public NoSpace(String message) {
            super(message);
        }
    }
}
