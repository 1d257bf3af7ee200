package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real archive of one class, which prints one word. */
class ClassArchiveTest {

    @TempDir
    private Path libraries;

    private ClassArchive archive;

    @BeforeEach
    void anInstallation() throws IOException {
        install("old", 1);
        archive = new ClassArchive(libraries);
        Files.writeString(archive.classList(), "Program\n");
        archive.renew();
        assertThat(run("-Xlog:class+load")).contains("Program source: shared objects file");
    }

    @Test
    void afterAnUpgradeTheNewCodeRunsWithoutAWarningAndIsArchivedAgain() throws IOException {
        install("new", 2);
        assertThat(run()).isEqualTo("new\n");

        archive.renew();
        assertThat(run("-Xlog:class+load")).contains("Program source: shared objects file", "\nnew\n");
    }

    @Test
    void aDamagedArchiveIsIgnoredWithoutAWarning() throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(libraries.resolve("classes.jsa").toFile(), "rw")) {
            file.seek(100_000);
            file.write(new byte[500_000]);
            assertThat(run()).isEqualTo("old\n");

            file.setLength(file.length() / 2);
            assertThat(run()).isEqualTo("old\n");
        }
    }

    private void install(String word, int day) throws IOException {
        byte[] program = ClassFile.of()
                .build(
                        ClassDesc.of("Program"),
                        type -> type.withMethodBody(
                                "main",
                                MethodTypeDesc.of(ConstantDescs.CD_void),
                                ClassFile.ACC_STATIC,
                                code -> code.ldc(word)
                                        .invokestatic(
                                                ClassDesc.of("java.lang.IO"),
                                                "println",
                                                MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object))
                                        .return_()));
        Path jar = libraries.resolve("program.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("Program.class"));
            out.write(program);
        }
        Files.setLastModifiedTime(jar, FileTime.fromMillis(day * 86_400_000L));
    }

    private String run(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                JavaProgram.ofThisProcess().java().toString(),
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of(options));
        command.addAll(ClassArchive.optionsFor(libraries + "/*"));
        command.add("Program");
        return Command.of(command).withErrors().run().output();
    }
}
