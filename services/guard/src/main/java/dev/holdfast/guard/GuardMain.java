package dev.holdfast.guard;

import dev.holdfast.guard.server.GuardProcess;
import dev.holdfast.guard.server.GuardSettings;

/**
 * The guard's process: {@code --name NODE --machine ID --run FOLDER}. Its log goes to standard output. It ends when
 * its standard input does, on a termination signal, and on any error it did not expect; guests end with it.
 */
public final class GuardMain {

    private GuardMain() {}

    public static void main(String[] args) {
        int status = ExitStatus.of("guard", log -> new GuardProcess(GuardSettings.of(args), log).run(System.in));
        // Not exit(): the shutdown hook would wait for this very thread.
        Runtime.getRuntime().halt(status);
    }
}
