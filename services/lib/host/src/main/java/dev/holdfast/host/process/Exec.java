package dev.holdfast.host.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;

/** Another program in this very process: whoever waits for it or signals it goes on doing so. */
public final class Exec {

    private static final MethodHandle EXECV =
            Linkage.call("execv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS), Linkage.WITH_ERRNO);

    private Exec() {}

    /**
     * Becomes that program; returns only by the exception.
     *
     * @param command the path of the program, and its arguments
     * @throws IOException if it cannot be started
     */
    public static void become(List<String> command) throws IOException {
        int errno;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linkage.ERRNO_LAYOUT);
            MemorySegment words = arena.allocate(ADDRESS, command.size() + 1L);
            for (int i = 0; i < command.size(); i++) {
                words.setAtIndex(ADDRESS, i, arena.allocateFrom(command.get(i)));
            }
            words.setAtIndex(ADDRESS, command.size(), MemorySegment.NULL);
            int ignored = (int) EXECV.invokeExact(state, words.getAtIndex(ADDRESS, 0), words);
            errno = Linkage.errno(state);
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
        throw new IOException(command.getFirst() + " cannot be started: error " + errno);
    }
}
