package dev.holdfast.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which snapshots of a replica may be destroyed, by their names. */
class ForeignSnapshotsTest {

    @ParameterizedTest
    @ValueSource(strings = {
        "zfs-auto-snap_hourly-2026-12-23-0317", "autosnap_2026-12-23_03:00:01_hourly", "zrepl_20261223_031700_000",
        "autozsys_lb87wh", "auto-2026-12-23_03-00"})
    void whatAScheduleTookGoes(String name) {
        assertThat(ForeignSnapshots.isNobodys(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "before-upgrade", "autosnap", "auto-backup", "2026-12-23", "hf-1-2", "syncoid_backup_a_2026-12-23:03:00:01-GMT01:00"})
    void whatAPersonMayHaveTakenOrNeedsStays(String name) {
        assertThat(ForeignSnapshots.isNobodys(name)).isFalse();
    }
}
