package dev.holdfast.storage.capture;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.process.Linkage;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Clones a file without copying it (ioctl FICLONE), where the file system can (XFS, btrfs): then the pause is as long
 * as the number of changed files, whatever their size.
 */
public final class Reflink {

    private static final long FICLONE = 0x40049409L;
    private static final int O_WRONLY_CREAT_EXCL_CLOEXEC = 01 | 0100 | 0200 | 02000000;
    private static final int MODE = 0600;

    private static final MethodHandle OPEN = Linkage.call(
            "open",
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT),
            Linker.Option.firstVariadicArg(2));
    private static final MethodHandle IOCTL = Linkage.call(
            "ioctl",
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT),
            Linker.Option.firstVariadicArg(2));

    private Reflink() {}

    /** Whether files in the directory are cloned at once. */
    public static boolean isSupported(Path directory) throws IOException {
        return isQuickOn(typeOf(directory)) && succeedsIn(directory);
    }

    /** OpenZFS clones too, but since 2.3.4 a file that was just written waits for the pool's next transaction group. */
    static boolean isQuickOn(String fileSystem) {
        return Set.of("xfs", "btrfs").contains(fileSystem);
    }

    /** Empty if its mount is not listed, as in a chroot. */
    private static String typeOf(Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (IOException unlisted) {
            return "";
        }
    }

    /** Tries it with two small files: XFS may have been made without reflinks. */
    private static boolean succeedsIn(Path directory) throws IOException {
        Path from = Files.createTempFile(directory, "reflink", ".from");
        Path to = directory.resolve(from.getFileName() + ".to");
        try {
            Files.write(from, new byte[4096]);
            try (LiveInput source = LiveInput.open(directory, from.getFileName().toString())) {
                return cloneFile(source, to);
            }
        } finally {
            Files.deleteIfExists(from);
            Files.deleteIfExists(to);
        }
    }

    /**
     * @param to must not exist; there is no such file if the answer is false
     * @return false if the file system did not do it
     */
    static boolean cloneFile(LiveInput from, Path to) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int target = (int) OPEN.invokeExact(arena.allocateFrom(to.toString()), O_WRONLY_CREAT_EXCL_CLOEXEC, MODE);
            boolean cloned = target >= 0 && (int) IOCTL.invokeExact(target, FICLONE, from.descriptor()) == 0;
            if (target >= 0) {
                FileCalls.close(target);
            }
            if (!cloned) {
                Files.deleteIfExists(to);
            }
            return cloned;
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("native call failed", e);
        }
    }
}
