package dev.holdfast.node.process;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.names.HostsFile;
import dev.holdfast.host.process.ClassArchive;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.host.process.SmallJvm;
import dev.holdfast.node.NodeMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * How a node process is started.
 *
 * @param program  Java and class path
 * @param folder   the node's folder, made by init
 */
public record NodeCommandLine(JavaProgram program, NodeFolder folder) {
    /** Largest heap: broker about 100 MB, Streams and clients as much again. */
    private static final String HEAP = "-Xmx256m";

    /**
     * Writes the hosts file, which follows the cluster's present network, and builds the arguments.
     *
     * @param services names of those that are to run in this process; none means all
     * @throws dev.holdfast.cluster.config.InvalidConfig if node.yaml is unusable
     */
    public List<String> prepare(Collection<String> services) throws IOException {
        Files.createDirectories(folder.run());
        Files.createDirectories(folder.logs());
        Path hosts = folder.run().resolve(HostsFile.NAME);
        NodeConfig config = ConfigFile.readNode(folder.nodeYaml());
        HostsFile.write(hosts, config);
        List<String> arguments = new ArrayList<>(List.of(
                // Java writes names of files by the locale of its process, which cron and a bare unit do not set. The
                // guard does without: guests would inherit it, and a database sorts by it.
                "/usr/bin/env", "LC_ALL=C.UTF-8",
                program.java().toString(),
                HEAP, "-Xms64m", "-XX:+UseSerialGC", "-Xss512k",
                // By default the heap keeps the size of its highest peak, unless 70 % of it stay free.
                "-XX:MaxHeapFreeRatio=50", "-XX:-ShrinkHeapInSteps",
                // The C library keeps freed pages that lie between used ones, unless it is asked to give them back.
                "-XX:TrimNativeHeapInterval=60000",
                // A few hundred requests a second need no optimising compiler, and it takes the processor for minutes
                // after each start and at each failover, when code runs that never ran before.
                "-XX:TieredStopAtLevel=1",
                // Small and steady: compiled code of a node stays far below this.
                "-XX:ReservedCodeCacheSize=64m", "-XX:MaxDirectMemorySize=64m",
                // Statistics in a mapped file have stalled JVMs at safepoints while the disk was busy.
                "-XX:-UsePerfData",
                // Half dead is worse than dead: the supervisor starts the node again.
                "-XX:+ExitOnOutOfMemoryError",
                // RocksDB and the clocks.
                "--enable-native-access=ALL-UNNAMED",
                SmallJvm.FORK,
                "-Djdk.net.hosts.file=" + hosts,
                "-Dholdfast.logs=" + folder.logs()));
        if (config.cluster().reach() instanceof Addresses) {
            // A peer may move. By default Java remembers its old address for 30 s.
            arguments.add("-Dsun.net.inetaddr.ttl=2");
        }
        // A ticket resumes one TLS session, at a quarter of a whole handshake's cost. With Java's one ticket for each connection, most
        // clients of a service find none left when all of them connect at once.
        arguments.add("-Djdk.tls.server.newSessionTicketCount=3");
        if (!services.isEmpty()) {
            arguments.add("-D" + NodeMain.PROCESS + "=" + String.join("-", services));
        }
        arguments.addAll(ClassArchive.optionsFor(program.classPath()));
        arguments.addAll(List.of(NodeMain.class.getName(), folder.nodeYaml().toString()));
        arguments.addAll(services);
        return List.copyOf(arguments);
    }
}
