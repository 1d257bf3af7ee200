package dev.holdfast.node.endpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Whether Linux lets this node start processes where it promises no more memory than there is (vm.overcommit_memory=2, proc(5)). A
 * new process begins as a copy of the one that starts it (fork(2)), so there has to be room for all that this one may write to.
 *
 * @param free bytes that can still be promised
 * @param needed bytes that the start of a process takes for a moment
 */
record CommitRoom(long free, long needed) {

    /** Empty where Linux promises as it likes, or does not say. */
    static Optional<CommitRoom> here() {
        try {
            return Files.readString(Path.of("/proc/sys/vm/overcommit_memory")).strip().equals("2")
                    ? Optional.of(of(Files.readString(Path.of("/proc/meminfo")), Files.readString(Path.of("/proc/self/status"))))
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    static CommitRoom of(String memory, String process) throws IOException {
        return new CommitRoom(
                Math.max(0, bytes(memory, "CommitLimit") - bytes(memory, "Committed_AS")), bytes(process, "VmData"));
    }

    private static long bytes(String text, String name) throws IOException {
        Matcher found = Pattern.compile("(?m)^" + name + ":\\s*(\\d+) kB$").matcher(text);
        if (!found.find()) {
            throw new IOException("no " + name);
        }
        return Long.parseLong(found.group(1)) << 10;
    }
}
