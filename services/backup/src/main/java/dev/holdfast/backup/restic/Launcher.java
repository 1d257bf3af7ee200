package dev.holdfast.backup.restic;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetAddress;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.ParentBound;
import dev.holdfast.host.process.Priority;
import dev.holdfast.host.process.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Starts restic for one repository: secrets in files, a clean environment, and bound to the life of this program. */
final class Launcher {

    private record Version(long modified, String text) {}

    private static final ParentBound BOUND = ParentBound.detect();
    private static final Map<Path, Version> VERSIONS = new ConcurrentHashMap<>();
    /** restic would inherit the node's protection from the kernel's killer. */
    private static final String DIE_FIRST = "{ echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null; exec \"$@\"";

    private final Target target;
    private final Path program;
    private final Path folder;

    /** Writes the repository's secrets into a new folder, which {@link #clean} deletes. */
    Launcher(Target target, String repository, WorkFolder work) throws BackupException, IOException {
        this.target = target;
        this.program = program(target.options());
        this.folder = work.newRun();
        write("repository", TargetAddress.of(target.address()).repository(repository));
        write("password", target.password());
        if (target.certificate() != null) {
            write("certificate", target.certificate());
        }
    }

    /** As {@code restic 0.14.0}. It is asked once, and again after an update. */
    static String version(RunOptions options) throws BackupException, InterruptedException {
        Path program = program(options);
        long modified = program.toFile().lastModified();
        if (!VERSIONS.containsKey(program) || VERSIONS.get(program).modified() != modified) {
            VERSIONS.put(program, new Version(modified, askVersion(program)));
        }
        return VERSIONS.get(program).text();
    }

    /** @param directory null if it does not matter */
    Process start(List<String> arguments, Path directory) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(BOUND.wrap(command(arguments)));
        builder.directory(directory == null ? folder.toFile() : directory.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(Set.of("PATH", "TZ", "SSL_CERT_FILE", "SSL_CERT_DIR"));
        environment.put("RESTIC_REPOSITORY_FILE", folder.resolve("repository").toString());
        environment.put("RESTIC_PASSWORD_FILE", folder.resolve("password").toString());
        environment.put("TMPDIR", folder.toString());
        if (arguments.getFirst().equals("backup")) {
            environment.put("RESTIC_PROGRESS_FPS", "2");
        }
        if (target.options().background()) {
            environment.put("GOMAXPROCS", "1");
        }
        return startOnItsOwnThread(builder);
    }

    void clean() {
        FileTree.discard(folder);
    }

    private List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>();
        if (target.options().background()) {
            command.addAll(List.of("/bin/sh", "-c", DIE_FIRST, "sh"));
            SearchPath.here().find("nice").ifPresent(nice -> command.addAll(List.of(nice.toString(), "-n", "10")));
            // The lowest level of the normal class: in the idle class a busy guest could keep a backup from ever
            // ending.
            SearchPath.here()
                    .find("ionice")
                    .ifPresent(ionice -> command.addAll(List.of(ionice.toString(), "-t", "-c", "2", "-n", "7")));
        }
        command.add(program.toString());
        if (target.certificate() != null) {
            command.add("--cacert=" + folder.resolve("certificate"));
        }
        if (target.uploadLimit() > 0) {
            command.add("--limit-upload=" + Math.clamp(target.uploadLimit() / 1024, 1, Integer.MAX_VALUE));
        }
        command.addAll(arguments);
        return command;
    }

    /** The kernel kills restic when the thread that started it ends, and the carrier of a virtual thread may end at any time. */
    private static Process startOnItsOwnThread(ProcessBuilder builder) throws IOException {
        CompletableFuture<Process> started = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("restic-parent").start(() -> {
            try {
                Process process = Priority.start(builder);
                started.complete(process);
                process.onExit().join();
            } catch (IOException | RuntimeException failed) {
                started.completeExceptionally(failed);
            }
        });
        try {
            return started.join();
        } catch (CompletionException failed) {
            throw new IOException(failed.getCause().getMessage(), failed.getCause());
        }
    }

    private void write(String name, String secret) throws IOException {
        Path file = folder.resolve(name);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, secret);
    }

    private static String askVersion(Path program) throws BackupException, InterruptedException {
        try {
            Command.Result said = Command.of(program.toString(), "version")
                    .withErrors()
                    .within(Duration.ofSeconds(30))
                    .runInterruptibly();
            Matcher version = Pattern.compile("^restic [0-9]\\S{0,100}").matcher(said.output());
            if (version.find()) {
                return version.group();
            }
            throw new IOException("it names no version");
        } catch (IOException broken) {
            throw new BackupException(
                    Kind.NOT_SET_UP, program + " does not work (" + broken.getMessage() + "). Install restic again");
        }
    }

    private static Path program(RunOptions options) throws BackupException {
        return SearchPath.here()
                .find(options.program())
                .orElseThrow(() -> new BackupException(
                        Kind.NOT_SET_UP,
                        "restic is not installed on this host. Install 0.14 or newer: apt-get install restic"));
    }
}
