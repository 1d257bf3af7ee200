package dev.holdfast.setup.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.host.process.SmallJvm;
import dev.holdfast.node.process.NodeCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java was updated on disk under what runs: the program by which it starts others does not fit any more. */
class UpdatedJavaTest {

    /** Java finds its home by where these really are. */
    private static final Set<Path> OWN =
            Set.of(Path.of("bin/java"), Path.of("lib/libjli.so"), Path.of("lib/libjava.so"), Path.of("lib/server/libjvm.so"));
    private static final Path HELPER = Path.of("lib/jspawnhelper");

    @TempDir
    private static Path java;

    @TempDir
    private Path data;

    @BeforeAll
    static void aJavaWhoseHelperIsOfNoUse() throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.toList()) {
                Path name = home.relativize(file);
                Path here = java.resolve(name);
                if (Files.isDirectory(file)) {
                    Files.createDirectories(here);
                } else if (OWN.contains(name)) {
                    Files.copy(file, here);
                } else if (!name.equals(HELPER)) {
                    Files.createSymbolicLink(here, file);
                }
            }
        }
    }

    /** JUnit would warn of each. */
    @AfterAll
    static void itsLinksGo() throws IOException {
        try (Stream<Path> files = Files.walk(java)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    @Test
    void itIsWhatKeepsOtherProgramsFromStartingAny() throws Exception {
        assertThat(said(List.of(java.resolve("bin/java").toString(), "-cp", classes(), StartsProcess.class.getName())))
                .contains("Cannot run program");
    }

    @Test
    void theGuardStillStartsGuests() throws Exception {
        assertThat(said(SmallJvm.command(java, classes(), StartsProcess.class, List.of()))).isEqualTo("it runs\n");
    }

    @Test
    void theNodeStillStartsItsTools() throws Exception {
        LocalCluster.create(data, Blueprint.of(3, "default"));
        JavaProgram program = new JavaProgram(java.resolve("bin/java"), "none");
        List<String> node = new NodeCommandLine(program, new ClusterFolder(data).node("a")).prepare(List.of());
        List<String> command = new ArrayList<>(node.subList(0, node.indexOf("-cp")));
        command.addAll(List.of("-cp", classes(), StartsProcess.class.getName()));

        assertThat(said(command)).isEqualTo("it runs\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"infra/debian/holdfast", "infra/docker/holdfast"})
    void aSupervisorInTheForegroundStillStartsGuardAndNode(String launcher) throws Exception {
        assertThat(said(List.of("../../../" + launcher))).isEqualTo("it runs\n");
    }

    /** What a command prints; a launcher runs our program instead of the command line. */
    private static String said(List<String> command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(Map.of(
                "JAVA_HOME", java.toString(),
                "PATH", java.resolve("bin") + ":" + System.getenv("PATH"),
                "HOLDFAST_JAVA_OPTS", "-cp " + classes() + " " + StartsProcess.class.getName()));
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes());
        process.waitFor();
        return out;
    }

    private static String classes() throws Exception {
        return Path.of(StartsProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }
}
