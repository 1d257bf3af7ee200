package dev.holdfast.storage.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome.Taken;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Everything that a file is beside its content, from a live volume to a promoted copy. */
@Timeout(60)
class CompleteCopyTest {

    private static final int NOBODY = 65534;

    @TempDir
    Path folder;

    private Store owner;
    private Store target;

    @BeforeEach
    void anOwnerAndATarget() throws IOException {
        owner = Store.open(folder.resolve("a"));
        target = Store.open(folder.resolve("b"));
        owner.driver.create(Store.GUEST);
    }

    /** PostgreSQL starts only if its folder is its own and closed to others. */
    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void aDatabaseFindsItsFolderOwnedByItselfAndClosedToOthers() throws Exception {
        run("install -d -m 700 -o 1234 -g 1235 data; echo 15 > data/PG_VERSION; chown -R 1234:1235 . ; chmod 600 data/PG_VERSION;"
                + " ln -s data/PG_VERSION link; chown -h 1236:1237 link; mkfifo -m 620 pipe; chown 1234 pipe");

        assertCopied();

        assertThat(stat(target, "data")).isEqualTo("1234 1235 700 directory 2");
        assertThat(stat(target, "link")).isEqualTo("1236 1237 777 symbolic link 1");
        assertThat(stat(target, "pipe")).startsWith("1234 0 620 fifo");
        assertThat(stat(target, "")).startsWith("1234 1235");
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void programsKeepTheRightsTheyRunWith() throws Exception {
        run("echo > program; chown 1234:1235 program; chmod 6755 program; install -d -m 1777 shared; install -d -m 2770 group");
        attribute("program", "security.capability", "\1\0\0\2\0\4\0\0\0\0\0\0\0\0\0\0\0\0\0\0");
        attribute("program", "trusted.mark", "of root");

        assertCopied();

        assertThat(stat(target, "program")).isEqualTo("1234 1235 6755 regular file 1");
    }

    @Test
    void listsOfRightsAndAttributesArrive() throws Exception {
        run("echo > file; mkdir sub; chmod 640 file");
        attribute("file", "user.note", "\0of any bytes \u00ff");
        // user::rw-, user:1234:r--, group::r--, mask::r--, other::---
        String rights = "\2\0\0\0" + "\1\0\6\0\377\377\377\377" + "\2\0\4\0\322\4\0\0" + "\4\0\4\0\377\377\377\377"
                + "\20\0\4\0\377\377\377\377" + "\40\0\0\0\377\377\377\377";
        attribute("file", "system.posix_acl_access", rights);
        attribute("sub", "system.posix_acl_default", rights);

        assertCopied();

        assertThat(described(target).get("file")).contains("user.note", "system.posix_acl_access");
        assertThat(described(target).get("sub")).contains("system.posix_acl_default");
    }

    @Test
    void aFileWithSeveralNamesIsStillOneFile() throws Exception {
        run("mkdir sub; echo one > sub/first; ln sub/first second; ln sub/first third; echo two > other; ln other another");
        assertCopied();

        run("rm sub/first; echo more >> second; rm another");
        assertCopied();

        assertThat(Files.isSameFile(target.live().resolve("second"), target.live().resolve("third"))).isTrue();
        assertThat(stat(target, "other")).endsWith("regular file 1");
    }

    @Test
    void aDiskImageTakesWhatIsInItEverywhere() throws Exception {
        Path disk = owner.live().resolve("disk");
        try (RandomAccessFile open = new RandomAccessFile(disk.toFile(), "rw")) {
            open.setLength(100L << 30);
            for (long at = 0; at < 100L << 30; at += 20L << 30) {
                open.seek(at + 12_345);
                open.write(new byte[] {1, 2, 3});
            }
        }
        StoredSnapshot first = owner.snapshot(1, 1);
        byte[] full = owner.stream(Optional.empty(), first.id());
        target.receiveWhole(full);
        // What was written is a hole again, and a hole is written to.
        run("fallocate --punch-hole --offset 0 --length 1MiB disk; printf x | dd of=disk seek=1000000 bs=4096 conv=notrunc status=none");
        StoredSnapshot second = owner.snapshot(1, 2);
        target.receiveWhole(owner.stream(Optional.of(first.id()), second.id()));
        target.promote(2);

        assertThat(full.length).isLessThan(1_000_000);
        assertThat(taken(owner.folder) + taken(target.folder)).isLessThan(10_000_000);
        Path copy = target.live().resolve("disk");
        assertThat(Files.size(copy)).isEqualTo(100L << 30);
        for (long at : List.of(0L, 12_345L, 4_096_000_000L, (20L << 30) + 12_345, (100L << 30) - 3)) {
            assertThat(threeBytes(copy, at)).as("bytes at " + at).isEqualTo(threeBytes(disk, at));
        }
        assertThat(threeBytes(copy, 12_345)).containsOnly(0);
        assertThat(target.driver.divergence(Store.GUEST, second.id()).same()).isTrue();
    }

    @Test
    void namesOfAnyBytesAreCopiedWhateverTheLocaleIs() throws Exception {
        run("mkdir \"$(printf 'l\\303\\244nder')\"; echo 1 > \"$(printf 'l\\303\\244nder/latin\\374')\"; echo 2 > \"$(printf 'new\\nline')\";"
                + " echo 3 > \"$(printf '\\377%%41')\"; ln -s \"$(printf 'to//latin\\374/')\" link; head -c 300000 /dev/zero | tr '\\0' x > \"$(printf 'large\\374')\"");

        assertCopied();
    }

    /** As a node that does not run as root meets it. */
    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void aFileThatMayNotBeReadIsNamedAndTheOthersAreCopied() throws Exception {
        run("echo 1 > open; echo 2 > closed; chmod 0 closed; chown -R " + NOBODY + " ../../..; chmod 755 ../../../..");
        AtomicReference<SnapshotOutcome> outcome = new AtomicReference<>();
        loadClasses();

        Thread.ofPlatform().start(() -> {
            actAs(NOBODY);
            outcome.set(owner.trySnapshot(1, 1));
        }).join();

        Taken taken = (Taken) outcome.get();
        target.receiveWhole(owner.stream(Optional.empty(), taken.snapshot().id()));
        target.promote(2);
        assertThat(taken.leftOut()).isEqualTo("not copied: 'closed' (Permission denied)");
        assertThat(target.driver.replicas(Store.GUEST).getLast().leftOut()).isEqualTo(taken.leftOut());
        assertThat(target.snapshot(2, 1).leftOut()).as("the mark is not given to the promoted volume").isNull();
        assertThat(target.live()).isDirectoryContaining("glob:**open").isDirectoryNotContaining("glob:**closed");
    }

    /** Another user may not read the checkout, and the JVM never tries a failed class again. The search also opens all jars. */
    private static void loadClasses() throws Exception {
        ClassLoader loader = CompleteCopyTest.class.getClassLoader();
        for (URL found : loader.resources("dev").filter(url -> "file".equals(url.getProtocol())).toList()) {
            Path root = Path.of(found.toURI()).getParent();
            try (Stream<Path> files = Files.find(root, Integer.MAX_VALUE, (file, _) -> file.toString().endsWith(".class"))) {
                for (Path file : files.toList()) {
                    loader.loadClass(root.relativize(file).toString().replace(".class", "").replace('/', '.'));
                }
            }
        }
    }

    /** This thread, and those that it starts, may do with files what that user may: setfsuid(2). */
    @SuppressWarnings("restricted")
    private static void actAs(int user) {
        Linker linker = Linker.nativeLinker();
        MethodHandle setfsuid = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("setfsuid"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        try {
            int before = (int) setfsuid.invokeExact(user);
            assertThat(before).isZero();
        } catch (Throwable failure) {
            throw new AssertionError(failure);
        }
    }

    @Test
    void anUnusualPathIsNamedAndTheOthersAreCopied() throws Exception {
        run("echo 1 > open; d=$(printf 'd%.0s' $(seq 250)); for i in $(seq 15); do mkdir $d; cd $d; done;"
                + " e=$(printf 'e%.0s' $(seq 230)); mkdir $e; echo 2 > $e/deep-down");

        Taken taken = (Taken) owner.trySnapshot(1, 1);

        assertThat(taken.leftOut()).startsWith("not copied: 'ddd").endsWith("deep-down' (a path of 4005 bytes, the limit is 4000)");
        assertThat(taken.snapshot().files()).hasValue(1);
    }

    private void assertCopied() throws Exception {
        long sequence = owner.driver.newest(Store.GUEST).map(newest -> newest.snapshot().sequence() + 1).orElse(1L);
        Taken taken = (Taken) owner.trySnapshot(1, sequence);
        assertThat(taken.leftOut()).isNull();
        Optional<String> base = target.driver.newest(Store.GUEST).map(StoredSnapshot::id);
        target.receiveWhole(owner.stream(base, taken.snapshot().id()));
        target.promote(sequence + 1);
        assertThat(described(target)).isEqualTo(described(owner));
        assertThat(target.driver.divergence(Store.GUEST, taken.snapshot().id()).same()).isTrue();
    }

    /** By name what the system's own programs say of each file. */
    private static Map<String, String> described(Store store) throws Exception {
        Map<String, String> files = new TreeMap<>();
        String said = output(store.live(), "find . -printf '%P\\0%U %G %m %y %n %s %T@ %l\\0'");
        String[] words = said.split("\0", -1);
        for (int i = 0; i + 1 < words.length; i += 2) {
            files.put(words[i], words[i + 1]);
        }
        try (FileCalls calls = new FileCalls()) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                String path = LiveInput.absolute(store.live()) + "/" + file.getKey();
                file.setValue(withoutSizeOfFolder(file.getValue()) + " " + LiveFile.extended(calls, path, false));
            }
        }
        return files;
    }

    /** The size of a folder says how many names were ever in it. */
    private static String withoutSizeOfFolder(String line) {
        return line.contains(" d ") ? line.replaceFirst("( d \\d+) \\d+", "$1") : line;
    }

    private static String stat(Store store, String name) throws Exception {
        return output(store.live(), "stat --format='%u %g %a %F %h' './" + name + "'").strip().replace("regular empty", "regular");
    }

    private void attribute(String file, String name, String value) throws IOException {
        try (FileCalls calls = new FileCalls()) {
            calls.setAttribute(LiveInput.absolute(owner.live()) + "/" + file, name, value);
        }
    }

    private void run(String script) throws Exception {
        output(owner.live(), script);
    }

    private static String output(Path folder, String script) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(shell.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(shell.exitValue()).as(script).isZero();
        return said;
    }

    private static long taken(Path folder) throws Exception {
        return Long.parseLong(output(folder, "du -s --block-size=1 . | cut -f1").strip());
    }

    private static byte[] threeBytes(Path file, long at) throws IOException {
        byte[] bytes = new byte[3];
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "r")) {
            open.seek(at);
            open.readFully(bytes);
        }
        return bytes;
    }
}
