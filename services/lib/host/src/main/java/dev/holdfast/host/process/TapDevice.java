package dev.holdfast.host.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Makes an interface whose other end is a program's (Documentation/networking/tuntap.rst of Linux). */
public final class TapDevice {

    private static final int O_RDWR = 2;
    private static final int O_CLOEXEC = 0x80000;
    private static final long TUNSETIFF = 0x400454caL;
    private static final long TUNSETPERSIST = 0x400454cbL;
    private static final long TUNSETOWNER = 0x400454ccL;
    /** IFF_TAP, IFF_NO_PI, and IFF_TUN_EXCL: not one that is there already. */
    private static final short FRAMES_OF_A_NEW_ONE = (short) (0x0002 | 0x1000 | 0x8000);
    /** struct ifreq: 16 bytes of name, then the flags. */
    private static final int REQUEST_BYTES = 40;
    private static final int FLAGS_AT = 16;

    private static final MethodHandle OPEN = Linkage.call(
            "open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT),
            Linker.Option.firstVariadicArg(2), Linkage.WITH_ERRNO);
    private static final MethodHandle IOCTL = Linkage.call(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(2), Linkage.WITH_ERRNO);

    private TapDevice() {}

    /**
     * Makes one that stays until it is removed.
     *
     * @param name at most 15 letters
     * @param user who may open it
     * @throws KernelSocket.Refused if the kernel does not let this process, or there is one of that name
     */
    public static void make(String name, long user) throws KernelSocket.Refused {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linkage.ERRNO_LAYOUT);
            int device = (int) OPEN.invokeExact(state, arena.allocateFrom("/dev/net/tun"), O_RDWR | O_CLOEXEC, 0);
            if (device < 0) {
                throw new KernelSocket.Refused("/dev/net/tun", Linkage.errno(state));
            }
            try {
                MemorySegment request = arena.allocate(REQUEST_BYTES, Long.BYTES);
                request.setString(0, name);
                request.set(JAVA_SHORT, FLAGS_AT, FRAMES_OF_A_NEW_ONE);
                control(state, device, TUNSETIFF, request.address());
                control(state, device, TUNSETOWNER, user);
                control(state, device, TUNSETPERSIST, 1);
            } finally {
                NativeCalls.close(device);
            }
        } catch (KernelSocket.Refused refused) {
            throw refused;
        } catch (Throwable failure) {
            throw Linkage.unexpected(failure);
        }
    }

    private static void control(MemorySegment state, int device, long what, long value) throws Throwable {
        if ((int) IOCTL.invokeExact(state, device, what, value) < 0) {
            throw new KernelSocket.Refused("/dev/net/tun", Linkage.errno(state));
        }
    }
}
