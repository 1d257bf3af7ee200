package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.ClassArchive;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The demo as a user runs it, in a process of its own. */
final class DemoRun {

    private static final int LIMIT_MINUTES = 8;
    private static final int LAST_LINES = 10;

    private DemoRun() {}

    /** The one line that a demo prints which passes. */
    static String passing(String name, String... options) throws IOException, InterruptedException {
        SharedMachines.end();
        Path folder = Files.createDirectories(Path.of("target", "e2e")).toAbsolutePath();
        Path out = folder.resolve("demo-" + name + ".json");
        int status = run(folder, out, name, options);
        String text = Files.readString(out, StandardCharsets.UTF_8);
        List<String> lines = text.lines().filter(line -> line.startsWith("{")).toList();
        List<String> story = Files.readAllLines(folder.resolve("demo-" + name + ".err"));
        String lastWords = String.join("\n", story.subList(Math.max(0, story.size() - LAST_LINES), story.size()));
        assertThat(status).as("exit code; output:%n%s%s", text, lastWords).isZero();
        assertThat(lines).hasSize(1);
        assertThat(lines.getFirst())
                .contains("\"verdict\":\"pass\"")
                .contains("\"doubleRuns\":0")
                .contains("\"falseFencings\":0");
        return lines.getFirst();
    }

    /** The command line in a process of its own. */
    static List<String> holdfast(String... arguments) {
        return holdfast(Distribution.LIBRARIES, arguments);
    }

    /** The same from another folder of libraries. */
    static List<String> holdfast(Path libraries, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED"));
        command.addAll(ClassArchive.optionsFor(libraries + "/*"));
        command.add("dev.holdfast.cli.Main");
        command.addAll(List.of(arguments));
        return command;
    }

    private static int run(Path folder, Path out, String name, String... options)
            throws IOException, InterruptedException {
        List<String> command = holdfast("demo");
        command.addAll(List.of(options));
        command.addAll(List.of("--profile", "fast", "--limit", "40s", "-o", "json"));
        Process demo = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(new File(folder.toFile(), "demo-" + name + ".err"))
                .start();
        if (!demo.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
            demo.destroy();
            demo.waitFor();
        }
        return demo.exitValue();
    }
}
