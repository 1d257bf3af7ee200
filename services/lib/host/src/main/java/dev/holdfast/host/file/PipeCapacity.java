package dev.holdfast.host.file;

import dev.holdfast.host.process.Linkage;
import dev.holdfast.host.process.NativeCalls;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * Lets the pipe to or from a command hold more than the 64 KiB it has by itself: whoever reads and whoever writes then
 * take turns on a processor sixteen times less often, and either can go on while the other one waits for its disk.
 */
public final class PipeCapacity {

    /** What everybody may ask for, unless the machine is set otherwise (fs.pipe-max-size). */
    private static final int WANTED = 1 << 20;

    private static final int F_SETPIPE_SZ = 1031;
    private static final int O_RDWR_CLOEXEC = 02 | 02000000;

    private static final MethodHandle OPEN = Linkage.call(
            "open", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
            Linker.Option.firstVariadicArg(2));
    private static final MethodHandle FCNTL = Linkage.call(
            "fcntl",
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT),
            Linker.Option.firstVariadicArg(2));

    private PipeCapacity() {}

    /**
     * Nothing is lost if it fails, or if the command has ended: what it wrote fitted into the pipe as it was.
     *
     * @param descriptor of the command at its end of the pipe
     */
    public static void raise(Process command, int descriptor) {
        try (Arena arena = Arena.ofConfined()) {
            String end = "/proc/" + command.pid() + "/fd/" + descriptor;
            int pipe = (int) OPEN.invokeExact(arena.allocateFrom(end), O_RDWR_CLOEXEC);
            if (pipe >= 0) {
                int ignored = (int) FCNTL.invokeExact(pipe, F_SETPIPE_SZ, WANTED);
                NativeCalls.close(pipe);
            }
        } catch (Throwable failure) {
            throw new IllegalStateException("native call failed", failure);
        }
    }
}
