package dev.holdfast.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.host.process.JavaProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The soak relies on this measure to find leaks. */
@Tag("release")
@Timeout(120)
class JvmMemoryIT {

    @ParameterizedTest
    @CsvSource({"heap, 40, 0", "native, 0, 40", "garbage, 0, 0"})
    void itShowsWhatIsKeptAndWhere(String kind, long heapMib, long outsideMib) throws IOException {
        JavaProgram program = JavaProgram.ofThisProcess();
        Process process = new ProcessBuilder(
                        program.java().toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-Xint",
                        "-cp",
                        program.classPath(),
                        Allocator.class.getName())
                .start();
        try {
            JvmMemory before = after(process, "nothing");
            JvmMemory after = after(process, kind);

            assertThat((after.liveHeapKib() - before.liveHeapKib()) / 1024).isCloseTo(heapMib, within(4L));
            assertThat((after.outsideHeapKib() - before.outsideHeapKib()) / 1024)
                    .isCloseTo(outsideMib, within(4L));
            assertThat(after.compiledCodeKib()).isBetween(1L, after.outsideHeapKib());
            assertThat(after.metaspaceKib()).isBetween(1L, after.outsideHeapKib());
        } finally {
            process.destroyForcibly();
        }
    }

    private static JvmMemory after(Process process, String kind) throws IOException {
        process.outputWriter(UTF_8).append(kind).append('\n').flush();
        assertThat(process.inputReader(UTF_8).readLine()).isEqualTo(kind);
        return JvmMemory.measure(process.pid());
    }

    /** Takes 40 MiB of the kind that a line names, and then repeats the line. */
    static final class Allocator {
        private static final int BYTES = 40 << 20;
        private static final List<ByteBuffer> KEPT = new ArrayList<>();

        private Allocator() {}

        public static void main(String[] arguments) {
            new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(Allocator::take);
        }

        private static void take(String kind) {
            if (!kind.equals("nothing")) {
                KEPT.add(kind.equals("native") ? ByteBuffer.allocateDirect(BYTES) : ByteBuffer.allocate(BYTES));
            }
            if (kind.equals("garbage")) {
                KEPT.clear();
            }
            System.out.println(kind);
        }
    }
}
