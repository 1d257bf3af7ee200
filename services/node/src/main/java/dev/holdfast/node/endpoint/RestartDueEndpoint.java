package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.config.NodeConfig;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.node.NodeMain;
import dev.holdfast.node.process.GuardLook;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;

/** {@code yes} if this process or its supervisor runs a Holdfast, Java or system library that was updated since. */
@Controller("/restart-due")
@ExecuteOn(TaskExecutors.BLOCKING)
final class RestartDueEndpoint {
    private final NodeFolder folder;

    private final NodeConfig config;

    RestartDueEndpoint(NodeFolder folder, NodeConfig config) {
        this.folder = folder;
        this.config = config;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    synchronized String isDue() {
        return isProcessOld() || isSupervisorOld() ? "yes\n" : "no\n";
    }

    /** {@code reload} or {@code restart} for this process; {@code guard} if only supervisor and guard are old; or {@code none}. */
    @Get(uri = "/remedy", produces = MediaType.TEXT_PLAIN)
    synchronized String remedy() {
        if (!isProcessOld()) {
            return isSupervisorOld() ? "guard\n" : "none\n";
        }
        boolean hasAllServices = System.getProperty(NodeMain.PROCESS) == null;
        return hasAllServices && GuardLook.of(folder.run()).bearsReload(config.cluster()) ? "reload\n" : "restart\n";
    }

    private static boolean isProcessOld() {
        return ReplacedCode.isRunBy(ProcessHandle.current().pid());
    }

    private static boolean isSupervisorOld() {
        return ProcessHandle.current().parent().filter(parent -> parent.pid() != 1 && ReplacedCode.isRunBy(parent.pid())).isPresent();
    }
}
