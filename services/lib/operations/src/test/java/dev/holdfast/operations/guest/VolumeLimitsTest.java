package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.spec.GuestSpecFile;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeLimitsTest {

    private static final long GIB = 1L << 30;
    private static final VolumeLimits EXT4 = new VolumeLimits(true, false);
    private static final GuestSpec DB = spec("command: [run]");

    @Test
    void withoutReflinksThePauseIsALimit() {
        assertThat(EXT4.warning(DB, GIB)).get().asString().contains("400 MiB", "replication.maxPause", "XFS");
        assertThat(EXT4.warning(spec("command: [run]\nreplication: {maxPause: 2s}"), GIB)).isEmpty();
        assertThat(new VolumeLimits(true, true).warning(DB, GIB)).isEmpty();
        assertThat(EXT4.note(DB)).get().asString().contains("6.0 GiB", "replication.maxPause");
    }

    @Test
    void onlyADiskInASubfolderHasALimit() {
        String machine = "machine: {memory: 1GiB, network: [{forward: {9000: 80}}], disks: [{file: %s, size: 1TiB}]}";

        assertThat(EXT4.warning(spec(machine.formatted("disks/system.raw")), 0)).get().asString().contains("unprotected", "subfolder");
        assertThat(EXT4.warning(spec(machine.formatted("system.raw")), 300 * GIB)).isEmpty();
    }

    @Test
    void zfsHasNoneOfTheseLimits(@TempDir Path volumes) {
        VolumeLimits zfs = VolumeLimits.of(new TargetNode("a", volumes, Optional.of("tank/a")));

        assertThat(zfs.warning(DB, 100 * GIB)).isEmpty();
        assertThat(zfs.note(DB)).isEmpty();
    }

    private static GuestSpec spec(String more) {
        return SpecText.accepted(GuestSpecFile.parse("db.yaml", "name: db\nport: 9000\nprobe: {kind: http, path: /}\n" + more));
    }
}
