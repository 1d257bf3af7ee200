package dev.holdfast.replication.datapath;

import dev.holdfast.cluster.release.Releases;
import dev.holdfast.cluster.ssh.SshSettings;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.supervisor.PidFile;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.host.process.Markers;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.SmallJvm;
import dev.holdfast.host.socket.NativeSocket;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.messaging.security.PeerTls;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.storage.mirror.Change;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * How a node starts its mirror process.
 *
 * @param certificate of the node's replication; empty in a cluster without access control
 */
public record MirrorLaunch(
        Path runFolder, Incarnation incarnation, Optional<Credentials.Certificate> certificate, Guard guard) {
    /** Says who has started a process. */
    private static final String VARIABLE = "HOLDFAST_MIRROR_OF";

    /** Unlike the node, it has the optimising compiler, without which Java does not use the processor's instructions for AES. */
    private static final List<String> OPTIONS = List.of(
            "-Xms8m",
            "-Xmn4m",
            // Only reserved. Each disk of each mirror takes about 1 MiB, and a terabyte that is written all over 2 MiB
            // more.
            "-Xmx256m",
            "-Xss256k",
            "-XX:+UseSerialGC",
            "-XX:CICompilerCount=2",
            "-XX:ReservedCodeCacheSize=32m",
            "-XX:TrimNativeHeapInterval=20000",
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError",
            "--enable-native-access=ALL-UNNAMED",
            "-Dslf4j.internal.verbosity=ERROR",
            SmallJvm.FORK);

    /**
     * One class of each jar that it needs: an open jar costs memory. The last ones read certificates and the access list.
     * {@code CopiesOverTlsTest} fails if one is missing.
     */
    private static final List<String> LIBRARIES = List.of(
            MirrorMain.class.getName(),
            Incarnation.class.getName(),
            NativeSocket.class.getName(),
            PidFile.class.getName(),
            Change.class.getName(),
            MachineSockets.class.getName(),
            SshSettings.class.getName(),
            Logger.class.getName(),
            PeerTls.class.getName(),
            "org.apache.kafka.common.config.ConfigDef",
            "com.fasterxml.jackson.annotation.JsonValue",
            "com.fasterxml.jackson.core.JsonParser",
            "com.fasterxml.jackson.databind.JsonNode");

    /** The node's guard. */
    public interface Guard {
        /** Has it kill that process, and prove its end, before another incarnation can begin. */
        void endWithGuests(ProcessIdentity process) throws IOException;
    }

    /** It keeps the node's priority, because guests wait for it. */
    ProcessIdentity start() throws IOException {
        List<String> command =
                new ArrayList<>(List.of(JavaProgram.ofThisProcess().java().toString()));
        command.addAll(OPTIONS);
        command.addAll(List.of(
                "-cp",
                classPath(),
                MirrorMain.class.getName(),
                runFolder.toAbsolutePath().toString()));
        certificate.ifPresent(own -> command.addAll(
                List.of(own.identity().toString(), own.authority().toString())));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectErrorStream(true);
        builder.environment().put(VARIABLE, starter());
        return ProcessIdentity.of(Math.toIntExact(builder.start().pid()))
                .orElseThrow(() -> new IOException("the mirror process has ended at once; see the node's log"));
    }

    /** Whether this release has started that process for this incarnation. */
    boolean hasStarted(ProcessIdentity process) {
        return Markers.valueOf(process.pid(), VARIABLE)
                .filter(starter()::equals)
                .isPresent();
    }

    private String starter() {
        return incarnation + " " + Releases.CURRENT;
    }

    private static String classPath() throws IOException {
        List<String> jars = new ArrayList<>();
        for (String name : LIBRARIES) {
            try {
                Class<?> type = Class.forName(name, false, MirrorLaunch.class.getClassLoader());
                jars.add(Path.of(URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString());
            } catch (ClassNotFoundException missing) {
                throw new IOException("the installation lacks " + name, missing);
            }
        }
        return String.join(File.pathSeparator, jars);
    }
}
