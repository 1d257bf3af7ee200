package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QemuVersionTest {

    private final QemuVersion version = new QemuVersion();

    @TempDir
    private Path folder;

    @Test
    void theProgramIsAskedOnceAndAgainAfterAnUpgrade() throws Exception {
        Path program = install("QEMU emulator version 7.2.19");
        assertThat(version.of(program)).isEqualTo("7.2");
        assertThat(version.of(program)).isEqualTo("7.2");
        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(1);

        assertThat(version.of(install("QEMU emulator version 10.0.2"))).isEqualTo("10.0");
    }

    @Test
    void aProgramThatToldNoVersionIsAskedAgain() throws Exception {
        Path program = install("error while loading shared libraries");

        assertThat(version.of(program)).isNull();
        assertThat(version.of(program)).isNull();

        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(2);
    }

    @Test
    void aProgramThatWasRemovedHasNoVersion() throws Exception {
        Path program = install("QEMU emulator version 7.2.19");
        assertThat(version.of(program)).isEqualTo("7.2");

        Files.delete(program);

        assertThat(version.of(program)).isNull();
    }

    /** As a package manager does it: a new file takes the place of the old one. */
    private Path install(String answer) throws IOException {
        Path fresh = Files.writeString(
                folder.resolve("new"), "#!/bin/sh\necho >> \"$(dirname \"$0\")/calls\"\necho '" + answer + "'\n");
        Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rwxr-xr-x"));
        return Files.move(fresh, folder.resolve("qemu"), StandardCopyOption.ATOMIC_MOVE);
    }
}
