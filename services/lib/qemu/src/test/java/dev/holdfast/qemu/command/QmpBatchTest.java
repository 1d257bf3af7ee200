package dev.holdfast.qemu.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class QmpBatchTest {
    /** Its answer has about 7 KiB, and a pipe holds 64 KiB. */
    private static final String EXPAND_MODEL = """
            {"execute":"query-cpu-model-expansion","arguments":{"type":"static","model":{"name":"max"}}}""";

    private static final String WHILE_JAVA_IS_STOPPED = """
            kill -STOP $PPID
            timeout 20 "$0" -nodefaults -display none -machine none -qmp stdio
            kill -CONT $PPID
            """;

    @Test
    void noAnswerIsLostIfJavaGetsNoProcessorTimeMeanwhile() throws IOException {
        assumeTrue(QemuProgram.find().isPresent(), "infra/ci/prepare installs QEMU");
        String program = QemuProgram.require().path().toString();
        Command qemu = Command.of("sh", "-c", WHILE_JAVA_IS_STOPPED, program);

        Command.Result result = QmpBatch.run(qemu, Collections.nCopies(40, EXPAND_MODEL));

        assertThat(result.output()
                        .lines()
                        .filter(line -> line.contains("\"props\""))
                        .count())
                .isEqualTo(40);
    }
}
