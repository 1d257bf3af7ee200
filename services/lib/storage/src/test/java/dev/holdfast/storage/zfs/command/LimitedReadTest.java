package dev.holdfast.storage.zfs.command;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LimitedReadTest {

    @Test
    void anOutputThatDoesNotEndIsNamedWithItsLimit() throws IOException {
        try (PipedOutputStream open = new PipedOutputStream()) {
            LimitedRead read = new LimitedRead(new PipedInputStream(open));

            assertThatThrownBy(() -> read.bytes(Duration.ofSeconds(1)))
                    .isInstanceOf(IOException.class)
                    .hasMessage("the output of a command did not end within 1 s");
        }
    }
}
