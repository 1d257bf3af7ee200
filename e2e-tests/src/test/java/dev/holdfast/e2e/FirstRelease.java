package dev.holdfast.e2e;

import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The first release, commit 0de7403, built from this repository's history: once, in the folder of what is built here. */
final class FirstRelease {

    private static final String COMMIT = "0de7403";
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path HOME = Path.of("target", "release-" + COMMIT).toAbsolutePath();

    private FirstRelease() {}

    /** Builds it as its users do, by its launcher, where that was not done before. */
    static FirstRelease built() throws IOException, InterruptedException {
        if (!Files.exists(HOME.resolve("holdfast"))) {
            Path whole = HOME.resolveSibling(HOME.getFileName() + ".new");
            Command.run(ExitCode.OK, ROOT, List.of("sh", "-c", "rm -rf \"$1\" && mkdir -p \"$1\" && git archive -o \"$1.tar\" "
                    + COMMIT + " && tar -xf \"$1.tar\" -C \"$1\" && rm \"$1.tar\"", "sh", whole.toString()));
            if ("offline=true".equals(System.getProperty("maven.mode"))) {
                Files.createDirectories(whole.resolve(".mvn"));
                Files.writeString(whole.resolve(".mvn/maven.config"), "-o\n");
            }
            Files.move(whole, HOME);
        }
        Command.run(ExitCode.OK, HOME, List.of("./holdfast", "--version"));
        return new FirstRelease();
    }

    /** Its command line; returns all that it wrote. */
    String holdfast(int expected, Path data, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("./holdfast"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data.toString()));
        return Command.run(expected, HOME, command);
    }
}
