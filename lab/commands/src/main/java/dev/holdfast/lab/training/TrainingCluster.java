package dev.holdfast.lab.training;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.cli.Main;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.guard.GuardMain;
import dev.holdfast.host.process.SmallJvm;
import dev.holdfast.node.NodeMain;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Three nodes and the usual commands in one process, so that each class is loaded once. The cluster has access control,
 * and listens on loopback addresses that no cluster of {@code holdfast up} takes. Its guards end with this process.
 */
public final class TrainingCluster {

    private static final List<String> NODES = List.of("a", "b", "c");

    private static final String GUEST = """
            name: training
            command: [sleep, "120"]
            port: 1
            probe:
              kind: command
              command: ["true"]
            """;

    /** Kept, because a guard ends when its input is closed. */
    private final List<Process> guards = new ArrayList<>();

    private final Path data;

    private TrainingCluster(Path data) {
        this.data = data;
    }

    /** The one argument is an empty folder. */
    public static void main(String[] args) {
        int code = 0;
        try {
            new TrainingCluster(Path.of(args[0])).run();
        } catch (IOException | RuntimeException failed) {
            failed.printStackTrace();
            code = 1;
        }
        // An orderly stop takes seconds, and nothing here is worth keeping.
        Runtime.getRuntime().halt(code);
    }

    private void run() throws IOException {
        RandomGenerator random = RandomGenerator.getDefault();
        String net = "127." + random.nextInt(200, 255) + "." + random.nextInt(256) + ".";
        require("init --secure --profile fast --address a=%1$s1 --address b=%1$s2 --address c=%1$s3".formatted(net));
        for (String node : NODES) {
            start(node);
        }
        require("up --timeout 3m");
        Path guest = Files.writeString(data.resolve("guest.yaml"), GUEST);
        holdfast("guest", "add", guest.toString());
        Stream.of("status --short", "status", "status -o json", "guest list", "replicas", "events", "--help")
                .forEach(line -> holdfast(line.split(" ")));
        // As the launchers begin a command, which a node then runs.
        Main.run("--version");
        Main.run("status", "--short", "--data", data.toString());
    }

    private void start(String node) throws IOException {
        NodeFolder folder = new ClusterFolder(data).node(node);
        String machine = MachineIdentity.read(folder.identity()).machineId().toString();
        List<String> guard = SmallJvm.command(
                Path.of(System.getProperty("java.home")),
                System.getProperty("java.class.path"),
                GuardMain.class,
                List.of(
                        "--name",
                        node,
                        "--machine",
                        machine,
                        "--run",
                        folder.run().toString()));
        guards.add(new ProcessBuilder(guard)
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT)
                .start());
        Thread.ofPlatform()
                .start(() -> NodeMain.main(new String[] {folder.nodeYaml().toString()}));
    }

    private void require(String line) {
        if (holdfast(line.split(" ")) != 0) {
            throw new IllegalStateException("'holdfast " + line + "' failed");
        }
    }

    private int holdfast(String... words) {
        String[] all = Stream.concat(Stream.of(words), Stream.of("--data", data.toString()))
                .toArray(String[]::new);
        return Holdfast.commandLineFor(all).execute(all);
    }
}
