package dev.holdfast.host.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.holdfast.host.process.Linkage;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;

/** How functions of the C library are called: their texts, their errors, and room for what they write. For one thread at a time. */
public abstract class LinuxCalls implements AutoCloseable {

    private static final int EPERM = 1;
    private static final int ENOENT = 2;
    static final int ENXIO = 6;
    private static final int EACCES = 13;
    private static final int ENOTDIR = 20;
    static final int EINVAL = 22;
    static final int ERANGE = 34;
    private static final int ELOOP = 40;
    static final int ENODATA = 61;
    static final int EOPNOTSUPP = 95;

    static final int MOST_BYTES = 64 * 1024;

    private static final MethodHandle STRERROR = Linkage.call("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));

    final Arena arena = Arena.ofConfined();
    final MemorySegment state = arena.allocate(Linkage.ERRNO_LAYOUT);
    private MemorySegment bytes;

    /** Room for what a call writes; made at the first need. */
    MemorySegment bytes() {
        if (bytes == null) {
            bytes = arena.allocate(MOST_BYTES, Long.BYTES);
        }
        return bytes;
    }

    static MemorySegment text(Arena arena, String text) {
        byte[] source = Names.bytes(text);
        MemorySegment target = arena.allocate(source.length + 1L);
        MemorySegment.copy(source, 0, target, JAVA_BYTE, 0, source.length);
        return target;
    }

    static String textAt(MemorySegment from, long offset) {
        long end = offset;
        while (from.get(JAVA_BYTE, end) != 0) {
            end++;
        }
        return text(from, offset, end - offset);
    }

    static String text(MemorySegment from, long offset, long length) {
        return Names.of(from.asSlice(offset, length).toArray(JAVA_BYTE));
    }

    long checked(long result, String path) throws IOException {
        if (result >= 0) {
            return result;
        }
        String name = Names.readable(path);
        throw switch (errno()) {
            // The last two: what should be a folder or a file has become something else.
            case ENOENT, ENOTDIR, ELOOP -> new NoSuchFileException(name);
            case EPERM, EACCES -> new AccessDeniedException(name, null, reason(errno()));
            default -> new FileSystemException(name, null, reason(errno()));
        };
    }

    int errno() {
        return Linkage.errno(state);
    }

    @SuppressWarnings("restricted") // strerror(3) gives a text that ends with a zero.
    private String reason(int errno) {
        try {
            return ((MemorySegment) STRERROR.invokeExact(errno)).reinterpret(MOST_BYTES).getString(0);
        } catch (Throwable failure) {
            throw new IllegalStateException(failure);
        }
    }

    static IOException thrown(Throwable failure) {
        if (failure instanceof IOException expected) {
            return expected;
        }
        throw Linkage.unexpected(failure);
    }

    /** One that leaves its errno in {@link #state}, its first argument. */
    static MethodHandle call(String name, FunctionDescriptor shape, Linker.Option... options) {
        List<Linker.Option> all = new ArrayList<>(List.of(options));
        all.add(Linkage.WITH_ERRNO);
        return Linkage.call(name, shape, all.toArray(Linker.Option[]::new));
    }

    @Override
    public void close() {
        arena.close();
    }
}
