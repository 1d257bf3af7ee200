package dev.holdfast.storage.zfs.command;

import dev.holdfast.host.file.PipeCapacity;
import dev.holdfast.host.process.Priority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Runs the commands of this machine, found by the path of this process. */
public final class ZfsCommand implements Zfs {

    private static final int STDIN = 0;
    private static final int STDOUT = 1;

    private final Duration limit;

    /** @param limit a command that moves no stream is killed after this; more than 0 */
    public ZfsCommand(Duration limit) {
        if (!limit.isPositive()) {
            throw new IllegalArgumentException("limit " + limit.toMillis() + " ms: must be more than 0");
        }
        this.limit = limit;
    }

    @Override
    public List<String> run(List<String> command) throws IOException {
        PendingCloses.awaitBefore(command, this);
        try (ZfsStream running = new ZfsStream(command, begin(command))) {
            running.input().close();
            // Read aside: a command that hangs does not close its output, and its time must run out all the same.
            LimitedRead output = new LimitedRead(running.output());
            running.finish(limit);
            return new String(output.bytes(limit), StandardCharsets.UTF_8).lines().toList();
        }
    }

    @Override
    public ZfsStream start(List<String> command) throws IOException {
        Process process = begin(command);
        PipeCapacity.raise(process, STDIN);
        PipeCapacity.raise(process, STDOUT);
        return new ZfsStream(command, process);
    }

    private static Process begin(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(MountLock.around(command));
        // Reasons are read out of what a command says, so it has to say it in one language.
        builder.environment().put("LC_ALL", "C");
        try {
            return Priority.start(builder);
        } catch (IOException e) {
            throw ZfsFailed.notRun(command, e);
        }
    }
}
