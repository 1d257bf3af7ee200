package dev.holdfast.guard;

import dev.holdfast.guard.server.Log;
import java.io.IOException;

/** Runs the guard or the supervisor, and says with which status its process is to end. */
final class ExitStatus {

    private static final int USAGE = 2;
    private static final int RUNS_ALREADY = 3;
    private static final int UNEXPECTED = 70;

    interface Program {
        void run(Log log) throws IOException, InterruptedException, RunsAlready;
    }

    private ExitStatus() {}

    static int of(String name, Program program) {
        // Neither may go on in a state nobody thought of; the guests' death is the safe side.
        Thread.setDefaultUncaughtExceptionHandler((thread, unexpected) -> {
            unexpected.printStackTrace();
            Runtime.getRuntime().halt(UNEXPECTED);
        });
        Log log = new Log(System.out);
        try {
            program.run(log);
            return 0;
        } catch (IllegalArgumentException usage) {
            System.err.println(name + ": " + usage.getMessage());
            return USAGE;
        } catch (RunsAlready running) {
            System.err.println(name + ": " + running.getMessage());
            return RUNS_ALREADY;
        } catch (IOException | InterruptedException unexpected) {
            unexpected.printStackTrace();
            return UNEXPECTED;
        } finally {
            log.flush();
        }
    }
}
