package dev.holdfast.host.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Keeps the memory of this process from being paged out: to read a page back takes a disk, which may not answer. Processes that
 * it starts do not inherit that (mlockall(2)).
 */
public final class MemoryLock {

    private static final int RLIMIT_MEMLOCK = 8;
    private static final long RLIM_INFINITY = -1;
    private static final int MCL_CURRENT = 1;
    private static final int MCL_FUTURE = 2;
    private static final int MCL_ONFAULT = 4;

    private static final MethodHandle GETRLIMIT =
            Linkage.call("getrlimit", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS));
    private static final MethodHandle MLOCKALL = Linkage.call("mlockall", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private MemoryLock() {}

    /**
     * Locks what is in memory now and what comes to be there. Only without a limit: with one, a later mapping that goes beyond it
     * fails, and the JVM ends.
     *
     * @return whether it is locked
     */
    public static boolean take() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment limit = arena.allocate(JAVA_LONG, 2);
            return (int) GETRLIMIT.invokeExact(RLIMIT_MEMLOCK, limit) == 0
                    && limit.getAtIndex(JAVA_LONG, 0) == RLIM_INFINITY
                    && (int) MLOCKALL.invokeExact(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT) == 0;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }
}
