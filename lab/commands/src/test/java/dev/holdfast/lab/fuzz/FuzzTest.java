package dev.holdfast.lab.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.Command;
import dev.holdfast.messaging.security.Sha256;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs Jazzer on the parsers that we wrote. An input fails if it throws what the parser does not declare, takes 25 s, or allocates
 * more than 64 MiB. Such an input is left in {@code target/fuzz}.
 */
@NullMarked
class FuzzTest {
    static Stream<String> names() {
        return FuzzTarget.all()
                .map(target -> target.getClass().getSimpleName())
                .filter(name -> name.matches(System.getProperty("target", ".*")));
    }

    @Test
    void aShortRunOfAllParsersFindsNothing(@TempDir Path folder) throws Exception {
        fuzz(names().toList(), folder, "-seed=1", "-runs=2000");
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("names")
    void aLongRunFindsNothing(String name, @TempDir Path folder) throws Exception {
        fuzz(List.of(name), folder, "-max_total_time=" + Integer.getInteger("seconds", 600));
    }

    private static void fuzz(List<String> names, Path folder, String... limits) throws Exception {
        Path corpus = Files.createDirectory(folder.resolve("corpus"));
        for (String name : names) {
            for (byte[] seed : FuzzTarget.named(name).seeds()) {
                Files.write(corpus.resolve(Sha256.hex(seed)), seed);
            }
        }
        Path findings = Files.createDirectories(Path.of("target", "fuzz").toAbsolutePath());
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx384m",
                "-XX:-OmitStackTraceInFastThrow",
                "-XX:TieredStopAtLevel=" + (names.size() == 1 ? 4 : 1),
                "--limit-modules=java.instrument,java.sql,java.naming,jdk.attach,jdk.management,jdk.unsupported,jdk.net",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+EnableDynamicAgentLoading",
                "-Dtargets=" + String.join(",", names),
                "-Dfolder=" + folder,
                "-cp",
                classPath(),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + FuzzEntry.class.getName(),
                "--instrumentation_includes=dev.holdfast.**",
                "--custom_hook_includes=dev.holdfast.**",
                "--keep_going=20",
                "--reproducer_path=" + findings,
                "-artifact_prefix=" + findings + "/",
                "-max_len=20000",
                "-timeout=25"));
        command.addAll(List.of(limits));
        command.add(corpus.toString());

        Command.Result run = Command.of(command).withErrors().unlimited().run();

        List<String> said = run.output()
                .lines()
                .filter(line -> !line.startsWith("INFO: ") && !line.matches("#\\d+\\s+(NEW|REDUCE|pulse).*"))
                .toList();
        assertThat(run.succeeded() && !run.output().contains("== Java Exception"))
                .as(String.join("\n", said))
                .isTrue();
        String done =
                said.stream().filter(line -> line.contains("DONE")).findFirst().orElseThrow();
        System.out.println("measured: " + String.join(", ", names) + ": " + done);
    }

    /** Jazzer scans every class that it finds before it starts, so it gets only the libraries that the parsers use. */
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.matches(
                        ".*(/target/|jazzer|/jackson-(core|databind|annotations)|snakeyaml|slf4j-api|/avro-1).*"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
