package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The reference says what the schemas and the records say. */
class GuestFileReferenceTest {

    private static final Path PAGE = Path.of("../../../docs/guest-file.md");

    @Test
    void theReferenceIsCurrent() throws IOException {
        if ("docs".equals(System.getProperty("generate"))) {
            Files.writeString(PAGE, GuestFileReference.page());
        }

        assertThat(PAGE).as("renew it with schemas/freeze").hasContent(GuestFileReference.page());
    }
}
