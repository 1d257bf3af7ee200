package dev.holdfast.node.process;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.node.links.LinksMain;
import java.util.List;
import java.util.stream.Stream;

/** How the process of the links is started: small, because it only moves bytes. */
public record LinksCommandLine(JavaProgram program, ClusterFolder folder) {
    /** 143 is the answer to SIGTERM; whoever could not start in the beginning will not later; $0 is the cluster's file. */
    private static final String KEEPER = """
            trap 'kill $!; wait $!; exit 143' TERM
            while :; do
              "$@" &
              wait $!; code=$?
              case $code in
                0 | 143) exit $code ;;
                %d | 2) [ "$died" ] || exit $code ;;
                *) died=yes ;;
              esac
              [ -e "$0" ] || exit $code
              echo "the links ended with exit code $code and are started again"
              sleep 1
            done
            """.formatted(LinksMain.EXIT_CANNOT_START);

    /** As {@link #arguments}, under a shell that starts it again when it dies and ends it when it is ended itself. */
    public List<String> kept() {
        return Stream.concat(Stream.of("/bin/sh", "-c", KEEPER, folder.clusterYaml().toString()), arguments().stream()).toList();
    }

    public List<String> arguments() {
        return List.of(program.java().toString(),
                "-Xmx16m", "-XX:+UseSerialGC", "-Xss256k", "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=8m",
                "-XX:MaxDirectMemorySize=8m", "-XX:CICompilerCount=1", "-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "-cp", program.classPath(), LinksMain.class.getName(), folder.root().toString());
    }
}
