package dev.holdfast.backup.disk;

import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.SearchPath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program of this machine that reads images. It runs in the folder of the image, so that no path can be taken for an option.
 *
 * @param program its path
 */
record DiskTool(Path program, Path folder) {

    /** A damaged image can send a tool round in circles. */
    private static final Duration LIMIT = Duration.ofHours(6);

    private static final int MOST_TEXT_BYTES = 64 << 20;
    private static final int MOST_ERROR_BYTES = 4096;

    static Optional<Path> find(String name) {
        return SearchPath.here().withSystemTools().find(name);
    }

    static DiskTool named(String name, String debianPackage, Path folder) throws DiskException {
        Path program = find(name)
                .orElseThrow(() -> new DiskException(
                        "%s is needed to read this disk, and is not installed. Run: apt-get install %s"
                                .formatted(name, debianPackage)));
        return new DiskTool(program, folder);
    }

    /** Runs it with its output into a file, and returns the lines of its errors. It must end with 0. */
    List<String> run(List<String> arguments, Path output) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(arguments);
        Path errors = folder.resolve("errors");
        Command.Result ended = Command.of(command)
                .within(LIMIT)
                .with(process -> process.directory(folder.toFile())
                        .redirectOutput(output.toFile())
                        .redirectError(errors.toFile())
                        .environment()
                        .putAll(Map.of("LC_ALL", "C.UTF-8", "DEBUGFS_PAGER", "__none__")))
                .runInterruptibly();
        if (ended.timedOut()) {
            throw failed("it did not end within " + LIMIT.toHours() + " hours");
        }
        List<String> said = beginning(errors, MOST_ERROR_BYTES).lines().toList();
        if (!ended.succeeded()) {
            throw failed(said.isEmpty() ? "it ended with " + ended.status() : said.getFirst());
        }
        return said;
    }

    /** Where output goes that {@link #text} reads. */
    Path textFile() {
        return folder.resolve("output");
    }

    String text() throws IOException {
        if (Files.size(textFile()) > MOST_TEXT_BYTES) {
            throw failed("the list of this folder is longer than 64 MiB");
        }
        return beginning(textFile(), MOST_TEXT_BYTES);
    }

    DiskException failed(String reason) {
        return new DiskException(program.getFileName() + " cannot read it: " + reason.strip());
    }

    private static String beginning(Path file, int bytes) throws IOException {
        try (InputStream stream = Files.newInputStream(file)) {
            return new String(stream.readNBytes(bytes), StandardCharsets.UTF_8);
        }
    }
}
