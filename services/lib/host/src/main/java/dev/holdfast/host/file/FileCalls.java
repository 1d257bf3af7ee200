package dev.holdfast.host.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.holdfast.host.process.Linkage;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * The Linux calls on files that Java has no name for, or makes by following links. Thin on purpose: no decision is taken
 * here. Names are those of {@link Names}. For one thread at a time.
 */
public final class FileCalls extends LinuxCalls {

    /** Instead of a folder: names are absolute then. */
    public static final int ABSOLUTE = -100;

    public static final int READ = 0;
    public static final int WRITE = 1;
    static final int NONBLOCK = 04000;
    /** Only to name the file: nothing is opened that could block or take notice. */
    public static final int PATH = 010000000;

    private static final int CLOEXEC = 02000000;
    /** The generic Linux ABI (x86-64, riscv64), but not that of aarch64. */
    private static final int NOFOLLOW = System.getProperty("os.arch").equals("aarch64") ? 0100000 : 0400000;

    private static final int DIRECT = System.getProperty("os.arch").equals("aarch64") ? 0200000 : 040000;

    private static final int EMPTY_PATH = 0x1000;
    private static final int SYMLINK_NOFOLLOW = 0x100;
    private static final int BASIC_STATS = 0x7ff;
    private static final int STATX_BYTES = 256;

    private static final int SEEK_DATA = 3;
    private static final int KEEP_SIZE = 1;
    private static final int PUNCH_HOLE = 2;
    /** Instead of nanoseconds: this time stays. */
    private static final long UTIME_OMIT = (1 << 30) - 2;
    private static final long SECOND = 1_000_000_000L;

    private static final MethodHandle OPENAT =
            call("openat", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(3));
    private static final MethodHandle CLOSE = Linkage.call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle PREAD =
            call("pread", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG));
    private static final MethodHandle LSEEK =
            call("lseek", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
    private static final MethodHandle FALLOCATE =
            call("fallocate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));
    private static final MethodHandle FSYNC = call("fsync", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle SYNCFS = call("syncfs", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle STATX =
            call("statx", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS));
    private static final MethodHandle GETDENTS =
            call("getdents64", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle READLINK =
            call("readlinkat", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle LLISTXATTR =
            call("llistxattr", FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle LGETXATTR =
            call("lgetxattr", FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle LISTXATTR =
            call("listxattr", FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle GETXATTR =
            call("getxattr", FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle LSETXATTR =
            call("lsetxattr", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle MKFIFO = call("mkfifo", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle UTIMENSAT =
            call("utimensat", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, JAVA_INT));
    private static final MethodHandle SYMLINK = call("symlink", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));

    /** What stx_blocks counts in, whatever the file system's own blocks are: statx(2). */
    private static final int BLOCK_COUNTED = 512;

    private final MemorySegment status = arena.allocate(STATX_BYTES, Long.BYTES);

    /**
     * What a file is.
     *
     * @param mode type and permissions
     * @param links how many names it has
     * @param held bytes that it takes on the disk: less than its size if it has holes
     * @param mtime nanoseconds since 1970
     * @param ctime nanoseconds since 1970; unlike mtime nobody can set it back
     * @param device major and minor number of its file system
     */
    public record Status(int mode, int links, int user, int group, long inode, long size, long held, long mtime, long ctime,
                  long device) {

        private static final int TYPE = 0170000;

        public boolean isDirectory() {
            return (mode & TYPE) == 0040000;
        }

        public boolean isRegular() {
            return (mode & TYPE) == 0100000;
        }

        public boolean isLink() {
            return (mode & TYPE) == 0120000;
        }

        public boolean isPipe() {
            return (mode & TYPE) == 0010000;
        }
    }

    /**
     * Opens a name without following it if it is a link.
     *
     * @param folder a descriptor, or {@link #ABSOLUTE}
     */
    public int open(int folder, String name, int flags) throws IOException {
        return open(folder, name, flags | NOFOLLOW, name);
    }

    /** Opens for reading what {@link #PATH} has named: this very file, whatever has its name by now. */
    public int reopen(int descriptor, String path) throws IOException {
        return open(ABSOLUTE, openPath(descriptor), READ | NONBLOCK, path);
    }

    /** As {@link #reopen}, past the page cache where the file system can do that. Reads must be aligned then: open(2). */
    public int reopenDirect(int descriptor, String path) throws IOException {
        try {
            return open(ABSOLUTE, openPath(descriptor), READ | NONBLOCK | DIRECT, path);
        } catch (IOException failed) {
            if (errno() != EINVAL) {
                throw failed;
            }
            return reopen(descriptor, path);
        }
    }

    /** As {@link #reopen}, for writing. */
    public int reopenToWrite(int descriptor, String path) throws IOException {
        return open(ABSOLUTE, openPath(descriptor), WRITE | NONBLOCK, path);
    }

    private int open(int folder, String name, int flags, String path) throws IOException {
        try (Arena names = Arena.ofConfined()) {
            return (int) checked((int) OPENAT.invokeExact(state, folder, text(names, name), flags | CLOEXEC), path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    public static void close(int descriptor) {
        try {
            int ignored = (int) CLOSE.invokeExact(descriptor);
        } catch (Throwable failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** @return how many bytes were read; 0 at the end of the file */
    public int read(int descriptor, MemorySegment into, long offset, String path) throws IOException {
        try {
            return (int) checked((long) PREAD.invokeExact(state, descriptor, into, into.byteSize(), offset), path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    /** Where data begins, at that offset or behind it; {@link Long#MAX_VALUE} if there is only a hole up to the end. */
    public long nextData(int descriptor, long offset, String path) throws IOException {
        try {
            long found = (long) LSEEK.invokeExact(state, descriptor, offset, SEEK_DATA);
            if (found < 0 && errno() == ENXIO) {
                return Long.MAX_VALUE;
            }
            // A file system without holes.
            return found < 0 && errno() == EINVAL ? offset : checked(found, path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    /** Takes room for so many bytes of a file of ours, whose size stays; nothing where the file system cannot do that. */
    public void reserve(String path, long bytes) throws IOException {
        int descriptor = open(ABSOLUTE, path, WRITE);
        try {
            allocate(descriptor, KEEP_SIZE, 0, bytes, path);
        } finally {
            close(descriptor);
        }
    }

    /** Frees these bytes of an open file, which then read as zeros; nothing where the file system cannot do that. */
    public void punchHole(int descriptor, long offset, long bytes, String path) throws IOException {
        allocate(descriptor, KEEP_SIZE | PUNCH_HOLE, offset, bytes, path);
    }

    private void allocate(int descriptor, int mode, long offset, long bytes, String path) throws IOException {
        try {
            int failed = (int) FALLOCATE.invokeExact(state, descriptor, mode, offset, bytes);
            if (failed < 0 && errno() != EOPNOTSUPP) {
                checked(failed, path);
            }
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    /** Syncs the whole file system that the open file is on. */
    public void syncFileSystem(int descriptor, String path) throws IOException {
        try {
            checked((int) SYNCFS.invokeExact(state, descriptor), path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    public void sync(int descriptor, String path) throws IOException {
        try {
            checked((int) FSYNC.invokeExact(state, descriptor), path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    /** Of a name in a folder, not of what it may be a link to; of the folder itself if the name is empty. */
    public Status status(int folder, String name) throws IOException {
        try (Arena names = Arena.ofConfined()) {
            int flags = SYMLINK_NOFOLLOW | (name.isEmpty() ? EMPTY_PATH : 0);
            checked((int) STATX.invokeExact(state, folder, text(names, name), flags, BASIC_STATS, status), name);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
        // struct statx, the same on every architecture: statx(2).
        return new Status(
                Short.toUnsignedInt(status.get(JAVA_SHORT, 28)),
                status.get(JAVA_INT, 16),
                status.get(JAVA_INT, 20),
                status.get(JAVA_INT, 24),
                status.get(JAVA_LONG, 32),
                status.get(JAVA_LONG, 40),
                status.get(JAVA_LONG, 48) * BLOCK_COUNTED,
                nanos(112),
                nanos(96),
                (long) status.get(JAVA_INT, 136) << 32 | status.get(JAVA_INT, 140));
    }

    private long nanos(long offset) {
        return status.get(JAVA_LONG, offset) * SECOND + status.get(JAVA_INT, offset + 8);
    }

    /** What is in a folder that was opened for reading, in no order. */
    public List<String> names(int folder, String path) throws IOException {
        List<String> names = new ArrayList<>();
        names(folder, path, names::add);
        return names;
    }

    /** Takes the names of a folder one by one. It must not use these calls meanwhile. */
    public interface NameSink {
        void accept(String name) throws IOException;
    }

    public void names(int folder, String path, NameSink names) throws IOException {
        MemorySegment entries = bytes();
        try {
            while (true) {
                long end = checked((long) GETDENTS.invokeExact(state, folder, entries, entries.byteSize()), path);
                if (end == 0) {
                    return;
                }
                // struct linux_dirent64: getdents(2).
                for (long at = 0; at < end; at += Short.toUnsignedInt(entries.get(JAVA_SHORT, at + 16))) {
                    String name = textAt(entries, at + 19);
                    if (!name.equals(".") && !name.equals("..")) {
                        names.accept(name);
                    }
                }
            }
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    public String linkTarget(int folder, String name) throws IOException {
        MemorySegment target = bytes();
        try (Arena names = Arena.ofConfined()) {
            long length = checked(
                    (long) READLINK.invokeExact(state, folder, text(names, name), target, target.byteSize()), name);
            return text(target, 0, length);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    /** The path of an open file, for the calls that take nothing else. It has to be followed. */
    public static String openPath(int descriptor) {
        return "/proc/self/fd/" + descriptor;
    }

    /**
     * Names of extended attributes; none where there cannot be any.
     *
     * @param path an absolute one
     * @param follow whether the file is meant that a link points to
     */
    public List<String> attributes(String path, boolean follow) throws IOException {
        MemorySegment list = bytes();
        try (Arena names = Arena.ofConfined()) {
            MethodHandle call = follow ? LISTXATTR : LLISTXATTR;
            long length = (long) call.invokeExact(state, text(names, path), list, list.byteSize());
            if (length < 0 && errno() == EOPNOTSUPP) {
                return List.of();
            }
            List<String> found = new ArrayList<>();
            for (long at = 0, end = checked(length, path); at < end; at += found.getLast().length() + 1) {
                found.add(textAt(list, at));
            }
            return found;
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    /** The value of an extended attribute, as {@link #attributes} names it; null if it is not there any more. */
    public String attribute(String path, String name, boolean follow) throws IOException {
        MemorySegment value = bytes();
        try (Arena names = Arena.ofConfined()) {
            MethodHandle call = follow ? GETXATTR : LGETXATTR;
            long length = (long) call.invokeExact(state, text(names, path), text(names, name), value, value.byteSize());
            return length < 0 && (errno() == ENODATA || errno() == ERANGE)
                    ? null
                    : text(value, 0, checked(length, path));
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    public void setAttribute(String path, String name, String value) throws IOException {
        try (Arena names = Arena.ofConfined()) {
            MemorySegment bytes = text(names, value);
            checked(
                    (int) LSETXATTR.invokeExact(
                            state, text(names, path), text(names, name), bytes, (long) value.length(), 0),
                    path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    public void makePipe(String path) throws IOException {
        try (Arena names = Arena.ofConfined()) {
            checked((int) MKFIFO.invokeExact(state, text(names, path), 0600), path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    /** Sets the time of the last change. Java would open the file for it, and wait for ever at a pipe. */
    public void setTime(String path, long nanos) throws IOException {
        try (Arena names = Arena.ofConfined()) {
            MemorySegment times = names.allocate(JAVA_LONG, 4);
            times.setAtIndex(JAVA_LONG, 1, UTIME_OMIT);
            times.setAtIndex(JAVA_LONG, 2, Math.floorDiv(nanos, SECOND));
            times.setAtIndex(JAVA_LONG, 3, Math.floorMod(nanos, SECOND));
            checked((int) UTIMENSAT.invokeExact(state, ABSOLUTE, text(names, path), times, SYMLINK_NOFOLLOW), path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }

    public void makeLink(String path, String target) throws IOException {
        try (Arena names = Arena.ofConfined()) {
            checked((int) SYMLINK.invokeExact(state, text(names, target), text(names, path)), path);
        } catch (Throwable failure) {
            throw thrown(failure);
        }
    }
}
