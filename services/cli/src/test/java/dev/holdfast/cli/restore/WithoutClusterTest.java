package dev.holdfast.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.TestTarget;
import dev.holdfast.backup.archive.TestBackups;
import dev.holdfast.cli.Holdfast;
import dev.holdfast.cli.Main;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.restore.RestoredFile;
import dev.holdfast.operations.restore.SmallCluster;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands as a person types them, with real restic and nothing but the target's file. */
@Tag("long")
class WithoutClusterTest {

    private static final GuestSpec SHOP = SmallCluster.shop("environment: {PGPASSWORD: only-for-tests}");
    private static final byte[] TABLE = new byte[700_000];
    private static final Path MKE2FS = Path.of("/sbin/mke2fs");

    @TempDir
    private static Path shared;

    private static Path vault;

    @TempDir
    private Path folder;

    private String said;

    @BeforeAll
    static void oneBackup() throws Exception {
        TestTarget target = TestTarget.create();
        vault = target.writeFile(shared.resolve("vault.yaml"));
        new Random(14).nextBytes(TABLE);
        Path data = Files.createDirectories(shared.resolve("files/data"));
        Files.write(data.resolve("table"), TABLE);
        Files.writeString(data.resolve("red\u001b[31m"), "");
        Files.createSymbolicLink(data.resolve("link"), Path.of("table"));
        if (Files.isExecutable(MKE2FS)) {
            byte[] disk = new byte[4 << 20];
            ByteBuffer.wrap(disk)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .put(450, (byte) 0x83)
                    .putInt(454, 2048)
                    .putInt(458, 6144)
                    .putShort(510, (short) 0xaa55);
            Path image = Files.write(data.resolveSibling("system.raw"), disk);
            assertThat(new ProcessBuilder(
                                    "" + MKE2FS,
                                    "-q",
                                    "-F",
                                    "-t",
                                    "ext4",
                                    "-d",
                                    "" + data,
                                    "-E",
                                    "offset=1048576",
                                    "" + image,
                                    "3M")
                            .start()
                            .waitFor())
                    .isZero();
        }
        TestBackups.make(target.target(), SHOP, data.getParent(), shared.resolve("scratch"));
    }

    private List<String> line(Object... words) {
        return Stream.of(
                        Stream.of("backup"),
                        Stream.of(words),
                        Stream.of("--from", vault, "--data", folder.resolve("no-cluster")))
                .flatMap(each -> each.map(String::valueOf))
                .toList();
    }

    private int run(Object... words) {
        StringWriter text = new StringWriter();
        int code = Holdfast.commandLine()
                .setOut(new PrintWriter(text, true))
                .setErr(new PrintWriter(text, true))
                .execute(line(words).toArray(String[]::new));
        said = text.toString();
        assertThat(said).doesNotContain(TestTarget.PASSWORD, TestTarget.LOGIN_PASSWORD, "only-for-tests");
        return code;
    }

    @Test
    void theAddressAndThePasswordAreEnoughToGetAGuestBack() throws IOException {
        Path to = folder.resolve("back");

        assertThat(run("restore", "--to", to, "-o", "json")).as(said).isEqualTo(ExitCode.OK);

        assertThat(said).contains("\"result\":\"written\"", "\"dataAt\":\"2026-03-01T02:00:00Z\"", "No log vouches");
        assertThat(to.toFile().list()).containsExactlyInAnyOrder("data", "guest.yaml");
        assertThat(to.resolve("data/data/table")).hasBinaryContent(TABLE);
        assertThat(SmallCluster.spec(Files.readString(to.resolve("guest.yaml"))))
                .isEqualTo(SHOP);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(to.resolve("guest.yaml"))))
                .isEqualTo("rw-------");
        assertThat(run("restore", "shop", "--to", to)).isEqualTo(ExitCode.USAGE);
        assertThat(said).contains("is not empty");
    }

    @Test
    void aKilledRestoreDoesNotLookWholeAndIsDoneAgain() throws Exception {
        Path to = folder.resolve("back");
        Path restored = folder.resolve("restored");
        // This restic hangs when it has restored, so that the kill comes after files are written and before the end.
        Path restic = Files.writeString(
                Files.createDirectory(folder.resolve("bin")).resolve("restic"), """
                #!/bin/sh
                PATH=${PATH#*:} restic "$@" || exit
                case " $* " in *" restore "*) touch %s; exec sleep 60;; esac
                """.formatted(restored));
        Files.setPosixFilePermissions(restic, PosixFilePermissions.fromString("rwx------"));
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(line("restore", "shop", "--to", to));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("said").toFile());
        builder.environment().put("PATH", restic.getParent() + ":" + System.getenv("PATH"));
        Process process = builder.start();
        try {
            Waiting.until(() -> Files.exists(restored) || !process.isAlive(), Duration.ofMinutes(2));
            assertThat(restored).as(Files.readString(folder.resolve("said"))).exists();
        } finally {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }

        assertThat(to.toFile().list()).containsExactly("INCOMPLETE-RESTORE");
        assertThat(run("restore", "shop", "--to", to)).as(said).isEqualTo(ExitCode.OK);
        assertThat(to.toFile().list()).containsExactlyInAnyOrder("data", "guest.yaml");
        assertThat(to.resolve("data/data/table")).hasBinaryContent(TABLE);
    }

    @Test
    void namesAreListedWithoutTheirControlCharacters() {
        assertThat(run("ls", "shop", "/data")).as(said).isEqualTo(ExitCode.OK);
        assertThat(said)
                .contains("data/table", "data/link", "data/red\\x1b[31m")
                .doesNotContain("\u001b");
        assertThat(run("ls")).isEqualTo(ExitCode.OK);
        assertThat(said).contains("shop");
        assertThat(run("ls", "shop", "--backups")).isEqualTo(ExitCode.OK);
        assertThat(said).contains("2026-03-01 02:00 UTC");
    }

    @Test
    void getWritesOneFileFollowsNoLinkAndOverwritesNothingUnasked() throws IOException {
        Path other = Files.writeString(folder.resolve("other"), "kept");
        Path to = Files.createSymbolicLink(folder.resolve("got"), other);

        assertThat(run("get", "shop", "data/table", "--to", to)).isEqualTo(ExitCode.USAGE);
        assertThat(run("get", "shop", "data/../data/table", "--to", to, "--force"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(run("get", "shop", "data/link", "--to", to, "--force"))
                .as(said)
                .isEqualTo(ExitCode.FAILED);
        assertThat(to).isSymbolicLink();
        assertThat(run("get", "shop", "data/table", "--to", to, "--force"))
                .as(said)
                .isEqualTo(ExitCode.OK);

        assertThat(to).hasBinaryContent(TABLE);
        assertThat(other).hasContent("kept");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("other", "got");
    }

    @Test
    void aGetThatFailsLeavesNoHalfFile() {
        assertThatThrownBy(() -> new RestoredFile(folder.resolve("got"), false).write(part -> {
                    Files.writeString(part, "half");
                    throw new IOException("cut");
                }))
                .hasMessage("cut");

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aFileComesOutOfADiskImage() {
        Assumptions.assumeTrue(Files.isExecutable(MKE2FS), "mke2fs is not installed");

        int code = run(
                "get",
                "shop",
                "/table",
                "--disk",
                "system.raw",
                "--partition",
                1,
                "--scratch",
                folder,
                "--to",
                folder.resolve("got"));

        assertThat(code).as(said).isEqualTo(ExitCode.OK);
        assertThat(said).contains("Fetching the whole disk image");
        assertThat(folder.resolve("got")).hasBinaryContent(TABLE);
        assertThat(folder.toFile().list()).containsExactly("got");
    }

    @Test
    void waysThatExcludeEachOtherAreRefused() {
        assertThat(run("restore", "shop", "--replace")).isEqualTo(ExitCode.USAGE);
        assertThat(said).contains("--replace needs --why");
        assertThat(run("restore", "shop", "--as", "old", "--replace")).isEqualTo(ExitCode.USAGE);
        assertThat(said).contains("only one of");
    }
}
