package dev.holdfast.host.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MountTest {

    @Test
    void namesAreReadAsTheyWereBeforeTheKernelEscapedThem() {
        String table = "tank/my\\040db /srv/a\\011b\\012c\\134040\r fuse.zfs rw 0 0\n /mnt tmpfs rw 0 0\n";

        assertThat(Mount.parse(table))
                .containsExactly(
                        new Mount("tank/my db", "/srv/a\tb\nc\\040\r", "fuse.zfs"), new Mount("", "/mnt", "tmpfs"));
    }

    @Test
    void aMountIsNotInAFolderWhoseNameOnlyBeginsAlike() {
        Mount mount = new Mount("tank/db2", "/srv/db2", "zfs");

        assertThat(mount.isIn("/srv")).isTrue();
        assertThat(mount.isIn("/srv/db2")).isTrue();
        assertThat(mount.isIn("/srv/db")).isFalse();
    }
}
