package dev.holdfast.recovery.machine;

import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.qemu.monitor.QemuMessage;

/** What QEMU says of the end of a machine that nobody asked to end. */
final class Ending {

    private volatile String shutdown = "";
    private volatile boolean panicked;
    private volatile boolean hasFailedInKvm;

    void hear(QemuMessage message) {
        switch (message.event().orElse("")) {
            case "GUEST_PANICKED" -> panicked = true;
            // QEMU stays after the first, and says it once more when it is told to quit.
            case "SHUTDOWN" -> shutdown = shutdown.isEmpty() ? message.text("reason").orElse("unknown") : shutdown;
            default -> { }
        }
    }

    /** KVM cannot run it on. QEMU then only pauses it (kvm_cpu_exec in accel/kvm/kvm-all.c). */
    void failedInKvm() {
        hasFailedInKvm = true;
    }

    /** Whether its system switched it off in order. One that panics may switch it off, too. */
    boolean isShutdown() {
        return !panicked && shutdown.equals("guest-shutdown");
    }

    /** @param exit of QEMU; {@code null} if it is not known */
    String text(Exit exit) {
        String process = exit == null ? "" : " (QEMU: " + exit + ")";
        if (hasFailedInKvm) {
            return "KVM stopped it with an internal error; see the guest's log, and 'dmesg' on its host" + process;
        }
        if (panicked) {
            return "its operating system crashed (kernel panic)" + process;
        }
        return switch (shutdown) {
            case "guest-shutdown" -> "it was shut down from inside" + process;
            case "guest-panic" -> "its operating system crashed (kernel panic)" + process;
            case "host-signal" -> "QEMU was ended by a signal from outside" + process;
            case "host-qmp-quit" -> "QEMU was ended over QMP" + process;
            case "" -> exit != null && exit.signal() > 0
                    ? "it was killed (" + exit + ")"
                    : "QEMU exited and gave no reason; its output is in the guest's log" + process;
            default -> "QEMU ended: " + shutdown + process;
        };
    }
}
