package dev.holdfast.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.backup.Progress;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A file with holes needs only the room of its data. */
@Tag("long")
class ThinDiskTest extends ArchiveFixture {

    private static final String TREE = """
            find . \\( -type d -printf '%p %m %U:%G %T@\\n' \\) -o -printf '%p %y %m %U:%G %s %n %T@\\n' | LC_ALL=C sort
            find . -type f -exec cksum {} + | LC_ALL=C sort
            """;

    @Test
    void aThinDiskComesBackAsItWasAndAsksForTheRoomOfItsData() throws Exception {
        Path disk = Files.createDirectory(live.resolve("disks")).resolve("a*[1].raw");
        Files.write(disk, random(1, 1 << 20));
        Files.setAttribute(disk, "user:note", new byte[] {1, -1});
        shell(live, """
                truncate -s 40M disks/*; echo end >> disks/a*; chmod 640 disks/*
                if [ "$(id -u)" = 0 ]; then chown 1234:2345 disks/*; fi
                echo beside > disks/ab1.raw; chmod 555 disks
                """);

        String id = backUp(Layout.FILES, GONE).id();

        assertThat(archive.open(id).room()).isBetween(1L << 20, 3L << 20);
        Path restored = restore(id);
        assertThat(shell(restored, TREE)).isEqualTo(shell(live, TREE));
        assertThat(Files.getAttribute(restored.resolve(live.relativize(disk)), "user:note"))
                .isEqualTo(new byte[] {1, -1});
    }

    @Test
    @Tag("release")
    void aDiskOfTwoGibibytesOnZfsIsRestoredToAFileSystemOfAnEighthOfThat() throws Exception {
        assumeTrue(shell(temp, "zpool list >/dev/null 2>&1 && id -u || true").equals("0\n"), "needs root and ZFS");
        String pool = "hfthin" + ProcessHandle.current().pid();
        shell(temp, "mkdir small; truncate -s 128M pool; zpool create -m $PWD/zfs " + pool + " $PWD/pool");
        try {
            shell(temp, "mount -t tmpfs -o size=256m holdfast-test small");
            live = Files.createDirectory(temp.resolve("zfs/files"));
            shell(live, "dd if=/dev/urandom of=disk.raw bs=1M seek=700 count=1; truncate -s 2G disk.raw");
            Path restored = temp.resolve("small/volume");

            archive.restore(archive.open(backUp(Layout.FILES, GONE).id()), restored, Progress.NONE);

            assertThat(Files.mismatch(live.resolve("disk.raw"), restored.resolve("disk.raw")))
                    .isEqualTo(-1);
        } finally {
            shell(temp, "umount small || true");
            new ZfsCommand(Duration.ofMinutes(1)).runOnceFree(List.of("zpool", "destroy", pool));
        }
    }
}
