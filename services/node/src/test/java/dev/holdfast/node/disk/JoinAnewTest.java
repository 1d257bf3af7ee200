package dev.holdfast.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.heartbeat.disk.JoinAnew;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinAnewTest {

    @TempDir
    Path machine;

    @Test
    void theOrderStandsUntilItIsDoneAndIsNotGivenTwice() throws IOException {
        assertThat(JoinAnew.pending(machine)).isEmpty();

        JoinAnew.order(machine, "beat 7 of 1.1\nis missing");
        JoinAnew first = JoinAnew.pending(machine).orElseThrow();
        JoinAnew.order(machine, "once more");
        first.giveUp("directory-1", machine);

        assertThat(JoinAnew.isPending(machine)).isTrue();
        assertThat(JoinAnew.pending(machine)).contains(
                new JoinAnew(first.disk(), "directory-1", "beat 7 of 1.1 is missing"));
        JoinAnew.done(machine);
        assertThat(JoinAnew.isPending(machine)).isFalse();
    }

    @Test
    void volumesOfAnOlderDiskBecomeBranchesOnce() throws IOException {
        VolumeDriver driver = DirectoryDriver.open(machine.resolve("volumes"));
        driver.create("db");
        Files.writeString(driver.livePath("db").resolve("monday"), "rows");

        OlderVolumes.setAside(machine, driver);
        assertThat(driver.hasLive("db")).as("nothing was ordered").isTrue();

        OlderVolumes.order(machine);
        OlderVolumes.setAside(machine, driver);
        driver.create("db");
        OlderVolumes.setAside(machine, driver);

        assertThat(driver.hasLive("db")).isTrue();
        assertThat(driver.asides("db")).extracting(Aside::name).containsExactly("older-disk");
        assertThat(machine.resolve("volumes/db/aside/older-disk/monday")).hasContent("rows");
    }
}
