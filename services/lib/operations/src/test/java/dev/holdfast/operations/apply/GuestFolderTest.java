package dev.holdfast.operations.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.spec.GuestSpecFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestFolderTest {
    private static final String VM =
            "name: vm\nport: 80\nprobe: {kind: http}\nmachine: {memory: 1GiB, disks: [{file: system.raw}]}\n";

    @TempDir
    Path folder;

    @Test
    void guestFilesAreReadAsPeopleSaveThemAndOtherFilesAreLeftAlone() throws IOException {
        Files.writeString(folder.resolve("a.YAML"), "\uFEFF" + guest("a").replace("\n", "\r\n"));
        Files.writeString(folder.resolve("b.yml"), guest("b") + "requestedState: started\n", StandardCharsets.UTF_16);
        write("vm.yaml", VM + "cloudInit: {image: debian.qcow2, userData: user.yaml, networkConfig: ./net.yaml}");
        write("user.yaml", "#!/bin/sh\ntrue");
        write("net.yaml", "version: 2");
        write("spare.yaml", "#cloud-config\npackages: [nginx]");
        write(".gitlab-ci.yml", "stages: []");
        write("a.yaml~", "a backup");

        List<GuestFile> files = read();

        assertThat(files).map(GuestFile::guest).containsExactly("a", "b", "vm");
        assertThat(files).map(file -> file.wanted().namesState()).containsExactly(false, true, false);
        assertThat(files.getLast().wanted().spec().machine().disks())
                .map(MachineDisk::file)
                .containsExactly("system.raw", "cloud-init.iso");
    }

    @Test
    void eachWrongFileIsNamedWithItsField() throws IOException {
        write("a.yaml", guest("a"));
        write("b.yaml", guest("b") + "stopGrace: soon\n");
        write("c.yaml", guest("a"));
        write("d.yaml", guest("d") + "cloudInit: {image: debian.qcow2, userData: user}");
        write("e.yaml", VM + "cloudInit: {image: debian.qcow2}");

        assertThatThrownBy(this::read)
                .hasMessageContainingAll(
                        "nothing was changed",
                        "b.yaml:5: stopGrace 'soon'",
                        "c.yaml: name 'a' is also in",
                        "d.yaml: cloudInit needs a virtual machine",
                        "e.yaml:5: cloudInit.userData is missing");
    }

    @Test
    void aFolderWithoutGuestsIsAMistake() {
        assertThatThrownBy(this::read).hasMessageContaining("has no guest file");
    }

    @Test
    void aGuestIsDeclaredAfterThoseItStartsAfterEvenInACircle() throws IOException {
        write("a.yaml", guest("a") + "after: [c]");
        write("b.yaml", guest("b") + "after: [a, unknown]");
        write("c.yaml", guest("c") + "requires: [b]");

        assertThat(ApplyPlanner.inOrder(read())).map(GuestFile::guest).containsExactly("b", "c", "a");
    }

    @Test
    void guestAddSaysWhichCommandReadsACloudImage() throws IOException {
        write("vm.yaml", VM + "cloudInit: {image: debian.qcow2, userData: user}");

        assertThatThrownBy(() -> SpecText.accepted(GuestSpecFile.read(folder.resolve("vm.yaml"))))
                .hasMessageContaining("holdfast apply");
    }

    private static String guest(String name) {
        return "name: " + name + "\ncommand: [serve]\nport: 80\nprobe: {kind: tcp}\n";
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
    }

    private List<GuestFile> read() {
        return GuestFolder.read(folder, ClusterState.EMPTY);
    }
}
