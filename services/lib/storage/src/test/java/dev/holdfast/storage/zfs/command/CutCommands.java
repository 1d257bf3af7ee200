package dev.holdfast.storage.zfs.command;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Runs commands until the power is cut, just before one that changes anything. That is also just after the one before
 * it, for nothing else changes a pool.
 */
final class CutCommands implements Zfs {

    private final Zfs zfs;
    private final Predicate<List<String>> cutsBefore;
    private boolean off;

    /** Not an exception: nothing that the driver does when a command fails may run. */
    static final class PowerCut extends Error {
        PowerCut(List<String> command) {
            super(String.join(" ", command));
        }
    }

    /** @param cutsBefore asked for each command that changes anything, until it says yes */
    CutCommands(Zfs zfs, Predicate<List<String>> cutsBefore) {
        this.zfs = zfs;
        this.cutsBefore = cutsBefore;
    }

    private boolean isCut(List<String> command) {
        boolean reads = List.of("get", "list", "version", "-?").contains(command.get(1))
                || command.getFirst().equals("sync");
        off = off || !reads && cutsBefore.test(command);
        return off;
    }

    @Override
    public List<String> run(List<String> command) throws IOException {
        if (isCut(command)) {
            throw new PowerCut(command);
        }
        return zfs.run(command);
    }

    @Override
    public ZfsStream start(List<String> command) throws IOException {
        if (isCut(command)) {
            throw new PowerCut(command);
        }
        return zfs.start(command);
    }
}
