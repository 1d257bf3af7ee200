package dev.holdfast.guard;

import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.Priority;
import java.io.IOException;

/** Has the priority of a guard, and starts a program. It spins from the first byte of its input to the second. */
public final class SpinningProcess {
    private static volatile boolean spins = true;

    private SpinningProcess() {}

    public static void main(String[] args) throws Exception {
        NativeCalls.leaveSession();
        System.out.println(Priority.raiseGuard(System.out::println));
        System.out.print(Command.of(
                        "/bin/sh", "-c", "echo child $(nice) $(chrt -p $$) $(cat /proc/$$/autogroup /proc/$$/cgroup)")
                .run()
                .output());
        try {
            Command.of("no-such-program").run();
        } catch (IOException missing) {
            System.out.println("a missing program is not started");
        }
        if (System.in.read() >= 0) {
            Thread.ofPlatform().daemon().start(() -> {
                while (spins) {
                    Thread.onSpinWait();
                }
            });
        }
        spins = System.in.read() < 0;
        System.in.read();
    }
}
