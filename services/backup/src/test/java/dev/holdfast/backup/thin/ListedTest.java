package dev.holdfast.backup.thin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.restic.ResticSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ListedTest {

    private static final String ZVOL = "d".repeat(64);
    private static final String GOOD = "a".repeat(64);
    private static final String FALSE = "f".repeat(64);

    @Test
    void aZvolGoesWithItsBackup() {
        Listed listed = new Listed(List.of(zvol(), backup(GOOD, ZVOL)), Set.of(GOOD));

        assertThat(listed.isZvol(ZVOL)).isTrue();
        assertThat(listed.zvolsOnlyOf(Set.of())).isEmpty();
        assertThat(listed.zvolsOnlyOf(Set.of(GOOD))).containsExactly(ZVOL);
    }

    @Test
    void aFalseBackupThatNamesAnothersZvolDoesNotTakeItAlong() {
        Listed listed = new Listed(List.of(zvol(), backup(GOOD, ZVOL), backup(FALSE, ZVOL)), Set.of(GOOD, FALSE));

        assertThat(listed.zvolsOnlyOf(Set.of(FALSE))).isEmpty();
    }

    @Test
    void aFalseBackupThatNamesABackupAsItsZvolDoesNotTakeItAlong() {
        Listed listed = new Listed(List.of(backup(GOOD, ZVOL), backup(FALSE, GOOD)), Set.of(FALSE));

        assertThat(listed.isZvol(GOOD)).isFalse();
        assertThat(listed.zvolsOnlyOf(Set.of(FALSE))).isEmpty();
    }

    private static ResticSnapshot zvol() {
        return new ResticSnapshot(ZVOL, Instant.EPOCH, "db", List.of("holdfast-device"));
    }

    private static ResticSnapshot backup(String id, String needs) {
        return new ResticSnapshot(id, Instant.EPOCH, "db", List.of("holdfast", "needs=" + needs.substring(0, 8)));
    }
}
