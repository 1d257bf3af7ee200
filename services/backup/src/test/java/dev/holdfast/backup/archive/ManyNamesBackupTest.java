package dev.holdfast.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.TestTarget;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dnames=1000000} tries the documented size. */
@NullMarked
@Tag("long")
class ManyNamesBackupTest {
    @Test
    void aBackupNeedsNoHeapForTheNames(@TempDir Path temp) throws Exception {
        TestTarget.needTools();

        assertThat(SmallNode.backUp(temp, "restic", TestTarget.create().target()))
                .containsExactly("made");
    }
}
