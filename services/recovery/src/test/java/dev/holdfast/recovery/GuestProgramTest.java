package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class GuestProgramTest {

    /** The guest may run by then, and an IOException during a start is reported as "nothing was started". */
    @Test
    void r9SavedMemoryThatCannotBeClosedDoesNotFailTheStart() {
        InputStream memory = new ByteArrayInputStream(new byte[0]) {
            @Override
            public void close() throws IOException {
                throw new IOException("Input/output error");
            }
        };

        assertThatNoException().isThrownBy(new GuestProgram(null, null, memory)::close);
    }
}
