package dev.holdfast.setup.local;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.node.links.LinksMain;
import dev.holdfast.node.process.LinksCommandLine;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The process that stands for the cables between the nodes of one cluster. */
final class LinksProcess {

    private static final Duration READY_WITHIN = Duration.ofSeconds(20);
    private static final Duration GONE_WITHIN = Duration.ofSeconds(5);

    private final ClusterFolder folder;

    LinksProcess(ClusterFolder folder) {
        this.folder = folder;
    }

    /** The live process; empty if it does not run. */
    Optional<ProcessIdentity> process() {
        return ProcessFiles.alive(pidFile());
    }

    /** Starts it unless it runs, and waits until every relay listens. From then on it is started again when it dies. */
    void start() {
        if (process().isPresent()) {
            return;
        }
        Path log = folder.links().resolve("links.log");
        NewLines printed = new NewLines(log);
        ProcessIdentity keeper = keeper().orElseGet(() -> Detached.start(
                new LinksCommandLine(JavaPrograms.own(), folder).kept(), folder.root(), log, keeperFile()));
        LinksClient links = new LinksClient(folder);
        boolean ready = Waiting.until(() -> links.answers() || !keeper.isAlive(), READY_WITHIN);
        if (!ready || !keeper.isAlive()) {
            String why = printed.read().reversed().stream()
                    .filter(line -> line.startsWith(LinksMain.CANNOT_START))
                    .findFirst()
                    .map(line -> ": " + line.substring(LinksMain.CANNOT_START.length()) + ". Their log: ")
                    .orElse(". See their log: ");
            throw Failure.failed("the links between the nodes do not start" + why + log);
        }
    }

    void stop() {
        // The keeper first: it would start them again.
        keeper().ifPresent(LinksProcess::end);
        process().ifPresent(LinksProcess::end);
    }

    private static void end(ProcessIdentity process) {
        NativeCalls.signal(process, NativeCalls.SIGTERM);
        if (!Waiting.until(() -> !process.isAlive(), GONE_WITHIN)) {
            process.kill();
        }
    }

    /** The shell that starts it again. */
    private Optional<ProcessIdentity> keeper() {
        return ProcessFiles.alive(keeperFile());
    }

    private Path keeperFile() {
        return folder.links().resolve("keeper.pid");
    }

    private Path pidFile() {
        return folder.links().resolve("links.pid");
    }
}
