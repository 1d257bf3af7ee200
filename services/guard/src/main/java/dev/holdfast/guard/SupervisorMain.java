package dev.holdfast.guard;

import dev.holdfast.guard.supervisor.SupervisorProcess;
import dev.holdfast.guard.supervisor.SupervisorSettings;
import java.nio.file.Path;

/**
 * The supervisor's process. Its one argument is the file that {@link SupervisorSettings} describes; its log goes to
 * standard output. A termination signal is an orderly stop.
 */
public final class SupervisorMain {

    private SupervisorMain() {}

    public static void main(String[] args) {
        System.exit(ExitStatus.of("supervisor", log -> {
            if (args.length != 1) {
                throw new IllegalArgumentException("expected one argument, the settings file");
            }
            new SupervisorProcess(SupervisorSettings.read(Path.of(args[0])), log).run();
        }));
    }
}
