package dev.holdfast.e2e;

import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The first release, commit 0de7403, built from this repository's history: once, in the folder of what is built here. */
final class FirstRelease {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private final Path home;

    private FirstRelease(Path home) {
        this.home = home;
    }

    /** The release after it, commit bda7e458. {@code -Dholdfast.second=FOLDER} names a checkout of it that is built. */
    static FirstRelease second() throws IOException, InterruptedException {
        String built = System.getProperty("holdfast.second");
        return built == null ? built("bda7e458") : new FirstRelease(Path.of(built));
    }

    /** Builds it as its users do, by its launcher, where that was not done before. */
    static FirstRelease built() throws IOException, InterruptedException {
        return built("0de7403");
    }

    private static FirstRelease built(String commit) throws IOException, InterruptedException {
        boolean offline = "offline=true".equals(System.getProperty("maven.mode"));
        Command.run(ExitCode.OK, ROOT, List.of("env", "MAVEN_OFFLINE=" + offline, "infra/ci/old-release", commit));
        return new FirstRelease(Path.of("target", "release-" + commit).toAbsolutePath());
    }

    /** Its command line; returns all that it wrote. */
    String holdfast(int expected, Path data, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "HOLDFAST_NO_BUILD=1", "./holdfast"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data.toString()));
        return Command.run(expected, home, command);
    }
}
