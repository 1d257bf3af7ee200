package dev.holdfast.setup.join;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** How a short run of a system program ended. A program that is missing or hangs has failed. */
record ProgramRun(boolean succeeded, String output) {

    private static final Duration LONGEST = Duration.ofMinutes(2);
    private static final int MOST_BYTES = 1 << 20;

    static ProgramRun of(List<String> command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            process.onExit().orTimeout(LONGEST.toSeconds(), TimeUnit.SECONDS).exceptionally(late -> process.destroyForcibly());
            String output = new String(process.getInputStream().readNBytes(MOST_BYTES), StandardCharsets.UTF_8).strip();
            return new ProgramRun(process.onExit().join().exitValue() == 0, output);
        } catch (IOException missing) {
            return new ProgramRun(false, missing.getMessage());
        }
    }
}
