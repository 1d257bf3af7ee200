package dev.holdfast.host.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On real sockets. */
class ServiceManagerTest {

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int MSG_DONTWAIT = 0x40;
    private static final MethodHandle BIND =
            Linkage.call("bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle RECEIVE =
            Linkage.call("recv", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));

    @TempDir
    private Path folder;

    @Test
    void whoeverListensAtAPathIsToldThatItIsReadyAndThatItStops() throws Throwable {
        String name = folder.resolve("notify").toString();
        int listener = listen(name);

        ServiceManager manager = ServiceManager.of(Map.of(ServiceManager.VARIABLE, name));
        manager.ready("serves");
        assertThat(heard(listener)).isEqualTo("READY=1\nSTATUS=serves");
        manager.stopping("drains");
        assertThat(heard(listener)).isEqualTo("STOPPING=1\nSTATUS=drains");
        NativeCalls.close(listener);
    }

    @Test
    void aNameOfTheKernelsOwnIsFoundToo() throws Throwable {
        String name = "@holdfast-test-" + ProcessHandle.current().pid();
        int listener = listen(name);

        ServiceManager.of(Map.of(ServiceManager.VARIABLE, name)).ready("serves");

        assertThat(heard(listener)).isEqualTo("READY=1\nSTATUS=serves");
        NativeCalls.close(listener);
    }

    @Test
    void whereNobodyListensNothingHappens() {
        ServiceManager.of(Map.of()).ready("serves");
        ServiceManager.of(Map.of(ServiceManager.VARIABLE, folder.resolve("nobody").toString())).ready("serves");
        ServiceManager.of(Map.of(ServiceManager.VARIABLE, "/" + "long".repeat(50))).ready("serves");
    }

    private static int listen(String name) throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = ServiceManager.address(arena, name.getBytes(StandardCharsets.UTF_8));
            int descriptor = (int) ServiceManager.Socket.OPEN.invokeExact(AF_UNIX, SOCK_DGRAM, 0);
            int bound = (int) BIND.invokeExact(descriptor, address, (int) address.byteSize());
            assertThat(bound).isZero();
            return descriptor;
        }
    }

    private static String heard(int descriptor) throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(1_000);
            long length = (long) RECEIVE.invokeExact(descriptor, buffer, buffer.byteSize(), MSG_DONTWAIT);
            assertThat(length).as("bytes received").isPositive();
            return new String(buffer.asSlice(0, length).toArray(JAVA_BYTE), StandardCharsets.UTF_8);
        }
    }
}
