package dev.holdfast.e2e;

import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An older release, built from this repository's history by {@code infra/ci/old-release}, which keeps the build. */
final class FirstRelease {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private final Path home;

    private FirstRelease(Path home) {
        this.home = home;
    }

    /** Release 0.1. */
    static FirstRelease built() throws IOException, InterruptedException {
        return built("0de7403");
    }

    /** Release 0.2. {@code -Dholdfast.second=FOLDER} names a checkout of it that is built. */
    static FirstRelease second() throws IOException, InterruptedException {
        String built = System.getProperty("holdfast.second");
        return built == null ? built("bda7e458") : new FirstRelease(Path.of(built));
    }

    /** Release 0.3. */
    static FirstRelease third() throws IOException, InterruptedException {
        return built("50a56ebb");
    }

    /** Release 0.4, the only one whose nodes run beside this one. */
    static FirstRelease last() throws IOException, InterruptedException {
        return built("37155f88");
    }

    private static FirstRelease built(String commit) throws IOException, InterruptedException {
        boolean offline = "offline=true".equals(System.getProperty("maven.mode"));
        String said = Command.run(ExitCode.OK, ROOT, List.of("env", "MAVEN_OFFLINE=" + offline, "infra/ci/old-release", commit));
        // Maven may leave a terminal's control codes before the folder.
        String last = said.lines().toList().getLast();
        return new FirstRelease(Path.of(last.substring(last.indexOf('/'))));
    }

    /** A copy in that new folder, which {@link #replaceLibraries} may change. */
    FirstRelease copyTo(Path folder) throws IOException, InterruptedException {
        Command.run(ExitCode.OK, ROOT, List.of("cp", "-a", home.toString(), folder.toString()));
        return new FirstRelease(folder);
    }

    /** Puts this release's libraries in the place of its own, as a package does under running nodes. */
    void replaceLibraries() throws IOException, InterruptedException {
        String libraries = home.resolve("services/cli/target/lib").toString();
        Command.run(ExitCode.OK, ROOT, List.of("rm", "-r", libraries));
        Command.run(ExitCode.OK, ROOT, List.of("cp", "-a", Distribution.LIBRARIES.toString(), libraries));
    }

    /** Its command line; returns all that it wrote. */
    String holdfast(int expected, Path data, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "HOLDFAST_NO_BUILD=1", "./holdfast"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data.toString()));
        return Command.run(expected, home, command);
    }
}
