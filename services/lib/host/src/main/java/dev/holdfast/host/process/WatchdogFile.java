package dev.holdfast.host.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** A real /dev/watchdogN. The numbers are those of linux/watchdog.h on x86-64, aarch64 and riscv64. */
public final class WatchdogFile implements WatchdogDriver {

    private static final long GETSUPPORT = 0x80285700L;
    private static final long KEEPALIVE = 0x80045705L;
    private static final long SETTIMEOUT = 0xC0045706L;
    private static final long GETTIMEOUT = 0x80045707L;
    private static final int MAGICCLOSE = 0x0100;
    /** struct watchdog_info, the largest answer; it begins with the options. */
    private static final int ANSWER_BYTES = 40;

    private static final int O_WRONLY = 1;
    /** A guest that inherited the device would keep it open. */
    private static final int O_CLOEXEC = 0x80000;

    private static final int CLOSED = -1;

    private static final MethodHandle OPEN = Linkage.call(
            "open",
            FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
            Linker.Option.firstVariadicArg(2),
            Linkage.WITH_ERRNO);
    private static final MethodHandle IOCTL = Linkage.call(
            "ioctl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
            Linker.Option.firstVariadicArg(2),
            Linkage.WITH_ERRNO);
    private static final MethodHandle WRITE =
            Linkage.call("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), Linkage.WITH_ERRNO);

    private final Arena arena = Arena.ofAuto();
    private final MemorySegment errno = arena.allocate(Linkage.ERRNO_LAYOUT);
    private final MemorySegment buffer = arena.allocate(ANSWER_BYTES, Long.BYTES);
    private final Path device;
    private final MemorySegment path;
    private int descriptor = CLOSED;

    /** Opens nothing. Each call is made once in vain, so that the JVM need not link it while a timer runs. */
    public WatchdogFile(Path device) {
        this.device = device;
        this.path = arena.allocateFrom(device.toString());
        open(arena.allocateFrom(""));
        control(GETTIMEOUT);
        writeMagic();
        NativeCalls.close(CLOSED);
    }

    @Override
    public void open() throws IOException {
        descriptor = open(path);
        require(descriptor >= 0, "open");
    }

    @Override
    public boolean outlivesItsProcess() throws IOException {
        require(control(GETSUPPORT), "GETSUPPORT");
        return (buffer.get(JAVA_INT, 0) & MAGICCLOSE) != 0;
    }

    @Override
    public int setTimeout(int seconds) throws IOException {
        buffer.set(JAVA_INT, 0, seconds);
        // A value that the driver refuses leaves the old one in force. Only what is read back counts.
        control(SETTIMEOUT);
        require(control(GETTIMEOUT), "GETTIMEOUT");
        return buffer.get(JAVA_INT, 0);
    }

    @Override
    public void keepAlive() throws IOException {
        require(control(KEEPALIVE), "KEEPALIVE");
    }

    @Override
    public void stop() throws IOException {
        try {
            require(writeMagic(), "write");
        } finally {
            NativeCalls.close(descriptor);
            descriptor = CLOSED;
        }
    }

    private void require(boolean done, String call) throws KernelSocket.Refused {
        if (!done) {
            throw new KernelSocket.Refused(call + " of " + device, Linkage.errno(errno));
        }
    }

    private int open(MemorySegment name) {
        try {
            return (int) OPEN.invokeExact(errno, name, O_WRONLY | O_CLOEXEC);
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    private boolean control(long request) {
        try {
            return (int) IOCTL.invokeExact(errno, descriptor, request, buffer) >= 0;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    private boolean writeMagic() {
        buffer.set(JAVA_BYTE, 0, (byte) 'V');
        try {
            return (long) WRITE.invokeExact(errno, descriptor, buffer, 1L) == 1;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }
}
