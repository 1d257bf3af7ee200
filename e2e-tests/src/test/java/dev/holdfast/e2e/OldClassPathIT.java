package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.release.VersionFile;
import dev.holdfast.cluster.release.VersionReport;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.node.NodeMain;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * After an upgrade, a supervisor of an earlier release starts node and guard with the jars that it knew. Other libraries
 * are left out here, as their versions are in their names.
 */
@ParameterizedClass
@ValueSource(
        strings = {OldClassPathIT.FIRST_RELEASE, OldClassPathIT.FIRST_RELEASE + " backup cluster console lab view"})
class OldClassPathIT {

    static final String FIRST_RELEASE =
            "audit cli core encoding guard heartbeat messaging node quorum recovery replication schemas simulator";

    private final String modules;

    @TempDir
    private Path folder;

    OldClassPathIT(String modules) {
        this.modules = modules;
    }

    @Test
    void theNodeFindsTheModulesThatReadItsConfiguration() throws IOException {
        Path config = Files.writeString(folder.resolve("node.yaml"), "[");

        assertThat(run("dev.holdfast.node.NodeMain", config.toString()).output())
                .contains("node cannot start", "node.yaml")
                .doesNotContain("NoClassDefFound");
    }

    @Test
    void theNodeRefusesTheFolderOfALaterRelease() throws IOException {
        NodeFolder node = LocalCluster.create(folder.resolve("data"), Blueprint.of(3, "fast"))
                .node("a")
                .folder();
        Version later = Version.parse("99.0.0");
        new VersionFile(node).write(new VersionReport(later, later, "", List.of()));

        Command.Result refused =
                run("dev.holdfast.node.NodeMain", node.nodeYaml().toString());

        assertThat(refused.output()).contains("node cannot start: it last ran Holdfast 99.0.0");
        assertThat(refused.status()).isEqualTo(NodeMain.EXIT_CONFIG);
    }

    @Test
    void theGuardRunsUntilItsInputEnds() throws IOException {
        Command.Result guard =
                run("dev.holdfast.guard.GuardMain", "--name", "a", "--machine", "old", "--run", folder.toString());

        assertThat(guard.output()).contains("guarding a");
        assertThat(guard.status()).as(guard.output()).isZero();
    }

    @Test
    void everyJarOfOursHasTheNameThatEarlierReleasesGaveIt() {
        assertThat(Distribution.LIBRARIES.toFile().list())
                .filteredOn(name -> name.startsWith("holdfast-") || name.startsWith("confluent-client-"))
                .isNotEmpty()
                .allMatch(name -> name.endsWith("-0.1.0-SNAPSHOT.jar"));
    }

    private Command.Result run(String... mainAndArguments) throws IOException {
        String classPath = Stream.of(modules.split(" "))
                .map(module -> Distribution.LIBRARIES.resolve("holdfast-" + module + "-0.1.0-SNAPSHOT.jar"))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command =
                new ArrayList<>(List.of(JavaProgram.ofThisProcess().java().toString(), "-cp", classPath));
        command.addAll(List.of(mainAndArguments));
        return Command.of(command)
                .with(process -> process.directory(folder.toFile()))
                .withErrors()
                .run();
    }
}
