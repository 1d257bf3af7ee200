package dev.holdfast.lab.guest;

import dev.holdfast.lab.load.HttpLoadConnection;
import dev.holdfast.lab.load.LoadRow;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The disk of the demo's machine, as {@code infra/ci/vm-image} makes it: one ext4 file system behind the first MiB. */
final class MachineImage {

    private static final Path HOME = Path.of(System.getProperty("holdfast.home", "."));
    private static final Path RECIPE = HOME.resolve("infra/ci/vm-image");
    private static final int ANSWER_LINES = 5;

    private MachineImage() {}

    static Optional<String> missing() {
        return Files.isExecutable(RECIPE)
                ? Optional.empty()
                : Optional.of("building the demo's virtual machine needs Holdfast's sources. Not found: " + RECIPE);
    }

    /** Makes it, once; needs the packages of Debian then. */
    static Path make(List<String> options) {
        try {
            List<String> command = new ArrayList<>(List.of(RECIPE.toString()));
            command.addAll(options);
            List<String> said = run(command.toArray(String[]::new)).lines().toList();
            return Path.of(said.getLast());
        } catch (IOException failed) {
            throw Failure.failed("cannot build the demo's virtual machine: " + failed.getMessage(), failed);
        }
    }

    /** Numbers of the intact rows of a run on a disk that was set aside. */
    static BitSet rows(Path disk, String run) throws IOException {
        return inFileSystem(disk, fileSystem -> intact(debug(fileSystem, "cat /rows"), run));
    }

    /** What is done with a file system in a file. */
    interface Reading<T> {
        T of(Path fileSystem) throws IOException;
    }

    /** Repairs the disk's file system in a copy, because the machine was never shut down, and reads that. */
    static <T> T inFileSystem(Path disk, Reading<T> reading) throws IOException {
        Path fileSystem = Files.createTempFile("holdfast-branch-", ".ext4");
        try {
            run("dd", "if=" + disk, "of=" + fileSystem, "bs=1M", "skip=1", "conv=sparse", "status=none");
            run("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; e2fsck -fy \"$0\" > /dev/null 2>&1 || [ $? -lt 4 ]", fileSystem.toString());
            return reading.of(fileSystem);
        } finally {
            Files.delete(fileSystem);
        }
    }

    /** One folder of it as a copy in a new folder, with its owners. */
    static Path folder(Path fileSystem, String name) throws IOException {
        Path copy = Files.createTempDirectory("holdfast-branch-");
        debug(fileSystem, "rdump " + name + " " + copy);
        return copy;
    }

    private static String debug(Path fileSystem, String request) throws IOException {
        return run("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; debugfs -R \"$1\" \"$0\" 2> /dev/null", fileSystem.toString(), request);
    }

    private static BitSet intact(String lines, String run) {
        BitSet rows = new BitSet();
        lines.lines().flatMap(line -> HttpLoadConnection.row(line, run).stream())
                .filter(LoadRow::intact).forEach(row -> rows.set(row.id()));
        return rows;
    }

    /** What it wrote. */
    static String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (process.waitFor() != 0) {
                throw new IOException(command[0] + " failed: "
                        + String.join(" ", said.lines().skip(Math.max(0, said.lines().count() - ANSWER_LINES)).toList()));
            }
            return said;
        } catch (InterruptedException ending) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ending);
        }
    }
}
