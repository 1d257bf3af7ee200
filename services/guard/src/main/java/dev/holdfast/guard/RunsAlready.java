package dev.holdfast.guard;

import java.nio.file.Path;

/** The run folder is held by another guard, or another supervisor. */
public final class RunsAlready extends Exception {

    public RunsAlready(String program, Path runFolder) {
        super("another " + program + " runs with " + runFolder);
    }
}
