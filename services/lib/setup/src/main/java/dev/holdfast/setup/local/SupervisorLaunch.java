package dev.holdfast.setup.local;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.guard.GuardMain;
import dev.holdfast.guard.SupervisorMain;
import dev.holdfast.guard.supervisor.SupervisorSettings;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.host.process.SmallJvm;
import dev.holdfast.node.process.NodeCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts a node's supervisor, which starts everything else of the node. */
final class SupervisorLaunch {

    /** For the services, beside the time that the guests take to stop. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(40);
    /** More options for the JVMs of nodes, separated by blanks. */
    private static final String OPTIONS = "HOLDFAST_NODE_JAVA_OPTS";

    private final JavaProgram program;
    private final List<String> nodeOptions;

    /**
     * @param nodeOptions more options for the node's JVM; later ones win
     */
    SupervisorLaunch(JavaProgram program, List<String> nodeOptions) {
        this.program = program;
        this.nodeOptions = nodeOptions;
    }

    /**
     * What it is to run, from the node's present configuration.
     *
     * @param guardAlone whether the services run in processes that somebody else starts, with {@link #command}
     */
    SupervisorSettings settings(String name, NodeFolder folder, String machineId, boolean guardAlone) throws IOException {
        List<String> node = guardAlone ? List.of() : command(folder, List.of());
        List<String> guard = small(GuardMain.class, "--name", name, "--machine", machineId, "--run", folder.run().toString());
        Files.createDirectories(folder.run());
        Files.createDirectories(folder.logs());
        return new SupervisorSettings(machineId, folder.run(), folder.logs(), STOP_WAIT, guard, node);
    }

    /**
     * The process of some of the node's services.
     *
     * @param services their names; none means all
     */
    List<String> command(NodeFolder folder, List<String> services) throws IOException {
        List<String> node = new ArrayList<>(new NodeCommandLine(program, folder).prepare(services));
        node.addAll(node.indexOf("-cp"), Stream.concat(ofEnvironment(), nodeOptions.stream()).toList());
        return node;
    }

    /** Starts it detached and writes its pid file. */
    void start(NodeFolder folder, SupervisorSettings settings) throws IOException {
        Path file = folder.run().resolve("supervisor.settings");
        settings.write(file);
        Detached.start(
                small(SupervisorMain.class, file.toString()),
                folder.root(),
                folder.logs().resolve("supervisor.log"),
                folder.run().resolve("supervisor.pid"));
    }

    private static Stream<String> ofEnvironment() {
        return Stream.of(System.getenv().getOrDefault(OPTIONS, "").split("\\s+")).filter(option -> !option.isEmpty());
    }

    private List<String> small(Class<?> main, String... arguments) {
        Path javaHome = program.java().getParent().getParent();
        return SmallJvm.command(javaHome, program.classPath(), main, List.of(arguments));
    }
}
